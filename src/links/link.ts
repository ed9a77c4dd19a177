// Encodes a moment of a run as a URL fragment: the scenario (or a preset's id and the user's commands), the cursor, the view, and
// a fingerprint that verifies the state. Decoding never throws, runs no code, and limits its memory. See docs/reference/links.md.

import * as v from 'valibot';
import { findPresetOrLesson } from '../content/presets/presets.ts';
import type { StepIndex, Tick } from '../model/base/ids.ts';
import { FINGERPRINT_VERSION } from '../model/base/version.ts';
import type { ChartView } from '../model/drawing/sheet.ts';
import type { JobPlan } from '../model/jobs/mapreduce.ts';
import type { LinkDamage, LinkProblem } from '../model/problems/linkProblem.ts';
import type { Breakpoint } from '../model/scenario/breakpoint.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import { FOR_LECTURE_LINE, FOR_STUDENTS_LINE } from '../scenario/forStudents.ts';
import { type ParseResult, parseAnyLength } from '../scenario/parse.ts';
import { scenarioSourceText } from '../scenario/sourceText.ts';
import { decodeChartFields, encodeChartFields } from './chartFields.ts';
import { decodeBreakpoints, encodeBreakpoints } from './linkBreakpoints.ts';
import { escapeKey, unescapeKey } from './linkKey.ts';
import { candidateDecodings, chooseScenarioText, decodeLinkWord, rawLinkFields } from './linkRepair.ts';
import { compressText, decompressText, linkChecksum } from './packing.ts';

/** The version of the link format. It changes only if old links could no longer be told apart from new ones. */
export const LINK_VERSION = 1;

/** The longest accepted fragment: enough for a scenario of maximum length that doesn't compress. */
export const MAX_FRAGMENT_CHARS = 4 * SCENARIO_LIMITS.text;

/** A text up to this length is unpacked, so that the message can say that it's too long, and not damaged. */
const MAX_UNPACKED_CHARS = 50 * SCENARIO_LIMITS.text;

/** What a link may add to a preset's text: the mark for students or for a lecture, and the user's commands. */
const ADDED_TO_PRESET = new RegExp(
  `^\\s*((?:(?:${FOR_STUDENTS_LINE}|${FOR_LECTURE_LINE})\\s*)?(?:by hand\\n.*)?)$`,
  's',
);

/** The decoded content of a shared link. */
export interface Link {
  /** The ENGINE_VERSION of the page that made the link. */
  readonly engine: number;
  /** Id of the preset that was run, or null. */
  readonly preset: string | null;
  /** The `revisionOf` the preset's text. Hand-written links and those of engines up to 6 have none. */
  readonly revision?: string;
  /** The scenario's text; for a preset only what follows its own text: a mark of forStudents.ts, `by hand` and its lines, or ''. */
  readonly text: string;
  /** The moment shown; null: the beginning. */
  readonly cursor: { readonly step: StepIndex; readonly tick: Tick } | null;
  /** The number of a lesson's stop, counted from 1. It's used instead of a cursor. */
  readonly stop?: number;
  readonly chart?: ChartView;
  readonly view: LinkView;
  readonly breakpoints?: readonly Breakpoint[];
  /** stateFingerprint at the cursor, 16 hex digits. null: the link has none, or one of another FINGERPRINT_VERSION. */
  readonly fingerprint: string | null;
}

/** The page's view settings in a link. Null means the page's default. */
export interface LinkView {
  readonly tab: string | null;
  /** Virtual ms per wall ms, 1 to 1/1000, kept to four digits. */
  readonly speed: number | null;
  readonly selection: string | null;
  readonly open?: readonly LinkPanel[];
  /** The key that a job's table follows. */
  readonly followedKey?: string;
}

/** What can be open besides the tab: the panel of the step, "Compare without bugs", and a phone's details. */
export const LINK_PANELS = ['step', 'compare', 'details', 'script'] as const;
export type LinkPanel = (typeof LINK_PANELS)[number];

export const DEFAULT_LINK_VIEW: LinkView = { tab: null, speed: null, selection: null };

/** A longer tab or selection is ignored. */
export const MAX_VIEW_WORD_CHARS = 80;

/** A key may be a whole line of a file. A longer one is left out, so that the link still fits into the address bar. */
export const MAX_FOLLOWED_KEY_CHARS = 2000;

const isLinkableKey = (key: string): boolean => key !== '' && key.length <= MAX_FOLLOWED_KEY_CHARS;

/** A decoded link, or the reason why it can't be decoded. */
export type DecodedLink =
  { readonly ok: true; readonly link: Link } | { readonly ok: false; readonly error: LinkProblem };

