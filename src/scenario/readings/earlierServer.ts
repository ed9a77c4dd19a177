// Judges the corrections of words that may refer to the server of an earlier line, as in `restart follower`.
import type { CommandType } from '../../model/scenario/command.ts';
import { isAimedCommand, UNDO_SELECTORS, type UndoCommand } from '../undoCommands.ts';
import { addsDraw, changesOnlyKeyword, type Judgement, type Proposal } from './proposal.ts';
import type { TypedStatement } from './typedStatements.ts';

/** The commands that cause a fault and that undo it, and the statements that end it on every server. */
type Fault = readonly [causes: readonly string[], undo: string, end: RegExp];

const CRASH: Fault = [['crash', 'nemesis'], 'restart', /^restart (down|servers|all)$/];

const FAULTS: Readonly<Record<UndoCommand | 'mend', Fault>> = {
  restart: CRASH,
  wipe: CRASH,
  restore: CRASH,
  resume: [['pause', 'nemesis'], 'resume', /^resume (servers|all)$/],
  connect: [['disconnect'], 'connect', /^(heal |connect (disconnected|servers|all))$/],
  promote: [['demote', 'add'], 'promote', /^promote learners$/],
  mend: [['cut', 'partition', 'disconnect', 'nemesis'], 'mend', /^heal $/],
};

const isAboutClient = ({ rest }: TypedStatement): boolean => /^c\d+$/.test(rest);

const isWaiting = ({ keyword }: TypedStatement): boolean => ['wait', 'await', 'agree'].includes(keyword);

const endsOnAll = ([, , end]: Fault, { keyword, rest }: TypedStatement): boolean => end.test(`${keyword} ${rest}`);

const passesTime = (line: TypedStatement): boolean => isWaiting(line) || line.hasTime;

/** Returns the statements that have caused a fault, or undone it on some servers, since it last ended on all. */
function listFaultLines(fault: Fault, above: readonly TypedStatement[]): TypedStatement[] {
  const [causes, undo] = fault;
  const start = above.findLastIndex((line) => endsOnAll(fault, line)) + 1;
  const lines = above
    .slice(start)
    .filter((line) => (causes.includes(line.keyword) || line.keyword === undo) && !isAboutClient(line));
  const first = lines.findIndex(({ keyword }) => keyword !== undo);
  return first < 0 ? [] : lines.slice(first);
}

export const hasOpenCuts = (above: readonly TypedStatement[]): boolean => listFaultLines(FAULTS.mend, above).length > 0;

/** Reduces `the crashed leader` to `leader`, and `any 2 nodes` to `2 servers`. */
const bareSelection = ({ rest }: TypedStatement): string =>
  rest.replace(/\b(the|an?|any|one|random|down|disconnected) +/g, '').replace(/\bnode/, 'server');

/**
 * A command that undoes a fault needs the server that has it. That server is evident only if there is one such fault,
 * in the same words. A correction of only the command's word stays, because the run then gives its line a remark.
 */
export function judgeUndo(type: CommandType, proposal: Proposal): Judgement {
  const { statement, typed, above } = proposal;
  if (!isAimedCommand(type) || changesOnlyKeyword(proposal)) return null;
  const lines = type === 'add' ? [] : listFaultLines(FAULTS[type], above);
  const [fault, other] = lines;
  const isLasting = lines.reduce((open, { keyword }) => (keyword === type ? Math.max(0, open - 1) : open + 1), 0) > 0;
  // The leader that a `cut` has met still leads until time passes. `heal leader` may mean more than its cuts.
  const isSameLeader =
    fault &&
    type === 'mend' &&
    typed.every(({ keyword }) => keyword !== 'heal') &&
    ![...above.slice(above.indexOf(fault) + 1), statement].some(passesTime);
  if (!addsDraw(proposal) && !(isLasting && !isSameLeader && /\bleader\b/.test(statement.rest))) return null;
  const selection = bareSelection(statement);
  const isSame = fault && !other && bareSelection(fault) === selection && !/client|clerk|worker/.test(selection);
  if (isSame && type !== 'add' && type !== 'mend') return `${type} ${UNDO_SELECTORS[type]}`;
  return { code: 'which-server', command: type };
}

