// Keeps the card and the count of a decision only if they concern what a lesson's stop is about.
import type { NodeId } from '../../../model/base/ids.ts';
import type { LessonStop } from '../../../model/scenario/director.ts';
import type { ServerNode } from '../../../model/world.ts';
import { type Decision, knownHolders, NO_DECISION, type Tally } from '../../figures/decision.ts';
import type { Exchange } from '../../figures/exchange.ts';

export interface StopSubject {
  readonly about: NonNullable<LessonStop['about']>;
  /** The servers that the stop's text names. */
  readonly named: readonly NodeId[];
  readonly servers: readonly ServerNode[];
}

export function partAbout(decision: Decision, subject: StopSubject): Decision {
  const { exchange, otherVotes, tally } = decision;
  // The votes of an election are one picture.
  const keepsCard = exchange !== null && [exchange, ...otherVotes].some((one) => concernsCard(one, subject));
  // An open count is that of the card's entry.
  const keepsCount = tally !== null && ((keepsCard && tally.outcome === null) || concernsCount(tally, subject));
  return { ...(keepsCard ? decision : NO_DECISION), tally: keepsCount ? tally : null };
}

function concernsCard({ request: { from, to } }: Exchange, subject: StopSubject): boolean {
  const { named } = subject;
  return (named.includes(from) && named.includes(to)) || marksAny([from, to], subject);
}

function concernsCount({ leader, index, holders }: Tally, subject: StopSubject): boolean {
  const { about, named, servers } = subject;
  if (about.kind !== 'entry') return marksAny([leader, ...holders], subject);
  // A commit's count is that of its moment. It would contradict a text about a server that has confirmed since.
  const counter = servers.find(({ id }) => id === leader);
  const isOutdated = counter && knownHolders(counter, index).some((id) => named.includes(id) && !holders.includes(id));
  return index === about.index && !isOutdated;
}

/** An `about` that marks none of the table's servers, such as a client, leaves the choice to the table. */
function marksAny(ids: readonly NodeId[], { about, servers }: StopSubject): boolean {
  const all =
    about.kind === 'nodes' ? about.sets.flat() : 'nodes' in about ? about.nodes : [about.from, about.to].flat();
  const marked = servers.filter(({ id }) => all.includes(id));
  return marked.length === 0 || marked.some(({ id }) => ids.includes(id));
}
