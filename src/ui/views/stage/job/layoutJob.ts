// Lays out a MapReduce job: the coordinator or its Raft servers at the top, rows of workers below, and the store at the bottom.
// Lengths are in stage units.
import type { NodeId } from '../../../../model/base/ids.ts';
import { MAIN_GROUP } from '../../../../model/scenario/setup.ts';
import { clamp, type Point, pointOnEllipse } from '../../../figures/geometry.ts';
import type { Size } from '../../../theme/sizes.ts';
import { serverExtent } from '../layout/footprint.ts';
import { isNarrowForPanels } from '../layout/layoutStage.ts';
import type {
  CardPlace,
  GroupRing,
  ServerFootprint,
  ServerPlace,
  StageLayout,
  StageSize,
} from '../layout/layoutTypes.ts';

/** The ids of a job's processes, by kind. */
export interface JobProcesses {
  /** Null when Raft servers replicate the coordinator. */
  readonly coordinator: NodeId | null;
  readonly workers: readonly NodeId[];
  readonly store: NodeId | null;
  readonly servers: readonly NodeId[];
  readonly clerks: readonly NodeId[];
}

const MARGIN = 16;
/** The space above the coordinator on a wide stage. */
const TOP_PADDING = 24;
const COORDINATOR = { width: 272, height: 58 };
/** The height of a card with only a name and a status. */
const TITLE_HEIGHT = 28;
const CLERK = { width: 156, height: 44, gap: 8 };
/** The sizes of worker cards, from large to small. The first size that fits is used. */
const WORKER_CARDS = [
  { width: 164, height: 56, gap: 16 },
  { width: 128, height: 54, gap: 12 },
  { width: 136, height: 44, gap: 14 },
  { width: 106, height: 44, gap: 10 },
  { width: 78, height: 30, gap: 9 },
  { width: 56, height: 24, gap: 9 },
  { width: 40, height: 18, gap: 9 },
  { width: 30, height: 15, gap: 7 },
] as const;
/** With less height than this, the ring is flattened to leave space for the workers. */
const LOW_HEIGHT = 240;
/** The vertical gaps above and below the workers. Messages need these gaps to be visible. */
const [ROOMY_GAP, MIN_GAP, CRAMPED_GAP] = [44, 20, 14];

interface Span {
  readonly left: number;
  readonly right: number;
}

/** Whether the cards show the tasks' progress. On a wide page of Play, the table below the stage does. */
export const showsProgress = (size: StageSize): boolean => size.isAlone === true || isNarrowForPanels(size);

export function layoutJob(processes: JobProcesses, size: StageSize): StageLayout {
  const narrow = isNarrowForPanels(size);
  const whole: Span = { left: MARGIN, right: size.width - MARGIN };
  const top = narrow || !size.isAlone ? MARGIN / 2 : MARGIN + TOP_PADDING;
  const isLow = (narrow || !size.isAlone) && size.height - top < LOW_HEIGHT;
  const ringHeight = processes.servers.length === 0 ? 0 : isLow ? LOW_RING_HEIGHT : clamp(size.height * 0.3, 84, 190);
  const storeHeight = processes.store === null ? 0 : TITLE_HEIGHT;
  const coordinatorHeight = showsProgress(size) ? COORDINATOR.height : TITLE_HEIGHT;
  const bandHeight = Math.max(processes.coordinator === null ? 0 : coordinatorHeight, ringHeight);
  const clerkRow = processes.clerks.length > 0 ? CLERK.height + CLERK.gap : 0;
  const floor = size.height - (isLow && clerkRow === 0 ? MARGIN / 2 : MARGIN) - clerkRow - storeHeight;
  const rows = workerRows(processes.workers.length, { whole, top: top + bandHeight, floor });
  const middle = (rows.span.left + rows.span.right) / 2;
  const coordinators = coordinatorCard(processes, { x: middle, y: top + bandHeight / 2 }, whole, coordinatorHeight);
  const ring = ringOf(processes.servers, ringSpan(whole, coordinators[0]), top, bandHeight);
  const cards: CardPlace[] = [
    ...coordinators,
    ...processes.workers.map((id, i) => ({ id, kind: 'worker' as const, ...place(rows, i) })),
    ...storeCard(processes.store, rows, floor, storeHeight),
    ...clerkCards(processes.clerks, size),
  ];
  return {
    size,
    areCardsBelow: true,
    isJob: true,
    narrow,
    dense: false,
    ...ring,
    cards,
    columns: [],
    walls: [],
    serverAt: Object.fromEntries(processes.servers.map((id, i) => [id, i])),
    cardAt: Object.fromEntries(cards.map(({ id }, i) => [id, i])),
  };
}

