// What takes too long, and what there is too much of.
import type { CostClue, Phase, Traffic } from '../../model/clueFacts.ts';
import { span } from '../amounts.ts';
import { count, countText, listed, sentences } from '../richText.ts';
import type { ClueTexts } from './table.ts';

const PHASE_TEXTS: Readonly<Record<Phase, { readonly part: string; readonly title: string; readonly advice: string }>> =
  {
    retry: {
      part: 'for the client’s earlier tries',
      title: 'The time goes to the client’s retries',
      advice: 'Check that the client remembers the leader, and how long it sleeps or waits between tries.',
    },
    start: {
      part: 'until Start has returned',
      title: 'The time goes by before Start returns',
      advice: 'Check what the handler waits for, and what holds Raft’s lock.',
    },
    send: {
      part: 'until the leader sends the entry',
      title: 'New entries wait for the next heartbeat',
      advice: 'Let Start make the leader send at once.',
    },
    replicate: {
      part: 'until a majority has confirmed it',
      title: 'The time goes to replication',
      advice: 'Check how long followers take to answer, and whether they refuse first.',
    },
    commit: {
      part: 'until the leader commits it',
      title: 'The leader commits late',
      advice: 'Advance commitIndex as soon as a reply arrives.',
    },
    apply: {
      part: 'until it’s applied',
      title: 'Committed entries are applied late',
      advice: 'Wake the applier when commitIndex changes, and don’t let it sleep.',
    },
    answer: {
      part: 'until the server answers',
      title: 'The server answers late',
      advice: 'Wake the handler when its entry is applied, and don’t let it sleep.',
    },
  };

const TRAFFIC_TEXTS: Readonly<Record<Exclude<Traffic, 'other'>, { readonly name: string; readonly advice: string }>> = {
  heartbeats: { name: 'heartbeats', advice: 'The labs allow about ten heartbeats a second to each follower.' },
  entries: { name: 'requests with new entries', advice: 'Send several entries in one request.' },
  repeats: {
    name: 'requests that repeat entries',
    advice: 'Send only if a follower lacks something that isn’t on its way, or a heartbeat is due.',
  },
  votes: { name: 'requests for votes', advice: 'Check that the election timeouts are long enough, and random.' },
  snapshots: { name: 'snapshots', advice: 'Check that a reply moves nextIndex past the snapshot.' },
};

export const COST_CLUES: ClueTexts<CostClue> = {
  'time-goes-to': {
    title: ({ phases }) => PHASE_TEXTS[phases[0]?.[0] ?? 'replicate'].title,
    detail: ({ operations, mean, phases }) =>
      sentences(
        `The mean time of ${count(operations, 'operation')} is ${span(mean)}: ${listed(phases.slice(0, 3).map(([phase, time]) => `${span(time)} ${PHASE_TEXTS[phase].part}`))}.`,
        PHASE_TEXTS[phases[0]?.[0] ?? 'replicate'].advice,
      ),
  },
  flood: {
    title: ({ traffic, request }) =>
      `Too many ${traffic === 'other' ? `calls of ${request}` : TRAFFIC_TEXTS[traffic].name}`,
    detail: ({ node, traffic, request, count: n, of, span: time, gap }) =>
      sentences(
        `${countText(n)} of ${count(of, 'request')} in ${span(time)} were ${traffic === 'other' ? request : TRAFFIC_TEXTS[traffic].name}, above all from ${node}.`,
        gap > 0 ? `One server got one about every ${span(gap)}.` : 'One server got them without a pause.',
        traffic === 'other' ? 'Check why they are repeated, and pause between tries.' : TRAFFIC_TEXTS[traffic].advice,
      ),
  },
  'entries-sent-again': {
    title: 'Entries are sent more than once',
    detail: ({ node, sent, needed, confirmed }) =>
      sentences(
        `${countText(sent)} copies of entries were sent, where ${countText(needed)} would do.`,
        confirmed > 0
          ? `${countText(confirmed)} went to a follower that had already confirmed them. Check that ${node} moves nextIndex on, and sends only from there (§5.3).`
          : `${node} sent them again while the first copy was on its way. Check what makes it send.`,
      ),
  },
  'no-snapshot': {
    title: 'A server takes no snapshot',
    detail: ({ node, entries, others }) =>
      sentences(
        `${node} still has all ${count(entries, 'entry', 'entries')} of its log.`,
        others.length > 0
          ? `Only ${listed(others)} shortened a log. Every server has to take its own snapshots, not only the leader (§7).`
          : 'No server has shortened its log. Check that the service compares the size of Raft’s state with maxraftstate after each entry.',
      ),
  },
  'log-not-cut': {
    title: 'A snapshot doesn’t shorten the log',
    detail: ({ node, index, base, entries }) =>
      `${node}’s service took a snapshot up to index ${index}, but the log still has ${count(entries, 'entry', 'entries')}, from ${base + 1} on. Check that Snapshot drops the entries up to its index (§7).`,
  },
  'cut-log-not-saved': {
    title: 'The shortened log isn’t saved',
    detail: ({ node, index }) =>
      `${node} dropped its entries up to ${index}, and saved nothing afterwards. The test measures the saved state.`,
  },
  'long-log': {
    title: ({ entries, applied }) =>
      applied * 2 > entries ? 'Snapshots are too rare' : 'The log is full of entries that aren’t applied',
    detail: ({ node, entries, applied, base }) =>
      sentences(
        `${node} has ${count(entries, 'entry', 'entries')} after index ${base}, and has applied ${countText(applied)} of them.`,
        applied * 2 > entries
          ? 'Check that the service looks at the size of Raft’s state after every entry, also a Get or a duplicate.'
          : 'A snapshot can only replace applied entries. Check what starts so many, or why they aren’t committed.',
      ),
  },
  'large-state': {
    title: 'What the largest state consists of',
    detail: ({ node, fields }) =>
      `${node}’s service has ${listed(fields.map(([name, values]) => `${count(values, 'value')} in ${name}`))}. Check for old replies, and shards that it has given away.`,
  },
};
