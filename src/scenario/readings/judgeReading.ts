// Judges whether a corrected line does what the typed words evidently mean. That it parses isn't enough.

import type { NodeId } from '../../model/base/ids.ts';
import type { Command } from '../../model/scenario/command.ts';
import { commandSelections } from '../../model/scenario/commandTargets.ts';
import { processesOf } from '../../model/scenario/processes.ts';
import { SETUP_OPTIONS, type Setup } from '../../model/scenario/setup.ts';
import { isSlipFor } from '../closestWord.ts';
import { parseCommand, setupsOf } from '../parse.ts';
import { printCommand } from '../printCommand.ts';
import { replaced } from '../repairs.ts';
import { judgeAnyLeader, judgeDraw, judgeOldLeader, judgeUndo } from './earlierServer.ts';
import { dropNoun, judgeNeighbours } from './nouns.ts';
import type { Ambiguity, Judgement, Proposal } from './proposal.ts';
import { judgeSides } from './sides.ts';
import { splitStatements, type TypedStatement } from './typedStatements.ts';

const isAmong = (statement: TypedStatement, others: readonly TypedStatement[]): boolean =>
  others.some(({ text }) => text === statement.text);

/**
 * Returns the line that is evidently meant, which is usually `proposedLine`, or else why there is none. `textAbove` is
 * the text before the line. Statements that stay as they were typed aren't judged.
 */
export function judgeReading(typedLine: string, proposedLine: string, textAbove: string): string | Ambiguity {
  const written = splitStatements(typedLine);
  const proposed = splitStatements(proposedLine);
  const typed = written.filter((statement) => !isAmong(statement, proposed));
  const setup = setupsOf(`${textAbove}\n${proposedLine}`)[0] as Setup;
  const earlier = splitStatements(textAbove);
  for (const [i, statement] of proposed.entries()) {
    if (isAmong(statement, written)) continue;
    const judgement = judgeStatement({ statement, typed, above: [...earlier, ...proposed.slice(0, i)], setup });
    if (judgement === null) continue;
    if (typeof judgement !== 'string') return judgement;
    // The statement that is meant is judged too. Each judgement removes its own cause, so this ends.
    const { offset, text } = statement;
    return judgeReading(
      typedLine,
      replaced(proposedLine, { from: offset, to: offset + text.length }, judgement),
      textAbove,
    );
  }
  return proposedLine;
}

function judgeStatement(proposal: Proposal): Judgement {
  const { keyword, rest, text } = proposal.statement;
  if (keyword === 'wait') return judgeWait(proposal);
  if (keyword === 'let') return dropNoun(proposal) ?? judgeNeighbours(proposal);
  const read = parseCommand(text, proposal.setup);
  // Of the other statements, only a check of a value ends with a selection. Any check may be about the leader.
  if (!read.ok)
    return /\bvalue .* on /.test(rest) ? dropNoun(proposal) : (judgeOldLeader(proposal) ?? judgeAnyLeader(proposal));
  const { command } = read;
  const hasList = commandSelections(command).all.some((selection) => selection.length > 1);
  return (
    (hasList ? dropNoun(proposal) : null) ??
    judgeUndo(command.type, proposal) ??
    (hasList ? judgeNeighbours(proposal) : null) ??
    judgeDraw(command.type, proposal) ??
    judgeSides(command, proposal) ??
    judgeNewMember(command, proposal) ??
    judgeDelete(command, proposal)
  );
}

/** People who write a smaller number without a unit often mean seconds. */
const LEAST_EVIDENT_MS = 100;

/** A misspelt `wait` means what `wait` does. */
function judgeWait({ statement: { rest: amount }, typed }: Proposal): Judgement {
  const isMisspelt = typed.some(
    ({ keyword, rest }) => rest === amount && !keyword.endsWith('wait') && isSlipFor(keyword, 'wait'),
  );
  const isSmall = /^[1-9]\d*$/.test(amount) && Number(amount) < LEAST_EVIDENT_MS;
  return isSmall && !isMisspelt ? { code: 'no-unit', amount } : null;
}

/** Whether the user typed `as` after the same servers, so that the correction changes only the keyword or the role. */
function isTypedWithAs({ typed, statement }: Proposal): boolean {
  const [servers] = statement.rest.split(' as ');
  return typed.some(({ rest }) => rest.startsWith(`${servers} as `));
}

const listArgumentWords = (keywords: readonly string[], lines: readonly TypedStatement[]): string[] =>
  lines.filter(({ keyword }) => keywords.includes(keyword)).flatMap(({ rest }) => rest.split(/\W+/));

/** Adding a voter in another role demotes it, although a new server is meant. A server that was removed may return. */
function judgeNewMember(command: Command, proposal: Proposal): Judgement {
  if (command.type !== 'add' || command.as === 'voter' || isTypedWithAs(proposal)) return null;
  const { above, setup } = proposal;
  // A recovery removes the servers that it doesn't name.
  if (above.some(({ keyword }) => keyword === 'recover')) return null;
  const removed = listArgumentWords(['remove', 'replace'], above);
  const named = command.nodes.flatMap((node) => (node.kind === 'id' ? [node.id] : []));
  const member = processesOf(setup).find(
    (process) =>
      process.kind === 'server' && !process.isSpare && named.includes(process.id) && !removed.includes(process.id),
  );
  if (!member) return null;
  const spare = findUnusedSpare(proposal);
  const addSpare = spare && {
    line: printCommand({ ...command, nodes: [{ kind: 'id', id: spare.id }] }),
    setupLine: `spares ${spare.number}`,
  };
  return { code: 'initial-member', server: member.id, changeRole: printCommand(command), addSpare };
}

/** Returns the first spare that no earlier line adds, even if the setup lacks it. Spares are numbered from 1. */
function findUnusedSpare({ above, setup }: Proposal): { id: NodeId; number: number } | null {
  const added = listArgumentWords(['add', 'replace'], above);
  const [, mostSpares] = SETUP_OPTIONS.spares.bounds;
  const spares = processesOf({ ...setup, spares: mostSpares })
    .filter((process) => process.kind === 'server' && process.isSpare)
    .map(({ id }, i) => ({ id, number: i + 1 }));
  return spares.find(({ id }) => !added.includes(id)) ?? null;
}

/** `delete n3` names no client, so it may be about the server. */
function judgeDelete(command: Command, { typed }: Proposal): Judgement {
  if (command.type !== 'call' || command.call.type !== 'delete') return null;
  const { key } = command.call;
  const isServer = /^(n\d+|leader|follower|server|node)$/.test(key) && typed.some(({ text }) => /^del/i.test(text));
  return isServer ? { code: 'server-or-key', server: /^(n\d+|leader)$/.test(key) ? key : 'n3' } : null;
}
