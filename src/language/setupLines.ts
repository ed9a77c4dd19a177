// The lines above the script: the options of the setup (the table in model/setup.ts), the title, the job and the bugs.
import { BUG_IDS, defaultsWith, SETUP_FIELDS, SETUP_OPTIONS, type Setup, type SetupField } from '../model/setup.ts';
import type { SetupOption } from '../model/setupOption.ts';
import { type NamedEarly, printOption, readOption, readServers } from './amounts.ts';
import { JOB_WORDS, printJob, readJob } from './jobLines.ts';
import {
  accept,
  isAtEnd,
  notePart,
  oneOf,
  peek,
  problemAt,
  type Reader,
  type TextPart,
  take,
  takeLine,
  unexpected,
} from './reader.ts';

/** The option of a keyword: `nodes`, or `servers`, which means the same. */
const FIELD_OF: ReadonlyMap<string, SetupField> = new Map([
  ...SETUP_FIELDS.map((field) => [SETUP_OPTIONS[field].keyword, field] as const),
  ...SETUP_FIELDS.flatMap((field) => {
    const { alias }: SetupOption = SETUP_OPTIONS[field];
    return alias === undefined ? [] : [[alias, field] as const];
  }),
]);

/** An option with its value: `nodes 5`. */
function printField(setup: Setup, field: SetupField): string {
  const option = SETUP_OPTIONS[field];
  return `${option.keyword} ${printOption(option, setup[field])}`;
}

function isDefault(setup: Setup, field: SetupField): boolean {
  return printField(setup, field) === printField(defaultsWith(setup.job, setup.profile), field);
}

/** The words that a setup line may begin with. */
export const SETUP_WORDS: readonly string[] = [...FIELD_OF.keys(), 'job', 'title', 'bug'];

/** What the setup lines have said so far. */
export interface SetupReading {
  title: string;
  setup: Setup;
  /** The words that can be said once, and have been. */
  readonly seen: Set<string>;
  /** Servers named by `bug` lines and by options: whether they exist can only be told when the setup is complete. */
  readonly named: NamedEarly[];
}

/** Reads a line of setup words, which may hold several: `nodes 5  seed 42  bug vote-twice`. */
export function readSetupLine(reader: Reader, reading: SetupReading): void {
  while (!isAtEnd(reader)) {
    const token = peek(reader);
    const isKnown = token.kind === 'word' && SETUP_WORDS.includes(token.text);
    const field = FIELD_OF.get(token.text);
    const word = isKnown ? (field ? SETUP_OPTIONS[field].keyword : token.text) : null;
    if (word === null && token.kind === 'word' && JOB_WORDS.includes(token.text)) {
      throw problemAt(reader, token, { code: 'word-of-job', word: token.text });
    }
    if (word === null) throw unexpected(reader, 'setup-word', SETUP_WORDS);
    if (reading.seen.has(word)) throw problemAt(reader, token, { code: 'set-twice', word: token.text });
    if (word !== 'bug') reading.seen.add(word);
    take(reader);
    const bugsBefore = reading.setup.bugs.length;
    if (word === 'title') reading.title = takeLine(reader, 'title');
    else if (word === 'bug') {
      reading.setup = { ...reading.setup, bugs: [...reading.setup.bugs, ...readSetupBugs(reader, reading.named)] };
    } else if (field === undefined) reading.setup = { ...reading.setup, job: readJob(reader) };
    else reading.setup = { ...reading.setup, [field]: readOption(reader, SETUP_OPTIONS[field], reading.named) };
    notePart(reader, word, token, word === 'bug' ? reading.setup.bugs.length - bugsBefore : 1);
  }
}

/** Reads the rest of `bug commit-old-term [on n3]` after its first word; the servers it names are added to `named`. */
function readSetupBugs(reader: Reader, named: NamedEarly[]): Setup['bugs'] {
  const bug = oneOf(reader, BUG_IDS, 'bug');
  if (!accept(reader, 'on')) return [{ bug, node: '*' }];
  return readServers(reader, named, 'nsmw', 'server').map((node) => ({ bug, node }));
}

/** Every setting as it is written, defaults too. */
export function printSetupWords(setup: Setup): string[] {
  return SETUP_FIELDS.map((field) => printField(setup, field));
}

/** The setup as lines: the words that differ from the defaults on one, then the job, then a line for each replaced rule. */
export function printSetup(setup: Setup): string[] {
  const words = SETUP_FIELDS.filter((field) => !isDefault(setup, field)).map((field) => printField(setup, field));
  const own = [...(setup.job === null ? [] : [printJob(setup.job)]), ...setup.bugs.map(printBug)];
  return words.length === 0 ? own : [words.join('  '), ...own];
}

function printBug({ bug, node }: Setup['bugs'][number]): string {
  return node === '*' ? `bug ${bug}` : `bug ${bug} on ${node}`;
}

/** How the setup lines of a text have to be changed. A part that says something else now, or nothing (''); and what is new. */
export interface SetupChange {
  readonly parts: readonly { readonly part: TextPart; readonly text: string }[];
  /** Words that can share a line, and what has a line of its own. */
  readonly words: readonly string[];
  readonly lines: readonly string[];
}

/** What makes the parts of a text that says `before` say `after`. What is said already and still holds is not touched. */
export function changeSetup(parts: readonly TextPart[], before: Setup, after: Setup): SetupChange {
  const changed: { part: TextPart; text: string }[] = [];
  const words: string[] = [];
  const lines: string[] = [];
  for (const field of SETUP_FIELDS) {
    const part = parts.find(({ word }) => word === SETUP_OPTIONS[field].keyword);
    const text = printField(after, field);
    if (part && printField(before, field) !== text)
      changed.push({ part, text: text.replace(SETUP_OPTIONS[field].keyword, part.written) });
    else if (!part && !isDefault(after, field)) words.push(text);
  }
  const [old, job] = [before.job && printJob(before.job), after.job && printJob(after.job)];
  const jobPart = parts.find(({ word }) => word === 'job');
  if (jobPart && old !== job) changed.push({ part: jobPart, text: job ?? '' });
  else if (!jobPart && job !== null) lines.push(job);
  // Rules keep their order: a part stays as long as it names the next ones.
  let [read, kept] = [0, 0];
  for (const part of parts.filter(({ word }) => word === 'bug')) {
    const count = part.count;
    const said = before.bugs.slice(read, read + count).map(printBug);
    const next = after.bugs.slice(kept, kept + count).map(printBug);
    read += count;
    if (said.join() === next.join()) kept += count;
    else changed.push({ part, text: '' });
  }
  lines.push(...after.bugs.slice(kept).map(printBug));
  return { parts: changed, words, lines };
}
