// Who waits for whom.
import type { Replies, Waiter, WaitingClue } from '../../model/clueFacts.ts';
import { span } from '../amounts.ts';
import { countText, listed, plural, sentences } from '../richText.ts';
import type { ClueTexts } from './table.ts';

/** What a goroutine does, after its name. */
const DOES: Readonly<Record<Waiter['waits'], string>> = {
  lock: 'waits for a lock',
  send: 'waits to send on a channel',
  receive: 'waits to receive from a channel',
  select: 'waits in a select',
  cond: 'waits for a condition',
  group: 'waits for a WaitGroup',
  sleep: 'sleeps',
  call: 'waits for the reply to an RPC',
  running: 'runs in a loop',
  ended: 'has ended',
};

const HELD: Readonly<Partial<Record<Waiter['waits'], { readonly title: string; readonly advice: string }>>> = {
  send: {
    title: 'A lock is held while sending on a channel',
    advice: 'Whoever should receive may need that lock. Unlock before you send.',
  },
  call: {
    title: 'A lock is held during an RPC',
    advice: 'A call can take seconds, or wait for a server that is calling this one. Unlock before you call.',
  },
  ended: { title: 'A lock is never released', advice: 'Look for a return without an Unlock.' },
};

const OTHERWISE_HELD = {
  title: 'A lock is held while waiting',
  advice: 'Look for a way past the Unlock, or unlock before you wait.',
};

const named = (func: string) => func || 'a goroutine';
const doing = ({ func, waits }: Waiter) => `${named(func)} ${DOES[waits]}`;
const owner = (node: string | null) => node ?? 'a server';

const MOST_BLOCKED = 4;

function blockedText(blocked: readonly string[]): string | null {
  const more = blocked.length - MOST_BLOCKED;
  const names = more > 0 ? [...blocked.slice(0, MOST_BLOCKED), `${more} more`] : blocked;
  return names.length === 0 ? null : `That holds up ${listed(names)}.`;
}

function repliesText(replies: readonly Replies[]): string | null {
  const text = ({ fields, count: n }: Replies) => {
    if (fields === null) return `none (${countText(n)})`;
    const said = fields.map(([name, value]) => (value === 'true' ? name : `${name} ${value}`)).join(', ');
    return `${said || 'no error'} (${countText(n)})`;
  };
  return replies.length === 0 ? null : `The last replies: ${replies.map(text).join('; ')}.`;
}

export const WAITING_CLUES: ClueTexts<WaitingClue> = {
  'lock-cycle': {
    title: ({ cycle }) =>
      plural(cycle.length, 'A goroutine waits for its own lock', 'Goroutines wait for each other’s locks'),
    detail: ({ node, cycle, blocked }) =>
      sentences(
        plural(
          cycle.length,
          `On ${owner(node)}, ${named(cycle[0] ?? '')} waits for a lock that its own goroutine has taken before.`,
          `On ${owner(node)}, the goroutines in ${listed(cycle.map(named))} each hold a lock, and wait for one that another of them holds.`,
        ),
        blockedText(blocked),
        plural(
          cycle.length,
          'Go’s locks can’t be taken twice. Look for a missing Unlock, or a function that locks although its caller has.',
          'Take locks in one order everywhere, or release the first one before the second.',
        ),
      ),
  },
  'lock-held': {
    title: ({ holder }) => (HELD[holder.waits] ?? OTHERWISE_HELD).title,
    detail: ({ node, holder, takenIn, span: time, blocked }) =>
      sentences(
        time === null
          ? `On ${owner(node)}, ${named(takenIn)} has taken a lock.`
          : `On ${owner(node)}, ${named(takenIn)} took a lock ${span(time)} before the test ended.`,
        holder.waits === 'ended'
          ? 'Its goroutine has ended without releasing it.'
          : `Its goroutine still holds it, and ${DOES[holder.waits]} in ${holder.func || 'another function'}.`,
        blockedText(blocked),
        (HELD[holder.waits] ?? OTHERWISE_HELD).advice,
      ),
  },
  'apply-blocked': {
    title: 'The service has stopped reading applyCh',
    detail: ({ node, index, span: time, loop }) =>
      sentences(
        `For ${span(time)}, ${node}’s Raft has been waiting to hand entry ${index} to its service.`,
        loop
          ? `The service’s loop ${loop.began} is busy: ${doing(loop)}. Nothing else is applied meanwhile, so that loop must never wait for another server or a client.`
          : 'Check whether the goroutine that reads applyCh has ended, or waits for something else.',
      ),
  },
  'no-answer': {
    title: 'A server doesn’t answer',
    detail: ({ node, request, sender, span: time, handler }) =>
      sentences(
        `${node} got ${request} from ${sender} and hasn’t answered for ${span(time)}, although it runs.`,
        handler ? `Its handler is stuck: ${doing(handler)}.` : 'It may be waiting for a lock or a channel.',
        handler &&
          handler.waits !== 'lock' &&
          'Check who should wake it, also when the leader has changed, or the entry was applied first.',
      ),
  },
  'not-woken': {
    title: 'A handler waits for an entry that has been applied',
    detail: ({ node, request, sender, span: time, handler, index, delay }) =>
      sentences(
        `${node} got ${request} from ${sender}, and applied its entry ${index} ${span(delay)} after Start.`,
        `But it hasn’t answered for ${span(time)}: ${doing(handler)}.`,
        'Check that an entry can’t be applied before its handler has registered: hold your lock from before Start until then.',
      ),
  },
  'test-waits': {
    title: 'A call from the test doesn’t return',
    detail: ({ waiter, span: time }) =>
      `For ${span(time)}, ${doing(waiter)}. Check who should end that wait, also after a shutdown or a change of leader.`,
  },
  'calls-again': {
    title: 'A server repeats a request for ever',
    detail: ({ node, request, times, span: time, replies }) =>
      sentences(
        `${node} has sent the same ${request} for ${span(time)}, at least ${countText(times)} times, and no reply has satisfied it.`,
        repliesText(replies),
      ),
  },
  'never-returned': {
    title: ({ count: n }) => plural(n, 'An operation never returns', `${n} operations never return`),
    detail: ({ client, type, key, span: time, quiet, replies }) =>
      sentences(
        key === null
          ? `${client} has waited ${span(time)} for its ${type || 'operation'}.`
          : `${client} has waited ${span(time)} for its ${type || 'operation'} of key “${key}”.`,
        repliesText(replies),
        quiet >= 2000 && `It has sent no request for ${span(quiet)}.`,
      ),
  },
  'change-not-stored': {
    title: 'ChangeConfigTo returned before its change was made',
    detail: ({ client, num, stored, write }) =>
      sentences(
        `${client}’s change to configuration ${num} returned, and a Query after that still got configuration ${stored}.`,
        write ? `Its last Put, of key “${write.key}”, ended with ${write.error ?? 'OK'}.` : 'It made no Put.',
        write?.error === 'ErrMaybe' &&
          'Such a Put may have taken effect, and has then raised the version by one. Check how you find that out, and that you go on.',
      ),
  },
  crashed: {
    title: ({ isRace }) => (isRace ? 'A data race' : 'A panic'),
    detail: ({ isRace, places }) =>
      isRace
        ? `Go saw it at ${listed(places)}. Hold the same lock at ${plural(places.length, 'every access', 'both places')}, and copy slices and maps before you send them.`
        : `It happened at ${places[0]}. The recording ends there, and shows the servers just before.`,
  },
};