/** The link as a fragment, without `#`. */
export function encodeLink(link: Link): string {
  const { tab, speed, selection, open = [], followedKey = '' } = link.view;
  const fields: [string, string | null][] = [
    ['v', `${LINK_VERSION}`],
    ['e', `${link.engine}`],
    ['r', link.revision ?? null],
    ['p', link.preset],
    ['at', link.cursor && `${link.cursor.step}.${link.cursor.tick}`],
    ['stop', link.stop === undefined ? null : `${link.stop}`],
    ...encodeChartFields(link.chart ?? {}),
    ['fv', link.fingerprint && `${FINGERPRINT_VERSION}`],
    ['f', link.fingerprint],
    ['tab', tab],
    ['open', open.join(',') || null],
    ['speed', speed === null ? null : `${Number(speed.toPrecision(4))}`],
    ['sel', selection],
    ['follow', isLinkableKey(followedKey) ? escapeKey(followedKey) : null],
    ['bp', encodeBreakpoints(link.breakpoints ?? [])],
    ...encodeText(link.text),
  ];
  return fields.flatMap(([name, value]) => (value === null ? [] : [`${name}=${escapeText(value)}`])).join('&');
}

/** Decodes a link from a whole URL, or from its fragment with or without `#`. */
export function decodeLink(hash: string): DecodedLink {
  if (hash.length > MAX_FRAGMENT_CHARS) {
    return refused({ code: 'too-long', length: hash.length, most: MAX_FRAGMENT_CHARS });
  }
  const fields = readFields(hash);
  if (fields === null) return damaged({ code: 'cut' });
  if (fields.v === undefined) return refused({ code: 'none' });
  if (/^\d{1,9}$/.test(fields.v) && Number(fields.v) > LINK_VERSION) {
    return refused({ code: 'newer' });
  }
  const read = v.safeParse(FieldsSchema, fields);
  if (!read.success) return damaged({ code: 'bad-field', field: String(read.issues[0].path?.[0]?.key ?? '') });
  const { e, r, p, at, stop, fv, f, tab, speed, sel, follow, bp, k, s, t } = read.output;
  const chart = decodeChartFields(hash);
  if (chart === null) return damaged({ code: 'bad-field', field: 'runs' });
  const open = LINK_PANELS.filter((panel) => read.output.open?.split(',').includes(panel));
  const followedKey = unescapeKey(follow ?? '');
  const breakpoints = decodeBreakpoints(bp ?? '');
  const texts =
    s === undefined
      ? candidateDecodings(t ?? '')
      : [decompressText(s, MAX_UNPACKED_CHARS)].filter((text) => text !== null);
  if (texts.length === 0) return damaged({ code: s === undefined ? 'text-cut' : 'bad-packing' });
  const text = chooseScenarioText(texts, k);
  if (text === undefined) return damaged({ code: 'text-changed' });
  if (text.length > SCENARIO_LIMITS.text) return damaged({ code: 'text-too-long' });
  if (p === null && text === '') return withoutScenario(Object.keys(fields));
  return {
    ok: true,
    link: {
      engine: e,
      preset: p,
      text,
      cursor: at,
      view: {
        tab,
        speed,
        selection: sel,
        ...(open.length > 0 && { open }),
        ...(isLinkableKey(followedKey) && { followedKey }),
      },
      fingerprint: fv === FINGERPRINT_VERSION ? f : null,
      ...(r !== null && { revision: r }),
      ...(stop !== null && { stop }),
      ...(Object.keys(chart).length > 0 && { chart }),
      ...(breakpoints.length > 0 && { breakpoints }),
    },
  };
}

/** A later version may name what it shows in a field of its own. */
function withoutScenario(names: readonly string[]): DecodedLink {
  const known = [...Object.keys(FieldsSchema.entries), 'runs', 'measure', 'dot', 'lang'];
  const part = names.find((name) => !known.includes(name));
  return part === undefined ? damaged({ code: 'no-text' }) : refused({ code: 'unknown-part', part });
}

/** Returns the short hash that identifies one version of a preset's or lesson's text. */
export const revisionOf = (text: string): string => linkChecksum(text);

/** Parses a link's scenario. A link from outside must go through `upgradeLink` first. */
export function scenarioOfLink(link: Pick<Link, 'preset' | 'text'>): ParseResult {
  return parseAnyLength(textOfLink(link));
}

