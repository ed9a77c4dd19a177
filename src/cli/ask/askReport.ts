// Prints the answers about a drawing, for people and as JSON.
import type { DrawingAnswers, DrawingReplay } from '../../model/drawing/answers.ts';
import { type Drawing, type DrawnCell, drawnServerId, lastTermOf } from '../../model/drawing/drawing.ts';
import type { Reading } from '../../scenario/readDrawing.ts';
import { t } from '../../translations/translate.ts';
import {
  candidacyText,
  entrySummaryLines,
  futureAssumptionsText,
  impossibleAssumptionsText,
  possibleText,
  unknownLogsText,
  winnersText,
} from '../../wording/drawing/answers.ts';
import { quotedPieces } from '../../wording/drawing/drawingError.ts';
import { impossibleParagraphs, impossibleText, serverName } from '../../wording/drawing/impossible.ts';
import { andList, count, sentences } from '../../wording/text/richText.ts';

const indent = (line: string) => `  ${line}`;

export function answerLines(drawing: Drawing, answers: DrawingAnswers, notes: readonly string[]): string[] {
  const { impossible, candidacies, entries } = answers;
  const table = [...logTable(drawing, impossible?.cells ?? []), ...(notes.length > 0 ? ['', ...notes] : [])];
  if (impossible) {
    const advice = impossible.possibleInTerm && t`Add --term ${impossible.possibleInTerm} for the other answers.`;
    return [
      ...table,
      '',
      ...impossibleParagraphs(drawing, impossible),
      impossibleAssumptionsText(answers),
      ...(advice ? [advice] : []),
      ...(impossible.possibleWithServers ? [t`Add a row ? for each server that isn’t drawn.`] : []),
    ];
  }
  return [
    ...table,
    '',
    sentences(possibleText(), t`--show history prints a scenario that plays how.`),
    '',
    winnersText(drawing, answers),
    ...candidacies.map((candidacy, server) => indent(candidacyText(drawing, server, candidacy))),
    '',
    ...(entries.length > 0 ? [t`The entries, as index/term:`, ...entrySummaryLines(entries).map(indent), ''] : []),
    sentences(futureAssumptionsText(), unknownLogsText(drawing)),
  ];
}

interface Warning {
  readonly line: number;
  readonly message: string;
}

/** If words were left out, returns one warning that quotes them, and says what the answer is for. */
export function warningsAbout({ drawing, leftOut }: Reading): Warning[] {
  if (!leftOut[0]) return [];
  const pieces = quotedPieces(leftOut);
  const servers = count(drawing.servers.length, 'server', 'servers');
  const down = drawing.servers.flatMap(({ isDown }, server) => (isDown ? serverName(drawing, server) : []));
  const term = lastTermOf(drawing);
  const message = sentences(
    t`Not read: ${pieces}`,
    down.length === 0
      ? t`This answer is for ${servers}, all running, in terms up to ${term}.`
      : t`This answer is for ${servers}, with ${andList(down)} down, in terms up to ${term}.`,
    t`To change that, use --down or --term, or add a row.`,
  );
  return [{ line: leftOut[0].line, message }];
}

/** Returns the logs below their indexes. The marked cells are in brackets. */
function logTable(drawing: Drawing, marked: readonly DrawnCell[]): string[] {
  const names = drawing.servers.map((_, server) => serverName(drawing, server));
  const width = Math.max(...names.map((name) => name.length));
  const row = (name: string, cells: readonly string[]) =>
    `${name.padEnd(width)} ${cells.map((cell) => cell.padStart(4)).join('')}`.trimEnd();
  const longest = Math.max(...drawing.servers.map(({ log }) => log?.length ?? 0));
  const isMarked = (server: number, index: number) =>
    marked.some((cell) => cell.server === server && cell.index === index);
  return [
    row(
      '',
      Array.from({ length: longest }, (_, i) => `${i + 1} `),
    ),
    ...drawing.servers.map(({ log }, server) => {
      const cells = log?.map((term, i) => (isMarked(server, i + 1) ? `[${term}]` : `${term} `)) ?? ['? '];
      return row(names[server] as string, cells.length > 0 ? cells : ['- ']);
    }),
  ];
}

/** docs/learn/drawn-logs.md describes the fields. */
export function answersJson(
  drawing: Drawing,
  answers: DrawingAnswers,
  replay: DrawingReplay | null,
  leftOut: readonly string[],
  warnings: readonly Warning[],
): object {
  const { term, impossible, candidacies, entries } = answers;
  return {
    possible: impossible === null,
    canWin: candidacies.flatMap(({ result }, server) => (result === 'wins' ? drawnServerId(server) : [])),
    entries: entries.map(({ holders, ...entry }) => ({ ...entry, holders: holders.map(drawnServerId) })),
    scenario: replay?.text ?? null,
    term,
    reason: impossible && impossibleText(drawing, impossible),
    cells: (impossible?.cells ?? []).map(({ server, index }) => ({ server: drawnServerId(server), index })),
    possibleInTerm: impossible?.possibleInTerm ?? null,
    possibleWithServers: impossible?.possibleWithServers ?? null,
    leftOut,
    warnings,
    servers: candidacies.map(({ result, voters, refusers }, server) => ({
      id: drawnServerId(server),
      name: serverName(drawing, server),
      log: drawing.servers[server]?.log,
      election: result,
      voters: voters.map(drawnServerId),
      refusers: refusers.map(drawnServerId),
    })),
  };
}
