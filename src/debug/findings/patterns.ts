// Detects the patterns that are both a finding and a clue. A check reports a pattern wherever it occurs, and so asks for more
// repeats. An explanation looks only at the time before a failure. The pattern of a wrongly refused vote is in elections/votes.ts.
import { groupBy } from '../../model/base/groupBy.ts';
import type { NodeId, Tick } from '../../model/base/ids.ts';
import type { RecordedMessage } from '../importers/recording.ts';
import type { RunningHistory, ServerHistory, StepTime, Tenure } from '../replay/groupHistory.ts';

/** A working server answers a request within this time. */
const ANSWER_TIMEOUT_MS = 1000;

/** True if a request reached `receiver` well before `end`, and the server has run since then without answering. */
export function isUnanswered(request: RecordedMessage, receiver: ServerHistory | undefined, end: Tick): boolean {
  const { isOneWay, answer, arrivedAt, arrivedStep } = request;
  if (isOneWay || answer !== null || arrivedAt === null || end - arrivedAt < ANSWER_TIMEOUT_MS) return false;
  return receiver?.isUp === true && receiver.booted.step < (arrivedStep ?? 0);
}

/** True if a follower refused an AppendEntries for its log, and not for an old term. */
export const isRefusedForLog = ({ fields, answer }: RecordedMessage): boolean =>
  answer?.fields.success === false && (answer.fields.term ?? 0) <= (fields.term ?? 0);

/**
 * A refusal loop is a series of requests that were all refused at the same prevLogIndex. Takes the next answered request, and
 * returns the loop that goes on after it: `loop` with the request added, a new loop, or an empty one.
 */
export function continueRefusalLoop(loop: RecordedMessage[], request: RecordedMessage): RecordedMessage[] {
  const { prevLogIndex } = request.fields;
  if (!isRefusedForLog(request) || prevLogIndex === undefined) return [];
  if (loop[0]?.fields.prevLogIndex !== prevLogIndex) return [request];
  loop.push(request);
  return loop;
}

/** Returns the votes that a candidate had received by a time, one for each voter. Its own vote is not among them. */
export function votesReceivedBy({ requests }: Tenure, { step, at }: StepTime): RecordedMessage[] {
  const isInTime = ({ arrivedAt, arrivedStep }: RecordedMessage) =>
    arrivedAt !== null && arrivedAt <= at && (arrivedStep ?? 0) <= step;
  const votes = requests.flatMap(({ answer }) => (answer?.fields.voteGranted && isInTime(answer) ? answer : []));
  return [...groupBy(votes, ({ from }) => from).values()].flatMap((same) => same.slice(0, 1));
}

/** Returns the votes of a candidate that had a majority by `deadline` but did not become leader. Otherwise returns null. */
export function uncountedVotes(
  { leaderships }: RunningHistory,
  candidacy: Tenure,
  deadline: StepTime,
  isMajority: (voters: readonly NodeId[]) => boolean,
): RecordedMessage[] | null {
  const { node, term } = candidacy;
  const votes = votesReceivedBy(candidacy, deadline);
  if (!isMajority([node, ...votes.map(({ from }) => from)])) return null;
  return leaderships.findLast((led) => led.node === node && led.term === term) ? null : votes;
}
