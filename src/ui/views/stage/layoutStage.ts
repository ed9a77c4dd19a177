// Where everything on the stage stands: servers on an ellipse (on several, where there are groups), clerks beside or below
// them. Arithmetic alone, no DOM.
// Lengths in stage units: one unit is one CSS px at the usual root font size of 16 px.
import type { GroupId, NodeId } from '../../../model/ids.ts';
import {
  along,
  type Cubic,
  clamp,
  direction,
  distance,
  moved,
  onCubic,
  onEllipse,
  type Point,
  round,
  type Size,
} from '../../figures/geometry.ts';
import { jobChannel } from './jobWays.ts';
import { BESIDE, type Box, isUpright, type Land, ringsAround, ringsIn } from './layoutGroups.ts';
import { anglesOn, chord, HALF, type LabelSide, labelBox, labelSide, layoutRing } from './layoutRing.ts';

/** A server's place: the centre of its shape, and its label's. */
export interface ServerPlace {
  readonly id: NodeId;
  readonly centre: Point;
  readonly radius: number;
  readonly label: LabelSide;
  /** Its label is its name alone: there is no room for the role's word beside that of its neighbour. */
  readonly isBrief: boolean;
  /** The offset of its ring in `rings`. */
  readonly ring: number;
}

/** One Raft group: the ellipse that its servers stand on, and where its name begins. */
export interface RingPlace {
  readonly group: GroupId;
  readonly ids: readonly NodeId[];
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** The radius of its servers. */
  readonly radius: number;
  /** The group's own ground; null: it has the whole stage, and no name. */
  readonly land: Land | null;
}