/** The grid of worker cards. `y` is the top of the first row. */
interface Rows {
  readonly span: Span;
  readonly card: { readonly width: number; readonly height: number; readonly gap: number };
  readonly count: number;
  readonly perRow: number;
  readonly y: number;
}

interface WorkerArea {
  readonly whole: Span;
  /** The top and bottom edges of the space for the workers. */
  readonly top: number;
  readonly floor: number;
}

/** Uses the largest cards that fit. */
function workerRows(count: number, { whole, top, floor }: WorkerArea): Rows {
  for (const card of WORKER_CARDS) {
    // A few workers give up the gaps before their names get too small to read.
    const smallGap = count <= FEW_WORKERS && card.height <= WORKER_CARDS[4].height ? CRAMPED_GAP : MIN_GAP;
    const gap = card === WORKER_CARDS[0] || card === WORKER_CARDS[1] ? ROOMY_GAP : smallGap;
    const rows = tryRows(count, card, whole, top + gap, floor - gap);
    if (rows) return rows;
  }
  return squeezed(count, whole, top + CRAMPED_GAP, Math.max(top + CRAMPED_GAP + 4, floor - CRAMPED_GAP));
}

/** Up to this number of workers, shrunken cards stay wide enough to show their tasks. */
const FEW_WORKERS = 6;

/** Shrinks the cards when even the smallest size doesn't fit. Uses the number of rows that makes them largest. */
function squeezed(count: number, span: Span, from: number, to: number): Rows {
  const gap = count > FEW_WORKERS ? 3 : 10;
  let best: Rows | null = null;
  for (let rows = 1; rows <= Math.max(1, count); rows++) {
    const perRow = Math.max(1, Math.ceil(count / rows));
    const height = (to - from + gap) / rows - gap;
    const width = Math.min(
      (span.right - span.left + gap) / (perRow + 0.5) - gap,
      height * (count > FEW_WORKERS ? 2.2 : 3.5),
    );
    if (height <= 0) break;
    if (best === null || width > best.card.width) best = { span, card: { width, height, gap }, count, perRow, y: from };
  }
  return best ?? { span, card: { width: 1, height: 1, gap: 0 }, count, perRow: Math.max(1, count), y: from };
}

function tryRows(count: number, card: Rows['card'], span: Span, from: number, to: number): Rows | null {
  const perRow = perRowOf(count, card, span.right - span.left);
  if (perRow < 1) return null;
  const rows = Math.ceil(count / perRow);
  const tall = rows * (card.height + card.gap) - card.gap;
  if (tall > to - from) return null;
  return { span, card, count, perRow: Math.ceil(count / Math.max(1, rows)), y: from + (to - from - tall) / 2 };
}

/** Returns how many cards fit in a row. Every second row is shifted by half a card, so that links pass between cards. */
function perRowOf(count: number, { width, gap }: Rows['card'], room: number): number {
  const inOne = Math.floor((room + gap) / (width + gap));
  return count <= inOne ? count : Math.floor((room + gap - (width + gap) / 2) / (width + gap));
}

function place({ span, card, count, perRow, y }: Rows, i: number): Omit<CardPlace, 'id' | 'kind'> {
  const row = Math.floor(i / perRow);
  const isStaggered = count > perRow;
  const wide = perRow * (card.width + card.gap) - card.gap + (isStaggered ? (card.width + card.gap) / 2 : 0);
  const left = (span.left + span.right - wide) / 2 + (row % 2 === 1 ? (card.width + card.gap) / 2 : 0);
  return {
    x: left + (i % perRow) * (card.width + card.gap),
    y: y + row * (card.height + card.gap),
    width: card.width,
    height: card.height,
  };
}

