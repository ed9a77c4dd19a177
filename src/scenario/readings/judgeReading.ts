// Judges whether a corrected line does what the typed words evidently mean. That it parses isn't enough. A judgement
// reads only that line and the setup: what earlier lines have done is known only to the run.

import type { Command } from '../../model/scenario/command.ts';
import { commandSelections } from '../../model/scenario/commandTargets.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { isSlipFor } from '../closestWord.ts';
import { parseCommand } from '../parse.ts';
import { replaced } from '../repairs.ts';
import type { Ambiguity, Judgement, Proposal } from './proposal.ts';
import { judgeNeighbours, judgeRole, judgeTarget } from './servers.ts';
import { judgeSides } from './sides.ts';
import { splitStatements, type TypedStatement } from './typedStatements.ts';

const isAmong = (statement: TypedStatement, others: readonly TypedStatement[]): boolean =>
  others.some(({ text }) => text === statement.text);

/**
 * Returns the line that is evidently meant, which is usually `proposedLine`, or else why there is none. Statements that
 * stay as they were typed aren't judged.
 */
export function judgeReading(typedLine: string, proposedLine: string, setup: Setup): string | Ambiguity {
  const written = splitStatements(typedLine);
  const proposed = splitStatements(proposedLine);
  const typed = written.filter((statement) => !isAmong(statement, proposed));
  for (const statement of proposed) {
    if (isAmong(statement, written)) continue;
    const judgement = judgeStatement({ statement, typed, setup });
    if (judgement === null) continue;
    if (typeof judgement !== 'string') return judgement;
    // The statement that is meant is judged too. Each judgement removes its own cause, so this ends.
    const { offset, text } = statement;
    return judgeReading(
      typedLine,
      replaced(proposedLine, { from: offset, to: offset + text.length }, judgement),
      setup,
    );
  }
  return proposedLine;
}

function judgeStatement(proposal: Proposal): Judgement {
  const { keyword, text } = proposal.statement;
  if (keyword === 'wait') return judgeWait(proposal);
  if (keyword === 'let') return judgeNeighbours(proposal);
  const read = parseCommand(text, proposal.setup);
  if (!read.ok) return null;
  const { command } = read;
  return (
    judgeTarget(command, proposal) ??
    (commandSelections(command).all.some((selection) => selection.length > 1) ? judgeNeighbours(proposal) : null) ??
    judgeSides(command, proposal) ??
    judgeRole(command, proposal) ??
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
  if (!isSmall || isMisspelt) return null;
  // A `wait` alone would lose the fault of `crash n1 for 5`.
  const fault = typed.find(
    ({ keyword, text }) => /^(crash|pause|disconnect|stop)$/.test(keyword) && text.endsWith(` ${amount}`),
  );
  const line = fault?.text ?? `wait ${amount}`;
  return { code: 'no-unit', seconds: `${line}s`, ms: `${line}ms` };
}

/** `delete n3` names no client, so it may be about the server. */
function judgeDelete(command: Command, { typed }: Proposal): Judgement {
  if (command.type !== 'call' || command.call.type !== 'delete') return null;
  const { key } = command.call;
  const isServer = /^(n\d+|leader|follower|server|node)$/.test(key) && typed.some(({ text }) => /^del/i.test(text));
  return isServer ? { code: 'server-or-key', server: /^(n\d+|leader)$/.test(key) ? key : 'n3' } : null;
}
