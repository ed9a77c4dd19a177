// Encodes drawn logs, their lesson, a practice question or a chart as a URL fragment. Decoding never throws. See docs/reference/links.md.

import { builtInScenario } from '../content/builtInScenario.ts';
import { findMeasurement, measurementWithText } from '../content/presets/measurements.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import type { ChartSheet, Sheet } from '../model/drawing/sheet.ts';
import { hasChart } from '../model/measure/measurement.ts';
import type { LinkDamage, LinkProblem } from '../model/problems/linkProblem.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { printDrawing } from '../scenario/printDrawing.ts';
import { readSavedDrawing } from '../scenario/readDrawing.ts';
import { decodeChartFields, encodeChartFields } from './chartFields.ts';
import {
  DEFAULT_LINK_VIEW,
  encodeLink,
  escapeText,
  LINK_VERSION,
  type Link,
  linkSource,
  MAX_FRAGMENT_CHARS,
} from './link.ts';
import { candidateDecodings, decodeLinkWord, findCheckedText, rawLinkFields } from './linkRepair.ts';
import { linkChecksum } from './packing.ts';
import { encodeQuestionLink } from './questionLink.ts';

export type DecodedSheetLink =
  { readonly ok: true; readonly sheet: Sheet } | { readonly ok: false; readonly error: LinkProblem };

const DRAWING_FIELDS = { draw: 'logs', exam: 'exam' } as const;

/** The link as a fragment, without `#`. The checksum comes before the logs, because links get cut off at the end. */
export function encodeSheetLink(sheet: Sheet): string {
  if (sheet.kind === 'chart') return encodeChartLink(sheet);
  if (sheet.kind === 'answer') return encodeQuestionLink(sheet.question);
  if (sheet.kind === 'lesson') return `v=${LINK_VERSION}&task=${sheet.task}`;
  if (sheet.kind === 'practice') return `v=${LINK_VERSION}&practice=${sheet.seed}`;
  const text = printDrawing(sheet.drawing);
  return `v=${LINK_VERSION}&k=${linkChecksum(text)}&${DRAWING_FIELDS[sheet.kind]}=${escapeText(text)}`;
}

/** A built-in measurement is named by its id. Any other chart has the ordinary link to its scenario, without a moment. */
function encodeChartLink(chart: ChartSheet): string {
  const { scenario, question } = chart;
  const fields = encodeChartFields(chart).map(([name, value]) => `&${name}=${escapeText(value)}`);
  if (question !== undefined && fields.length === 0) return encodeQuestionLink(question);
  const known = measurementWithText(scenario.source);
  if (known) return encodeMeasurementLink(known.id) + fields.join('');
  const link = { engine: ENGINE_VERSION, cursor: null, view: DEFAULT_LINK_VIEW, fingerprint: null };
  return encodeLink({ ...link, ...linkSource(scenario, null), chart });
}

export const encodeMeasurementLink = (id: string): string => `v=${LINK_VERSION}&chart=${id}`;

/** Returns the chart that an ordinary link opens, or null if it opens a run. */
export function chartOfLink({ cursor, stop, view, chart }: Link, scenario: Scenario): ChartSheet | null {
  const isToRun = cursor !== null || stop !== undefined || view.tab !== null;
  if (isToRun || !hasChart(scenario)) return null;
  return { kind: 'chart', scenario, ...chart };
}

/** Returns null if the link names no sheet, or has another version. `decodeLink` then reads or refuses it. */
export function decodeSheetLink(hash: string): DecodedSheetLink | null {
  if (hash.length > MAX_FRAGMENT_CHARS) return null;
  const { v = '', k, logs, exam, task, practice, chart } = Object.fromEntries(rawLinkFields(hash));
  if (decodeLinkWord(v) !== `${LINK_VERSION}`) return null;
  if (chart !== undefined) return decodeMeasurement(decodeLinkWord(chart) ?? '', hash);
  if (logs !== undefined) return decodeDrawing('draw', logs, k);
  if (exam !== undefined) return decodeDrawing('exam', exam, k);
  const word = task ?? practice;
  if (word === undefined) return null;
  const digits = decodeLinkWord(word) ?? '';
  if (!/^\d{1,9}$/.test(digits)) return damaged({ code: 'bad-field', field: task === undefined ? 'practice' : 'task' });
  const number = Number(digits);
  return {
    ok: true,
    sheet: task === undefined ? { kind: 'practice', seed: number } : { kind: 'lesson', task: number },
  };
}

function decodeMeasurement(id: string, hash: string): DecodedSheetLink {
  const known = findMeasurement(id);
  if (!known) return unknown(`chart=${id}`);
  const view = decodeChartFields(hash);
  if (view === null) return damaged({ code: 'bad-field', field: 'runs' });
  return { ok: true, sheet: { kind: 'chart', scenario: builtInScenario(known.text), ...view } };
}

function decodeDrawing(
  kind: keyof typeof DRAWING_FIELDS,
  logs: string,
  checksum: string | undefined,
): DecodedSheetLink {
  const decodings = candidateDecodings(logs);
  const texts = checksum === undefined ? decodings : [findCheckedText(decodings, decodeLinkWord(checksum) ?? '')];
  const results = texts.filter((text) => text !== undefined).map(readSavedDrawing);
  const result = results.find(({ ok }) => ok) ?? results[0];
  if (result === undefined) return damaged({ code: 'cut' });
  // With the right checksum, the logs are as some version wrote them.
  if (!result.ok && checksum !== undefined) return unknown(DRAWING_FIELDS[kind]);
  if (!result.ok) return damaged({ code: 'bad-field', field: DRAWING_FIELDS[kind] });
  return { ok: true, sheet: { kind, drawing: result.drawing } };
}

const damaged = (damage: LinkDamage): DecodedSheetLink => ({ ok: false, error: { code: 'damaged', damage } });
const unknown = (part: string): DecodedSheetLink => ({ ok: false, error: { code: 'unknown-part', part } });