/** After these, `any` can draw the same server again. So a second such line may be for that server, or for another. */
const LASTING: readonly string[] = ['disconnect', 'pause', 'cut', 'link', 'disk', 'apply', 'clock', 'bug'];

const CHECKS: readonly string[] = ['await', 'expect', 'always', 'if'];

/** Matches a random server, with or without its `any`, but not `node 3` or `follower n3`. */
const DRAW =
  /\b(follower|voter|learner|worker|(server|node)(?! \d))\b(?! [nsw]\d)|\b(any|\d+) (followers|servers|nodes|up|connected)\b/;

/** A noun becomes a random server only if it can't refer to an earlier one. */
export function judgeDraw(type: CommandType, proposal: Proposal): Judgement {
  const noun = /\bany (?:\d+ )?(follower|server|voter|learner|worker)/.exec(proposal.statement.rest)?.[1];
  if (!noun || !addsDraw(proposal)) return null;
  const mayBeMeant = (line: TypedStatement): boolean => {
    const { keyword, rest } = line;
    // A server that has crashed is no follower.
    if (CHECKS.includes(keyword) || (keyword === 'crash' && noun === 'follower')) return false;
    if (keyword === 'call') return DRAW.test(/ (?:via|to) (.*)/.exec(rest)?.[1] ?? '');
    return (keyword === type && LASTING.includes(type) && !isAboutClient(line)) || DRAW.test(rest);
  };
  return proposal.above.some(mayBeMeant) ? { code: 'second-draw', noun } : null;
}

/** The commands after which another server may lead. */
const UPSETS: readonly string[] = [
  ...LASTING,
  ...'crash restart partition timeout transfer remove demote replace recover nemesis drop delay switch'.split(' '),
];

const asksForNewLeader = ({ typed }: Proposal): boolean =>
  typed.some(({ rest }) => /\b((new|another) leader|leader change[sd])/.test(rest));

/** For "a new leader", `let previous = leader` is the old one only if no time has passed since the fault. */
export function judgeOldLeader(proposal: Proposal): Judgement {
  const { statement, above } = proposal;
  if (!asksForNewLeader(proposal) || !statement.rest.startsWith('leader != $previous')) return null;
  const start = above.findLastIndex((other) => isWaiting(other) && /\bleader\b(?!\.)/.test(other.rest)) + 1;
  const recent = above.slice(start);
  const fault = recent.findIndex(({ keyword }) => UPSETS.includes(keyword));
  const isLate = fault >= 0 && recent.slice(fault + 1).some(passesTime);
  return isLate ? { code: 'old-leader', check: statement.text.replace('$previous', () => '$old') } : null;
}

/** Whether a line may unseat whoever leads then. A fault of a follower doesn't, but its timeout does. */
const mayUnseat = (line: TypedStatement): boolean =>
  UPSETS.includes(line.keyword) &&
  !isAboutClient(line) &&
  (line.keyword === 'timeout' || !/^(\d+ )?(followers?|down)$/.test(bareSelection(line)));

/** Returns the fault with which a line crashes, pauses or disconnects the leader. */
const faultOfLeader = ({ keyword, rest }: TypedStatement): Fault | undefined =>
  [CRASH, FAULTS.resume, FAULTS.connect].find(([causes]) => causes.includes(keyword) && /^leader\b/.test(rest));

/** Any leader is "a new leader" only while the old one stays away, and no fault has met its successor. */
export function judgeAnyLeader(proposal: Proposal): Judgement {
  const { statement, above } = proposal;
  if (!asksForNewLeader(proposal) || !/^(not )?leader( within .*)?$/.test(statement.rest)) return null;
  const faults = above.map(faultOfLeader);
  const last = faults.findLastIndex(Boolean);
  const fault = faults[last];
  if (!fault) return null;
  const [, undo] = fault;
  const later = above.slice(last + 1);
  const mayBeBack =
    above.some(({ keyword }) => keyword === 'nemesis') ||
    later.some((line) => !isAboutClient(line) && (line.keyword === undo || endsOnAll(fault, line)));
  const firstWait = later.findIndex(passesTime);
  const mayBeUnseated = firstWait >= 0 && later.slice(firstWait).some(mayUnseat);
  if (!mayBeBack && !mayBeUnseated) return null;
  return { code: 'old-leader', check: statement.text.replace(/\bleader\b/i, () => 'leader != $old') };
}
