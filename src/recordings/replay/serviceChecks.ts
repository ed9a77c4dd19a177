// What the service gets from a recorded Raft: the same commands everywhere, in order. And signs that something doesn't move on.
import type { LogIndex, NodeId, Tick } from '../../model/ids.ts';
import type { RecordedMessage } from '../import/recording.ts';
import { type Case, type Check, type Claim, type Moment, serverIn } from './case.ts';
import { entryApplied } from './state.ts';

/** Refusals of one and the same request in a row that look like a loop. */
const MOST_REFUSALS = 50;

/** A request that waits for its answer for so long, in ms, won't get one. */
const PATIENCE = 1000;

/** Entries that a server may still apply until its tester has noticed a mistake. */
const SOON = 20;

export function serviceChecks({ recording, broken, hint, checked }: Case): Check {
  const { steps, hasGaps, history } = recording;
  const applied = new Map<LogIndex, { readonly value: string; readonly by: NodeId; readonly at: Tick }>();
  /** How many entries each server has applied. */
  const counts = new Map<NodeId, number>();
  /** The index that each server has to apply next, if it's known. */
  const next = new Map<NodeId, LogIndex>();
  /** Servers whose service hasn't got the snapshot yet that a leader has sent. */
  const owed = new Set<NodeId>();
  const refused = new Map<string, { readonly place: string; readonly since: Moment; times: number }>();
  const endsAt = steps.at(-1)?.at ?? 0;
  const hasAnswers =
    recording.format === 'trace' &&
    !recording.isSimulated &&
    steps.some((step) => step.kind === 'sent' && step.message.answers !== null);

  function apply(moment: Moment, id: NodeId, index: LogIndex, value: string): void {
    counts.set(id, (counts.get(id) ?? 0) + 1);
    const expected = next.get(id);
    next.set(id, index + 1);
    const place = entryApplied(serverIn(moment.before, id).raft, index, value)?.index ?? index;
    const known = applied.get(index);
    checked('same-commands');
    if (expected !== undefined) checked('apply-in-order');
    if (!known) applied.set(index, { value, by: id, at: moment.told.at });
    else if (known.value !== value) {
      broken(moment, {
        invariant: 'I6',
        facts: { code: 'two-commands-applied', node: id, index, logIndex: place, value, first: known },
        nodes: [id, known.by],
        index: place,
      });
    }
    // A restart that wasn't recorded looks like a new beginning.
    if (expected === undefined || index === expected || hasGaps || index === 1) return;
    const isCovered = index > expected && owed.has(id);
    const claim: Claim = {
      invariant: 'I38',
      rule: isCovered ? 'installSnapshot' : null,
      facts: { code: 'applied-out-of-order', node: id, index, logIndex: place, expected, isSnapshotOwed: isCovered },
      nodes: [id],
      index: place,
    };
    // A tester stops at once when this happens. If the server goes on, a line may just be missing.
    const count = counts.get(id) ?? 0;
    const { verdict } = recording;
    const isSeenByTester = verdict?.said.some((text) => /out of order/i.test(text));
    const isSure = () => isSeenByTester ?? (counts.get(id) ?? 0) - count < SOON;
    broken(moment, claim, isSure);
    hint(moment, claim, () => verdict?.passed !== true && !isSure());
  }

  function commit(moment: Moment, id: NodeId, index: LogIndex, value: string): void {
    checked('same-commands');
    const known = applied.get(index);
    if (!known) applied.set(index, { value, by: id, at: moment.told.at });
    else if (known.value !== value) {
      broken(moment, {
        invariant: 'I6',
        facts: { code: 'two-commands-committed', node: id, index, value, first: known },
        nodes: [id, known.by],
        index,
      });
    }
  }

  function answered(moment: Moment, { told }: RecordedMessage, asked: RecordedMessage): void {
    if (asked.kind !== 'AppendEntries') return;
    const { from, to } = asked;
    const { term, prevLogIndex, prevLogTerm } = asked.told;
    const way = `${from}>${to}`;
    const place = `${term} ${prevLogIndex} ${prevLogTerm}`;
    const isRefusal = told.success === false && (told.term ?? 0) <= (term ?? 0) && prevLogIndex !== undefined;
    const known = refused.get(way);
    if (!isRefusal) refused.delete(way);
    else if (known?.place !== place) refused.set(way, { place, since: moment, times: 1 });
    else if (++known.times === MOST_REFUSALS) {
      const { conflictIndex = null, conflictTerm = null } = told;
      hint(known.since, {
        rule: 'backUpNext',
        facts: {
          code: 'refused-again-and-again',
          node: from,
          follower: to,
          prevLogIndex,
          prevLogTerm: prevLogTerm ?? null,
          conflictIndex,
          conflictTerm,
        },
        nodes: [from, to],
        index: prevLogIndex,
      });
    }
  }

  /** A request has arrived that is never answered, though its server runs on. */
  function isStuck(message: RecordedMessage, at: Tick): boolean {
    const isAwaited = !message.isOneWay && message.answers === null;
    return !hasGaps && hasAnswers && isAwaited && message.answer === null && endsAt - at > PATIENCE;
  }

  /** Requests without an answer, by server. A crash excuses them. */
  const waiting = new Map<
    NodeId,
    { readonly moment: Pick<Moment, 'step' | 'told'>; readonly message: RecordedMessage }[]
  >();

  return (moment) => {
    const { told, step } = moment;
    switch (told.kind) {
      case 'boot':
      case 'crash':
        next.delete(told.node);
        owed.delete(told.node);
        waiting.delete(told.node);
        break;
      case 'applied':
        apply(moment, told.node, told.index, told.value);
        break;
      case 'committed':
        commit(moment, told.node, told.index, told.value);
        break;
      case 'printed':
        if (history) checked('linearizable');
        if (history?.stuck?.step === step)
          broken(moment, { facts: { code: 'not-linearizable', operation: history.stuck.operation }, nodes: [] });
        break;
      case 'restored':
        owed.delete(told.node);
        if (told.index === null) next.delete(told.node);
        else next.set(told.node, told.index + 1);
        break;
      case 'sent':
        if (told.message.answers) answered(moment, told.message, told.message.answers);
        break;
      case 'arrived': {
        const { message } = told;
        if (message.kind === 'InstallSnapshot') owed.add(message.to);
        if (isStuck(message, told.at)) {
          const requests = waiting.get(message.to) ?? [];
          requests.push({ moment: { step, told }, message });
          waiting.set(message.to, requests);
        }
        break;
      }
    }
    if (!moment.isLast) return;
    for (const [id, requests] of waiting) {
      for (const { moment: since, message } of requests) {
        hint(since, {
          facts: { code: 'never-answered', node: id, request: message.name, sender: message.from },
          nodes: [id, message.from],
        });
      }
    }
  };
}