/** A card: a clerk's, or a process's of a job. */
export interface CardPlace {
  readonly id: NodeId;
  readonly kind: 'clerk' | 'coordinator' | 'worker' | 'store';
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The whole stage. */
export interface StageLayout {
  readonly size: Size;
  /** Where the caption and the verdicts stand: they keep to it. */
  readonly words: Box;
  /** A MapReduce job (jobLayout.ts) and not a ring alone. */
  readonly isJob: boolean;
  /** A narrow stage: the caption stands above the ring and the clerks below it. */
  readonly narrow: boolean;
  /** Many servers: small shapes, labels without the role's word, no lines between all pairs. */
  readonly dense: boolean;
  /** The radius of the largest servers. */
  readonly radius: number;
  readonly rings: readonly RingPlace[];
  readonly servers: readonly ServerPlace[];
  readonly cards: readonly CardPlace[];
  /** Offsets in `servers` and `cards`, by id. */
  readonly serverAt: Readonly<Record<NodeId, number>>;
  readonly cardAt: Readonly<Record<NodeId, number>>;
}

const NARROW = 620;
/** A low stage is narrow only when it is narrower than this: words above the ring would leave it no height. */
const NARROWEST = 340;
/** Lower than this, or than such a share of its width. */
const LOW = 300;
const FLAT = 0.6;
const MARGIN = 16;
/** Between the words, or the cards, and the ring. */
const AIR = 12;
/** In less room than this labels stand above and below the servers alone. */
const UPRIGHT = 500;
/** What the cards of a wide stage leave the words of its height. */
const WORDS_LEAST = 160;
/** The least width of the shard controller's land. */
const CONTROLLER = 168;
/** `least`: a card can be so narrow if another one then fits beside it. */
export const CARD = { width: 156, least: 130, height: 44, gap: 8 };
export const SMALL_CARD = { width: 120, least: 98, height: 24, gap: 6 };
/** A card with the clerk's name alone. */
const NAME_CARD = { width: 60, least: 60, height: 24, gap: 6 };
/** How far messages of the two directions of a link keep apart, as a share of a server's radius. */
const LANE = 0.17;
/** The gap between a server's shape and the end of a message's way. */
const EDGE = 11;
/** How far a way between two lands bends to its left, as a share of its length, and at most. */
const BOW = 0.14;
const HIGHEST = 46;

/** The radius of a server that goes with messages of the usual size, and how much larger these become at most. */
const USUAL = 30;
const LARGE = 1.3;
/** The least radius with which a narrow stage has room for words beside its messages. */
const ROOMY = 24;

/** The servers of one Raft group, in order. */
export interface Group {
  readonly group: GroupId;
  readonly ids: readonly NodeId[];
}

/** The stage of these processes in this much room. Servers stand clockwise from 12 o'clock, in order. `focus`: see `ringsAround`. */
export function layoutStage(
  groups: readonly Group[],
  clerks: readonly NodeId[],
  size: StageSize,
  focus: GroupId | null = null,
): StageLayout {
  const several = groups.length > 1;
  const servers = groups.flatMap(({ ids }) => ids);
  const dense = servers.length > 9 || several;
  const narrow = several ? size.width < NARROW : isNarrow(size);
  const cards = narrow ? cardsBelow(clerks, size, several) : cardsBeside(clerks, size);
  const words = wordsRoom(size, narrow, several ? undefined : (cards.places[0]?.y ?? size.height) - AIR);
  const stage = { size, words, narrow, dense, taken: cards.taken, focus };
  const { rings, radius, upright } = several ? lands(groups, stage) : oneRing(groups, stage);
  return {
    size,
    words,
    isJob: false,
    narrow,
    dense,
    radius,
    rings,
    servers: rings.flatMap((ring, place) => onRing(ring, place, { upright, dense })),
    cards: cards.places,
    serverAt: Object.fromEntries(servers.map((id, i) => [id, i])),
    cardAt: Object.fromEntries(clerks.map((id, i) => [id, i])),
  };
}

function isNarrow({ width, height }: Size): boolean {
  return width < NARROWEST || (width < NARROW && height > Math.max(LOW, width * FLAT));
}

/** What the rings have to know of the stage; `taken`: what the cards take of its width, or of a narrow one's height. */
interface Ground extends Pick<StageLayout, 'size' | 'words' | 'narrow' | 'dense'> {
  readonly taken: number;
  readonly focus: GroupId | null;
}

/** The ring of a cluster: beside the words, or between them and the cards. */
function oneRing(groups: readonly Group[], { size, words, narrow, dense, taken }: Ground) {
  const { group, ids } = groups[0] ?? { group: 0, ids: [] };
  const room = {
    left: narrow ? MARGIN : Math.max(taken, rightOf(words) + AIR),
    right: size.width - MARGIN,
    top: narrow ? Math.max(bottomOf(words), MARGIN / 2) : MARGIN / 2,
    bottom: size.height - (taken > 0 && narrow ? taken + MARGIN : MARGIN / 2),
  };
  const upright = !dense && (narrow || room.right - room.left < UPRIGHT);
  const { radius, ...ring } = layoutRing(ids.length, room, { dense, upright });
  return { radius, upright, rings: [{ group, ids, ...ring, radius, land: null }] };
}

/**
 * The lands of several groups. They have what the words at the upper left leave them; the shard controller, which is asked first,
 * stands below these. On a narrow stage all stand between the words and the cards.
 */
function lands(groups: readonly Group[], { size: { width, height }, words, narrow, taken, focus }: Ground) {
  if (narrow) {
    const room = { left: 4, right: width - 4, top: bottomOf(words) + 4, bottom: height - taken - MARGIN - 2 };
    const rings = focus === null ? ringsIn(groups, room) : ringsAround(groups, focus, room);
    return { ...rings, upright: false };
  }
  const [store, controller] = [groups.slice(0, -1), groups.slice(-1)];
  const [right, bottom] = [width - MARGIN / 2, height - MARGIN / 2];
  const left = Math.max(rightOf(words) + AIR - 4, taken + CONTROLLER);
  const rings = ringsIn(store, { left, right, top: MARGIN / 2, bottom });
  const asked = ringsIn(controller, { left: taken - MARGIN / 2, right: left, top: bottomOf(words), bottom });
  return { radius: rings.radius, rings: [...rings.rings, ...asked.rings], upright: false };
}

function onRing(
  { ids, centre, rx, ry, radius, land }: RingPlace,
  ring: number,
  { upright, dense }: Pick<StageLayout, 'dense'> & { readonly upright: boolean },
): ServerPlace[] {
  const angles = anglesOn({ rx, ry }, ids.length, dense && land === null);
  const isBrief = dense || (upright && ids.length > 2 && chord(rx, ids.length) < 2 * HALF);
  return ids.map((id, i) => {
    const angle = angles[i] ?? 0;
    const place = ids.length === 1 ? centre : onEllipse(centre, rx, ry, angle);
    const label = land?.bare
      ? 'none'
      : land
        ? labelSide(angle, isUpright(land.box), BESIDE)
        : labelSide(angle, upright);
    return { id, centre: place, radius, label, isBrief, ring };
  });
}

/** A part of the stage, by its edges. */
export interface Room {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Cards {
  readonly places: readonly CardPlace[];
  /** Width (beside) or height (below) that the cards need, margins included. */
  readonly taken: number;
}

/** Cards in columns at the lower left, the first clerk on top. */
function cardsBeside(clerks: readonly NodeId[], size: Size): Cards {
  if (clerks.length === 0) return { places: [], taken: MARGIN };
  const tall = Math.max(60, size.height - WORDS_LEAST - MARGIN);
  const rowsOf = (card: typeof CARD) => Math.max(1, Math.floor((tall + card.gap) / (card.height + card.gap)));
  const card = clerks.length <= rowsOf(CARD) ? CARD : SMALL_CARD;
  const columns = Math.ceil(clerks.length / rowsOf(card));
  const rows = Math.ceil(clerks.length / columns);
  const top = size.height - MARGIN - 4 - rows * (card.height + card.gap) + card.gap;
  const places = clerks.map((id, i) => ({
    id,
    kind: 'clerk' as const,
    x: MARGIN + 6 + Math.floor(i / rows) * (card.width + card.gap),
    y: top + (i % rows) * (card.height + card.gap),
    width: card.width,
    height: card.height,
  }));
  return { places, taken: MARGIN + 6 + columns * (card.width + card.gap) + MARGIN };
}

/** Cards in rows along the lower edge. `flat`: there is much else to be seen. */
function cardsBelow(clerks: readonly NodeId[], size: Size, flat: boolean): Cards {
  if (clerks.length === 0) return { places: [], taken: 0 };
  const most = flat ? 0 : 4;
  const card = clerks.length <= most ? CARD : clerks.length <= most + 3 ? SMALL_CARD : NAME_CARD;
  const wide = size.width - 2 * MARGIN;
  const perRow = clamp(Math.floor((wide + card.gap) / (card.least + card.gap)), 1, clerks.length);
  const rows = Math.ceil(clerks.length / perRow);
  const width = Math.min(card.width, (wide - (perRow - 1) * card.gap) / perRow);
  const taken = rows * (card.height + card.gap);
  const left = (size.width - perRow * (width + card.gap) + card.gap) / 2;
  const places = clerks.map((id, i) => ({
    id,
    kind: 'clerk' as const,
    x: left + (i % perRow) * (width + card.gap),
    y: size.height - MARGIN - taken + card.gap + Math.floor(i / perRow) * (card.height + card.gap),
    width,
    height: card.height,
  }));
  return { places, taken };
}

/** The place of a server, or undefined for what is none. */
export function serverPlace(layout: StageLayout, id: NodeId): ServerPlace | undefined {
  const offset = layout.serverAt[id];
  return offset === undefined ? undefined : layout.servers[offset];
}

/** The card of a process, or undefined for what has none. */
export function cardPlace(layout: StageLayout, id: NodeId): CardPlace | undefined {
  const offset = layout.cardAt[id];
  return offset === undefined ? undefined : layout.cards[offset];
}

/** The middle of a process, on the ring or on a card. */
export function centreOf(layout: StageLayout, id: NodeId): Point | undefined {
  const card = cardPlace(layout, id);
  return card ? { x: card.x + card.width / 2, y: card.y + card.height / 2 } : serverPlace(layout, id)?.centre;
}

/**
 * The way of a message from one process to another, from edge to edge and a little to the right of the direct line, so
 * that the two directions of a link do not meet. Between servers of a ring it is straight, and its parameter is its length.
 */
export function channel(layout: StageLayout, from: NodeId, to: NodeId): Cubic | null {
  const ofJob = layout.isJob ? jobChannel(layout, from, to) : null;
  if (ofJob) return ofJob;
  const lane = layout.radius * LANE;
  const card = cardPlace(layout, from) ?? cardPlace(layout, to);
  const [a, b] = [serverPlace(layout, from), serverPlace(layout, to)];
  if (a && b) {
    const towards = direction(a.centre, b.centre);
    const start = moved(a.centre, towards, a.radius + EDGE, lane);
    const end = moved(b.centre, towards, -b.radius - EDGE, lane);
    // What flies from land to land goes in a bow, so that it is seen to leave and to arrive, and the two directions keep apart.
    const bow = a.ring === b.ring ? 0 : -Math.min(HIGHEST, BOW * distance(start, end));
    const thirds = [1 / 3, 2 / 3].map((third) => moved(along(start, end, third), towards, 0, bow)) as [Point, Point];
    return { a: start, b: thirds[0], c: thirds[1], d: end };
  }
  const server = a ?? b;
  if (card?.kind !== 'clerk' || !server) return null;
  const out = cardToServer(layout, card, server, cardPlace(layout, from) ? lane : -lane);
  return cardPlace(layout, from) ? out : { a: out.d, b: out.c, c: out.b, d: out.a };
}

/** Ways keep so far from the edges of servers that they don't lead to, and from the edges of the stage. */
const CLEAR = 8;
/** Each twentieth of a way that runs behind words counts as if it came so much nearer to a server: all of them less than touching one. */
const BEHIND = 0.1;

/** How a way from a card bends, all in shares of its length: how far to the side, how far from the card, and how early it aims. */
interface Bend {
  readonly bow: number;
  readonly start: number;
  readonly end: number;
}

/** The first that keeps clear is taken; where none does, the one that comes nearest to it. */
const BENDS: readonly Bend[] = [0.42, 0.6, 0.25].flatMap((start) =>
  [0.2, 0.4].flatMap((end) =>
    Array.from({ length: 25 }, (_, i) => ({ bow: (i % 2 === 0 ? -i : i + 1) / 40, start, end })),
  ),
);

/**
 * The way between a card and a server, round the other servers: through one of them it would seem to end there. It stays on the
 * stage: beyond its edge nothing is seen. Where it can, it keeps clear of the names, too, and of the caption.
 */
function cardToServer(layout: StageLayout, card: CardPlace, server: ServerPlace, aside: number): Cubic {
  const { width, height } = layout.size;
  const others = layout.servers.filter(({ id }) => id !== server.id);
  const words = [...namesOn(layout).map(besideDot), ...headsOn(layout), layout.words];
  const lane = Math.abs(aside);
  let [best, most] = [BENDS[0] as Bend, Number.NEGATIVE_INFINITY];
  for (const bend of BENDS) {
    const curve = bowed(layout, card, server, 0, bend);
    let [room, clear] = [CLEAR, CLEAR];
    for (let i = 1; i < 20 && room > most; i++) {
      const at = onCubic(curve, i / 20);
      if (words.some((box) => holds(box, at))) clear -= BEHIND;
      room = Math.min(room, at.x - lane, at.y - lane, width - at.x - lane, height - at.y - lane);
      for (const { centre, radius } of others) room = Math.min(room, distance(at, centre) - radius - lane);
      room = Math.min(room, clear);
    }
    if (room > most) [best, most] = [bend, room];
    if (most === CLEAR) break;
  }
  return bowed(layout, card, server, aside, best);
}

/** Where the names of the servers stand. */
export function namesOn({ servers }: Pick<StageLayout, 'servers'>): readonly Box[] {
  return servers.flatMap(({ centre, radius, label, isBrief }) => {
    const box = labelBox(label, radius, isBrief);
    return box ? [{ ...box, x: centre.x + box.x, y: centre.y + box.y }] : [];
  });
}

/** Where the name and the shards of a group stand on its land. */
function headsOn({ rings }: StageLayout): readonly Box[] {
  return rings.flatMap(({ land }) => {
    if (!land) return [];
    const { box, shelf } = land;
    return [{ x: box.x, y: box.y, width: box.width, height: bottomOf(shelf) - box.y }];
  });
}

/** A box with room around it for a message, which is wider than its way. */
const besideDot = ({ x, y, width, height }: Box): Box => ({
  x: x - DOT,
  y: y - DOT,
  width: width + 2 * DOT,
  height: height + 2 * DOT,
});
const DOT = 6;

const holds = (box: Box, { x, y }: Point): boolean => x > box.x && x < rightOf(box) && y > box.y && y < bottomOf(box);

/** From the side of a card to the way that leaves its upper edge, at least. */
const INSET = 8;

/**
 * The curve that leaves a card squarely and reaches a server's nearer edge. From a card below the ring it begins as near to the
 * middle as it can: there it passes between the names.
 */
function bowed(layout: StageLayout, card: CardPlace, server: ServerPlace, aside: number, bend: Bend): Cubic {
  const door = layout.narrow
    ? { x: clamp(layout.size.width / 2, card.x + INSET, card.x + card.width - INSET) + aside, y: card.y }
    : { x: card.x + card.width, y: card.y + card.height / 2 + aside };
  const pull = layout.narrow ? { x: 0, y: -1 } : { x: 1, y: 0 };
  const reach = Math.hypot(server.centre.x - door.x, server.centre.y - door.y);
  const b = moved(moved(door, pull, reach * bend.start), direction(door, server.centre), 0, reach * bend.bow);
  const towards = direction(b, server.centre);
  const end = moved(server.centre, towards, -server.radius - EDGE, aside);
  return { a: door, b, c: moved(end, towards, -reach * bend.end), d: end };
}

/** How large messages are drawn on a stage, as a share of the usual: they go with the servers. */
export function messageScale(layout: Pick<StageLayout, 'dense' | 'narrow' | 'radius'>): number {
  return layout.dense ? 0.72 : isRoomy(layout) ? round(clamp(layout.radius / USUAL, 1, LARGE)) : 0.9;
}

/** Whether there's room for words beside the messages. */
export function isRoomy({ dense, narrow, radius }: Pick<StageLayout, 'dense' | 'narrow' | 'radius'>): boolean {
  return !dense && (!narrow || radius >= ROOMY);
}

// The room that the words of the stage have: the upper left of a wide one, the top of a narrow one. They keep to it, whatever a
// scenario says, and the picture keeps out of it. Arithmetic alone; lengths in stage units.

const WORDS_MARGIN = 16;
/** At most so wide, and at most such a share of a wide stage. */
const WORDS_WIDTH = 352;
const WORDS_SHARE = 0.4;
/** Their lower edge where something stands below them: room for a verdict, a heading of two lines and four lines of text. */
const WORDS_LOWER = 176;
/** Their lower edge on a narrow stage: room for a verdict and three lines. */
const WORDS_ABOVE = 90;

/** The stage's size. A silent stage has no words: another part of the page says what happens. */
export interface StageSize extends Size {
  readonly isSilent?: boolean;
}

/** The room of the words; on a wide stage down to an edge that something else may set. */
export function wordsRoom({ width, isSilent }: StageSize, narrow: boolean, bottom = WORDS_LOWER): Box {
  if (isSilent) return { x: 0, y: 0, width: 0, height: 0 };
  if (narrow)
    return {
      x: WORDS_MARGIN,
      y: WORDS_MARGIN / 2,
      width: Math.max(1, width - 2 * WORDS_MARGIN),
      height: WORDS_ABOVE - WORDS_MARGIN / 2,
    };
  return {
    x: WORDS_MARGIN + 4,
    y: WORDS_MARGIN,
    width: Math.min(WORDS_WIDTH, width * WORDS_SHARE),
    height: Math.max(1, bottom - WORDS_MARGIN),
  };
}

/** The right edge, or the lower edge, of a room. */
export const rightOf = ({ x, width }: Box): number => x + width;
export const bottomOf = ({ y, height }: Box): number => y + height;
