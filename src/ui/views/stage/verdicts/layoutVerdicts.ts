// Puts each verdict on a card near its server, where it covers no text and no message. Lengths are in stage units.
import type { NodeId } from '../../../../model/base/ids.ts';
import {
  type Box,
  bottomEdge,
  boxesOverlap,
  clamp,
  direction,
  distanceToBox,
  expandBox,
  lerpPoint,
  offsetPoint,
  openPath,
  type Point,
  pointOnEllipse,
  rightEdge,
  translateBox,
} from '../../../figures/geometry.ts';
import { box, line, type Shape, type Word, wordsAt, wordsWidth } from '../../../figures/shapes.ts';
import type { Size } from '../../../theme/sizes.ts';
import { outlineRadius, serverFigureBox, serverTextBoxes } from '../layout/footprint.ts';
import { serverPlace } from '../layout/layoutStage.ts';
import type { ServerPlace, StageLayout } from '../layout/layoutTypes.ts';
import { type Disc, serverRouteSpace } from '../messages/messageSpace.ts';
import { cardObstacles, type LongLabels } from './cardObstacles.ts';
import type { RingVerdict } from './ringVerdicts.ts';

export interface PlacedVerdict {
  readonly node: NodeId;
  readonly box: Box;
  readonly shapes: readonly Shape[];
  /** False if the card has lost its reasons. */
  readonly isWhole: boolean;
}

type Lines = readonly (readonly Word[])[];

const PADDING = 5;
/** The free space around a card. */
const MARGIN = 3;
/** The heights of the answer's line and of the other lines, in font sizes. */
const LINE_EM = { answer: 1.6, other: 1.35 };
/** The distances between a server's outline and its card that are tried. */
const GAPS = [8, 12, 16, 28, 44, 64, 90];
const DIRECTIONS = 24;
/** The limit for a card's distance to its own server, divided by that to any other. It can exceed 1 because a line joins the two. */
const MAX_DISTANCE_RATIO = 2;
/** If more cards than this lack room, the stage counts as full, and no other order is tried. */
const MAX_RETRIED = 2;

/** What a card must keep clear of, besides texts. `maxRatio` is as in `MAX_DISTANCE_RATIO`. */
interface Limits {
  readonly discs: readonly Disc[];
  readonly maxRatio: number;
}

/**
 * A verdict that has too little room loses its last lines. If even its answer doesn't fit, it's left out. A lesson speaks of
 * those lines, so with `keepsWords`, the card first tries to lie beneath the messages.
 */
export function layoutVerdicts(
  verdicts: readonly RingVerdict[],
  layout: StageLayout,
  longLabels: LongLabels = {},
  messages: readonly Disc[] = [],
  keepsWords = false,
  notes: readonly Box[] = [],
): readonly PlacedVerdict[] {
  if (verdicts.length === 0) return [];
  const obstacles = [...cardObstacles(layout, longLabels), ...notes];
  const clear: readonly Limits[] = [
    { discs: [...messages, ...serverRouteSpace(layout)], maxRatio: 1 },
    { discs: messages, maxRatio: 1 },
    { discs: messages, maxRatio: MAX_DISTANCE_RATIO },
  ];
  const beneath = [1, MAX_DISTANCE_RATIO].map((maxRatio): Limits => ({ discs: [], maxRatio }));
  const rounds = keepsWords ? [clear, beneath] : [clear];
  const placed = placeInOrder(verdicts, layout, obstacles, rounds);
  const cramped = verdicts.filter(({ node }) => !placed.some((one) => one.node === node && one.isWhole));
  if (cramped.length === 0 || cramped.length > MAX_RETRIED) return placed;
  // An earlier card may have taken a later one's only place.
  const again = placeInOrder([...new Set([...cramped, ...verdicts])], layout, obstacles, rounds);
  return again.filter(({ isWhole }) => isWhole).length === verdicts.length ? again : placed;
}

/** Gives each verdict in turn the best place that is still free. */
function placeInOrder(
  verdicts: readonly RingVerdict[],
  layout: StageLayout,
  obstacles: readonly Box[],
  rounds: readonly (readonly Limits[])[],
): readonly PlacedVerdict[] {
  const taken = [...obstacles];
  const earlier: JoinedCard[] = [];
  return verdicts.flatMap((verdict) => {
    const place = serverPlace(layout, verdict.node);
    if (!place) return [];
    const attempts = formsOf(verdict).flatMap((forms) =>
      rounds.flatMap((round) => forms.flatMap((lines) => round.map((limits) => ({ lines, limits })))),
    );
    for (const { lines, limits } of attempts) {
      const found = freeBox(sizeOf(lines, place.fontSize), place, layout, taken, earlier, limits);
      if (!found) continue;
      taken.push(found);
      earlier.push({ card: found, stem: stemPoints(found, place) });
      const isWhole = lines.length > 1 || verdict.reasons.every((words) => words.length === 0);
      return [{ node: verdict.node, box: found, shapes: cardShapes(lines, found, place), isWhole }];
    }
    return [];
  });
}

