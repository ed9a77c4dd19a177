// A world as a still picture, without scripts: a row for each server with its log, or for each worker with its task.
import type { ReactNode } from 'react';
import type { WorkerNode } from '../model/jobNodes.ts';
import { toArray } from '../model/list.ts';
import type { Log } from '../model/raft.ts';
import type { ServerNode, World } from '../model/world.ts';
import { t } from '../translations/translate.ts';
import { termColor, termSoft } from '../ui/theme/termColor.ts';
import { workerFacts } from '../wording/jobNodeText.ts';
import { opWithin } from '../wording/op.ts';
import { taskTile } from '../wording/taskTile.ts';

/** In px. The width fits a phone at about two thirds. */
const WIDTH = 540;
const ROW = 48;
const TOP = 26;
const CELL = 58;
const LOG_LEFT = 186;
const COLUMNS = 6;
const MOST_ROWS = 7;

/** Of several groups: the one in which a rule was broken, or else the last, which is never the shard controller. */
function serversOf({ nodes, ghost }: World): ServerNode[] {
  const servers = nodes.filter((node) => node.kind === 'server');
  const blamed = servers.find(({ id }) => ghost.violations[0]?.nodes.includes(id));
  return servers.filter(({ group }) => group === (blamed ?? servers.at(-1))?.group).slice(0, MOST_ROWS);
}

export function Picture({ world, label }: { readonly world: World; readonly label: string }): ReactNode {
  const workers = world.nodes.filter((node) => node.kind === 'worker').slice(0, MOST_ROWS);
  const servers = workers.length > 0 ? [] : serversOf(world);
  const newest = Math.max(0, ...servers.map(({ raft }) => raft.log.base + raft.log.entries.size));
  const last = Math.min(newest, (world.ghost.violations[0]?.index ?? newest) + COLUMNS / 2);
  const first = Math.max(1, last - COLUMNS + 1);
  const indexes = Array.from({ length: Math.min(COLUMNS, newest - first + 1) }, (_, i) => first + i);
  const rows = [
    ...servers.map((server) => <ServerRow key={server.id} server={server} indexes={indexes} />),
    ...workers.map((worker) => <WorkerRow key={worker.id} worker={worker} world={world} />),
  ];
  return (
    <svg viewBox={`0 0 ${WIDTH} ${TOP + rows.length * ROW}`} role="img" aria-label={label}>
      {indexes.map((index, i) => (
        <text key={index} className="index" x={LOG_LEFT + (i + 0.5) * CELL - 2} y={16}>
          {index}
        </text>
      ))}
      {rows.map((row, i) => (
        <g key={row.key} transform={`translate(0 ${TOP + (i + 0.5) * ROW})`}>
          {row}
        </g>
      ))}
    </svg>
  );
}

/** As on the stage: a leader is a square, a candidate has a broken line, and what has crashed is grey. */
function Sign(props: { readonly id: string; readonly look: string; readonly color: string }): ReactNode {
  return (
    <g className={`sign ${props.look}`} style={{ color: props.color }}>
      <rect x={2} y={-18} width={36} height={36} rx={props.look === 'leader' ? 8 : 18} />
      <text x={20}>{props.id}</text>
    </g>
  );
}

function statusOf({ health, raft }: ServerNode): string {
  if (health !== 'up') return health === 'down' ? t`crashed [as status]` : t`paused [as status]`;
  if (raft.role.kind === 'leader') return t`leader, term ${raft.currentTerm}`;
  return raft.role.kind === 'candidate'
    ? t`candidate, term ${raft.currentTerm}`
    : t`follower, term ${raft.currentTerm}`;
}

function ServerRow({
  server,
  indexes,
}: {
  readonly server: ServerNode;
  readonly indexes: readonly number[];
}): ReactNode {
  const { id, health, raft, disk } = server;
  const isDown = health === 'down';
  return (
    <>
      <Sign id={id} look={isDown ? 'down' : raft.role.kind} color={termColor(isDown ? 0 : raft.currentTerm)} />
      <text className="status" x={48}>
        {statusOf(server)}
      </text>
      {indexes.map((index, i) => (
        <Cell
          key={index}
          x={LOG_LEFT + i * CELL}
          index={index}
          log={isDown ? disk.durable.log : raft.log}
          isCommitted={!isDown && index <= raft.commitIndex}
        />
      ))}
    </>
  );
}

function Cell(props: {
  readonly x: number;
  readonly index: number;
  readonly log: Log;
  readonly isCommitted: boolean;
}): ReactNode {
  const { x, index, log, isCommitted } = props;
  const entry = toArray(log.entries).find((one) => one.index === index);
  if (!entry && index > log.base) return null;
  const term = entry?.term ?? 0;
  return (
    <g className={isCommitted || !entry ? 'cell' : 'cell open'} style={{ color: termColor(term) }}>
      <rect x={x} y={-19} width={CELL - 4} height={38} rx={6} style={{ fill: termSoft(term) }} />
      <text className="term" x={x + CELL / 2 - 2} y={entry ? -9 : 0}>
        {entry ? t`term ${term}` : t`snapshot`}
      </text>
      <text className="op" x={x + CELL / 2 - 2} y={8}>
        {entry && opWithin(entry.op, 6)}
      </text>
    </g>
  );
}

function WorkerRow({ worker, world }: { readonly worker: WorkerNode; readonly world: World }): ReactNode {
  const { word, task } = workerFacts(worker);
  const color = task ? `var(--${task.kind})` : termColor(0);
  return (
    <>
      <Sign id={worker.id} look={worker.health === 'down' ? 'down' : 'worker'} color={color} />
      <text className="status" x={48}>
        {task ? t`${taskTile(task)}: ${word}` : word}
      </text>
      <text className="status" x={LOG_LEFT + CELL}>
        {t`Tasks done: ${world.tally.ended[worker.id] ?? 0}`}
      </text>
    </>
  );
}