/** Centres the coordinator's card, or puts it at the right if there are also Raft servers. */
function coordinatorCard(
  { coordinator, servers }: JobProcesses,
  middle: Point,
  room: Span,
  height: number,
): CardPlace[] {
  if (coordinator === null) return [];
  const width = Math.min(COORDINATOR.width, (room.right - room.left) * (servers.length > 0 ? 0.45 : 1));
  const x = servers.length > 0 ? room.right - width : middle.x - width / 2;
  return [
    {
      id: coordinator,
      kind: 'coordinator',
      x,
      y: middle.y - height / 2,
      width,
      height,
    },
  ];
}

function ringSpan(room: Span, coordinator: CardPlace | undefined): Span {
  return coordinator ? { left: room.left, right: coordinator.x - 2 * MARGIN } : room;
}

/** On a ring no taller than this, all labels are beside the servers. */
const LOW_RING_HEIGHT = 62;

/** Places the Raft servers on a flat ring. Labels are beside the servers, but the top server's is above it if it fits. */
function ringOf(servers: readonly NodeId[], { left, right }: Span, top: number, height: number) {
  const radius = clamp(height * 0.15, 14, 24);
  const label = 92;
  const isUpperAbove = servers.length > 1 && height > LOW_RING_HEIGHT;
  const server: ServerFootprint = { radius, label: 'above', isBrief: false, dense: false, fontSize: 12 };
  const up = isUpperAbove ? serverExtent(server).up : radius + 4;
  const down = serverExtent(server).down - 3;
  const ry = Math.max(8, (height - up - down) / 2);
  const centre = { x: (left + right) / 2, y: top + up + (height - up - down) / 2 };
  // The ring must be wide enough for the top server's label to fit between the lower servers.
  const reach = Math.max(0.5, ...servers.map((_, i) => Math.sin((2 * Math.PI * i) / servers.length)));
  const rx = Math.max(
    20,
    Math.min(((right - left) / 2 + MARGIN - radius - label) / reach, Math.max(ry * 3, label / 0.7)),
  );
  const places = servers.map((id, i): ServerPlace => {
    const angle = (2 * Math.PI * i) / servers.length;
    const at = servers.length === 1 ? centre : pointOnEllipse(centre, rx, ry, angle);
    const beside = Math.sin(angle) < -0.01 ? 'left' : 'right';
    return { ...server, id, centre: at, label: i === 0 && isUpperAbove ? 'above' : beside, ring: 0 };
  });
  const rings: GroupRing[] =
    servers.length === 0 ? [] : [{ group: MAIN_GROUP, ids: servers, centre, rx, ry, radius, panel: null }];
  // The minimum radius keeps the two directions of messages as far apart as on a normal ring.
  return { rings, radius: Math.max(radius, 24), servers: places };
}

/** The store is below all workers, because their links go straight down. */
function storeCard(store: NodeId | null, rows: Rows, y: number, height: number): CardPlace[] {
  const { left, right } = rows.span;
  const middle = (left + right) / 2;
  const x = Math.max(left, Math.min(middle - COORDINATOR.width / 2, place(rows, 0).x));
  return store === null ? [] : [{ id: store, kind: 'store', x, y, width: 2 * (middle - x), height }];
}

/** Places the clerks in a row at the bottom. */
function clerkCards(clerks: readonly NodeId[], size: Size): CardPlace[] {
  const width = Math.min(CLERK.width, (size.width - 2 * MARGIN + CLERK.gap) / clerks.length - CLERK.gap);
  return clerks.map((id, i) => ({
    id,
    kind: 'clerk',
    x: MARGIN + 6 + i * (width + CLERK.gap),
    y: size.height - MARGIN - CLERK.height,
    width,
    height: CLERK.height,
  }));
}