/** Returns the full text of a link's scenario, even if it has errors. */
export function textOfLink({ preset, text }: Pick<Link, 'preset' | 'text'>): string {
  const before = preset === null ? '' : (findPresetOrLesson(preset)?.text ?? '');
  return text === '' ? before : `${before}${before === '' ? '' : '\n'}${text}`;
}

/**
 * Returns how a link stores a scenario: as a preset's id if only user commands were added, or else as the whole text. A job's
 * input is named with its digest, so that another file of the same name is refused.
 */
export function linkSource(
  scenario: Scenario,
  preset: string | null,
  plan: Pick<JobPlan, 'digest'> | null = null,
): Pick<Link, 'preset' | 'revision' | 'text'> {
  const named = preset === null ? undefined : findPresetOrLesson(preset);
  if (named !== undefined) {
    const own = named.text.trimEnd();
    const text = scenarioSourceText(scenario);
    const added = text.startsWith(own) ? ADDED_TO_PRESET.exec(text.slice(own.length)) : null;
    if (added) return { preset, revision: revisionOf(named.text), text: added[1] ?? '' };
  }
  return { preset: null, text: scenarioSourceText(withDigest(scenario, plan?.digest ?? null)) };
}

function withDigest(scenario: Scenario, digest: string | null): Scenario {
  const { job } = scenario.setup;
  if (job === null || job.input.kind !== 'named' || digest === null) return scenario;
  return { ...scenario, setup: { ...scenario.setup, job: { ...job, input: { ...job.input, digest } } } };
}

const integerUpTo = (max: number) => v.pipe(v.string(), v.regex(/^\d{1,16}$/), v.transform(Number), v.maxValue(max));
const orNull = <S extends v.GenericSchema<string, unknown>>(schema: S) => v.optional(v.nullable(schema), null);
/** An invalid view setting is dropped, because the moment can be shown without it. */
const viewWord = v.fallback(
  orNull(v.pipe(v.string(), v.regex(/^[\x21-\x7e]+$/), v.maxLength(MAX_VIEW_WORD_CHARS))),
  null,
);

const FieldsSchema = v.object({
  v: integerUpTo(LINK_VERSION),
  e: v.optional(integerUpTo(1_000_000), '1'),
  r: orNull(v.pipe(v.string(), v.regex(/^[\w-]{4}$/))),
  p: orNull(v.pipe(v.string(), v.regex(/^[a-z0-9-]{1,60}$/))),
  at: orNull(
    v.pipe(
      v.string(),
      v.regex(/^\d{1,15}\.\d{1,15}$/),
      v.transform((place) => place.split('.').map(Number)),
      v.transform(([step = 0, tick = 0]) => ({ step, tick })),
    ),
  ),
  stop: v.fallback(orNull(integerUpTo(10_000)), null),
  fv: orNull(integerUpTo(1_000_000)),
  f: orNull(v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/))),
  tab: viewWord,
  open: viewWord,
  speed: v.fallback(
    orNull(v.pipe(v.string(), v.regex(/^[01](\.\d{1,7})?$/), v.transform(Number), v.minValue(0.001), v.maxValue(1))),
    null,
  ),
  sel: viewWord,
  follow: v.optional(v.string()),
  bp: v.optional(v.string()),
  k: v.optional(v.string()),
  s: v.optional(v.string()),
  t: v.optional(v.string()),
});

/**
 * Encodes the text plain or compressed, whichever is shorter, after its checksum. It comes last, because links get cut off at the
 * end.
 */
function encodeText(text: string): [string, string][] {
  if (text === '') return [];
  const packed = compressText(text);
  const isShorter = packed.length < escapeText(text).length;
  return [['k', linkChecksum(text)], isShorter ? ['s', packed] : ['t', text]];
}

/**
 * Returns the fields by name, or null if one was cut off. `t` stays undecoded, because only the checksum `k` shows how to decode
 * it.
 */
function readFields(link: string): Record<string, string> | null {
  const fields = rawLinkFields(link).map(([name, value]) => [name, name === 't' ? value : decodeLinkWord(value)]);
  return fields.some(([, value]) => value === null) ? null : Object.fromEntries(fields);
}

/** Percent-encodes a text, except for characters that a fragment allows. A space becomes `+`. */
export function escapeText(text: string): string {
  const escaped = encodeURIComponent(text.replace(/\p{Cs}/gu, '\ufffd')).replaceAll('%20', '+');
  return escaped.replace(/%(?:40|2C|3A|3B|2F|3D|24)/g, decodeURIComponent);
}

function damaged(damage: LinkDamage): DecodedLink {
  return refused({ code: 'damaged', damage });
}

function refused(error: LinkProblem): DecodedLink {
  return { ok: false, error };
}
