// Judges the servers that a correction selects.
import type { Command } from '../../model/scenario/command.ts';
import { processesOf } from '../../model/scenario/processes.ts';
import { printSelection } from '../printValues.ts';
import { setupCounts } from '../reader.ts';
import { findFirstSpare, isAimedCommand } from '../undoCommands.ts';
import { addsDraw, type Judgement, type Proposal } from './proposal.ts';

/** For each fault, the servers that can still get it. `any server` could draw one that has it already. */
const HEALTHY: Partial<Record<Command['type'], string>> = { crash: 'up', pause: 'up', disconnect: 'connected' };

/** Judges a correction that adds a random choice. A command that undoes a fault needs the server that has it. */
export function judgeTarget({ type }: Command, proposal: Proposal): Judgement {
  if (!addsDraw(proposal)) return null;
  const { statement, setup } = proposal;
  if (isAimedCommand(type))
    return { code: 'which-server', command: type, spare: findFirstSpare(setupCounts(setup)), drawn: statement.text };
  // In a job, `up` has the workers too.
  const healthy = setup.job ? undefined : HEALTHY[type];
  const meant = healthy ? statement.text.replace(/(?<=\bany (?:\d+ )?)servers?\b/, healthy) : statement.text;
  return meant === statement.text ? null : meant;
}

const ROLE = '(?:leader|followers?|up|down|connected|disconnected|majority|minority)';
const SERVER = String.raw`(?:n\d+|\$\w+)`;

/** Matches two selectors of servers with only a space between them, unless both are names. */
const SIDE_BY_SIDE = new RegExp(
  String.raw`(?<![\w$])(?:((?:any )?${ROLE}) +((?:any )?${ROLE})|(any ${ROLE}|leader) +(${SERVER})|(${SERVER}) +((?:any )?${ROLE}))\b`,
);

/** In English, `leader n1` is one server. In a selection, they are two. */
export function judgeNeighbours({ statement }: Proposal): Judgement {
  const [first, second] = SIDE_BY_SIDE.exec(statement.rest)?.slice(1).filter(Boolean) ?? [];
  return first && second ? { code: 'side-by-side', first, second } : null;
}

/** Adding a voter in another role demotes it, although `add learner n4` means a new server. */
export function judgeRole(command: Command, { typed, statement, setup }: Proposal): Judgement {
  if (command.type !== 'add' || command.as === 'voter') return null;
  const [servers] = statement.rest.split(' as ');
  if (typed.some(({ rest }) => rest.startsWith(`${servers} as `))) return null;
  const spares = processesOf(setup).filter((process) => process.kind === 'server' && process.isSpare);
  const other = command.nodes.find((node) => node.kind !== 'id' || !spares.some(({ id }) => id === node.id));
  if (!other) return null;
  const spare = findFirstSpare(setupCounts(setup));
  return { code: 'not-a-spare', server: printSelection([other]), role: command.as, spare };
}