/** Returns the ways to write a verdict, first those with all its words. */
function formsOf({ answer, reasons }: RingVerdict): readonly (readonly Lines[])[] {
  const lines = [[answer], ...reasons.filter((words) => words.length > 0)];
  return lines.length > 1 ? [[lines, lines.flatMap(breakAfterColon)], [[[answer]]]] : [[lines]];
}

function breakAfterColon(words: readonly Word[]): Lines {
  const [word] = words;
  return word && words.length === 1
    ? word.text.split(/(?<=[:：]) ?(?=\S)/).map((text) => [{ ...word, text }])
    : [words];
}

/** An answer alone is a pill, which needs no card. */
const paddingOf = (lines: Lines): number => (lines.length > 1 ? PADDING : 0);

function sizeOf(lines: Lines, font: number): Size {
  const padding = paddingOf(lines);
  return {
    width: Math.max(...lines.map((words) => wordsWidth(words, font))) + 3 * padding,
    height: (LINE_EM.answer + (lines.length - 1) * LINE_EM.other) * font + 2 * padding,
  };
}

/** Returns the line from a server's outline to the nearest point of its card. */
function stemOf(card: Box, place: ServerPlace): readonly [Point, Point] {
  const { centre, radius } = place;
  const inner = expandBox(card, -MARGIN);
  const end = { x: clamp(centre.x, inner.x, rightEdge(inner)), y: clamp(centre.y, inner.y, bottomEdge(inner)) };
  // Straight down, it begins below the term's badge.
  const reach = end.x === centre.x && end.y > centre.y ? bottomEdge(serverFigureBox(place)) : outlineRadius(radius);
  return [offsetPoint(centre, direction(centre, end), reach), end];
}

/** Returns points along that line, closer together than a card is high. */
function stemPoints(card: Box, place: ServerPlace): readonly Point[] {
  const [start, end] = stemOf(card, place);
  return [0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8].map((share) => lerpPoint(start, end, share));
}

const crosses = (stem: readonly Point[], other: Box): boolean =>
  stem.some((point) => distanceToBox(point, other) === 0);

interface JoinedCard {
  readonly card: Box;
  readonly stem: readonly Point[];
}

/** Returns the nearest free box. Among equally near ones, it's the farthest from the other servers and their messages. */
function freeBox(
  size: Size,
  place: ServerPlace,
  { servers, walls }: StageLayout,
  taken: readonly Box[],
  earlier: readonly JoinedCard[],
  { discs, maxRatio }: Limits,
): Box | undefined {
  const { centre } = place;
  const texts = serverTextBoxes(place).map((one) => translateBox(one, centre));
  const clearance = (card: Box) =>
    Math.min(...servers.map((other) => (other === place ? Infinity : distanceToBox(other.centre, card))));
  const isFree = (card: Box) => {
    const spaced = expandBox(card, MARGIN);
    if (taken.some((other) => boxesOverlap(spaced, other))) return false;
    // Beyond a partition's wall, it would seem to belong to the other side.
    if (walls.some(({ x }) => (centre.x < x ? rightEdge(card) > x : card.x < x))) return false;
    const stem = stemPoints(card, place);
    if (earlier.some((other) => crosses(stem, other.card) || crosses(other.stem, card))) return false;
    const crossesText = texts.some((text) => crosses(stem, text));
    return !crossesText && distanceToBox(centre, card) < maxRatio * clearance(card);
  };
  for (const gap of GAPS) {
    const reach = outlineRadius(place.radius) + gap;
    const cards = Array.from({ length: DIRECTIONS }, (_, i): Box => {
      const way = pointOnEllipse({ x: 0, y: 0 }, 1, 1, (2 * Math.PI * i) / DIRECTIONS);
      // The point runs around a square, so that the card slides along the sides of the server's box.
      const longer = Math.max(Math.abs(way.x), Math.abs(way.y));
      const x = centre.x + (way.x / longer) * (reach + size.width / 2) - size.width / 2;
      return { ...size, x, y: centre.y + (way.y / longer) * (reach + size.height / 2) - size.height / 2 };
    });
    const score = (card: Box) => Math.min(clearance(card), 1e4) - 2 * distanceToBox(centre, card);
    const best = cards
      .filter(isFree)
      .sort((a, b) => score(b) - score(a))
      .find((card) => discs.every((disc) => distanceToBox(disc, card) > disc.radius));
    if (best) return best;
  }
  return undefined;
}

function cardShapes(lines: Lines, card: Box, place: ServerPlace): readonly Shape[] {
  const font = place.fontSize;
  const top = card.y + paddingOf(lines);
  const words = lines.flatMap((one, i) => {
    const y = top + font * (i === 0 ? LINE_EM.answer / 2 : LINE_EM.answer + (i - 0.5) * LINE_EM.other + 0.1);
    return wordsAt(one, card.x + (card.width - wordsWidth(one, font)) / 2, y, font);
  });
  const [x, y] = [
    { from: card.x, to: rightEdge(card) },
    { from: card.y, to: bottomEdge(card) },
  ];
  const backing = lines.length > 1 ? [box('card', x, y, undefined, 10)] : [];
  return [line('wire', openPath(stemOf(card, place))), ...backing, ...words];
}
