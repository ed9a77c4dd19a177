// Remarks in a pasted text, beside a log or in a row of their own. A remark marks a server as down, or names the term, only if it says
// just that. Any further word can change the meaning, as in `stepped down` or `if S3 is down`.

import type { Row } from './rows.ts';
import { hasLog, isBlank, plainName, type ShapedRow } from './servers.ts';
import { blank, covers, type IsSecondReading, matchesIn, type Span } from './span.ts';
import {
  DOWN,
  DOWN_PHRASE,
  FIELD,
  FILLER,
  HEADING,
  ID,
  isOnly,
  LOG,
  MAY_BE_ABSENT,
  REMARK,
  ROLE,
  SERVER,
  TERM_NOTE,
} from './words.ts';

/** Two words, or Chinese. `same as S1` stands for a log. */
const SENTENCE = /^(?!same )(?:\p{L}\S* .*\p{L}{2}|\p{L}{2,} \p{L}|\p{Script=Han}{3})/iu;
/** What stands before the number in `The leader is 2` or `Look at server 2`. */
const BEFORE_NUMBER = new RegExp(` (?:is|was|${SERVER.source})$`, 'i');
const CURRENT_TERM = /current[ _]?term\W*\d+/gi;

/** `Server 5` and `S5` are one name. */
const shortName = (name: string): string =>
  name
    .toLowerCase()
    .replace(/^[^\p{L}\d]+|[^\p{L}\d?]+$/gu, '')
    .replace(/^([a-z])[a-z]*[ #_-]*(?=\d+$)/, '$1');

/** Returns the `candidates` that are no remarks. One is down if a remark among all `rows` says just that. */
export function applyRemarks(candidates: readonly ShapedRow[], rows: readonly Row[], isSecond: IsSecondReading): Row[] {
  const servers = candidates.filter((row) => !isRemark(row, candidates, isSecond));
  const used = servers.flatMap((row) => row.used);
  const remarks = rows.filter((row) => row.isDown && !row.used.some((span) => used.includes(span)));
  const isOf = (server: Row, row: Row) => row.used.some((span) => server.used.includes(span));
  const checked = servers.map((server) => {
    // The name can have a row of its own, and a semicolon can have cut off the end of a remark.
    const own = rows.filter((row) => isOf(server, row));
    const next = rows[rows.indexOf(own.at(-1) as Row) + 1];
    const goesOn = next?.part.line === server.part.line && !next.isDown && !servers.some((one) => isOf(one, next));
    const isClear = own.every((row) => clausesOf(row).every(isPlain)) && (!goesOn || isPlain(next.part));
    const isInDoubt = server.isDown ? !isClear : MAY_BE_ABSENT.test(server.labels.join());
    return isInDoubt ? asRunning(server) : server;
  });
  return remarks.reduce<Row[]>(withDownServer, checked);
}

/** What a row says beside its log, cut at brackets and commas. The server's own name isn't in it. */
function clausesOf({ part, entries, marks, used: [name], hasColon }: Row): Span[] {
  const log = [...(entries ?? []), ...marks];
  const nameEnd = name ? name.column + name.text.length : 0;
  const isCut = (column: number) => log.some((span) => covers(span, { ...part, column }));
  const text = part.text.replace(/./g, (sign, at) =>
    isCut(part.column + at) || (hasColon && sign === ':' && part.column + at < nameEnd) ? ',' : sign,
  );
  const clauses = matchesIn({ ...part, text }, /[^()[\],|#]+/g).filter((clause) => /[\p{L}\d?]/u.test(clause.text));
  return clauses.filter((clause, i) => {
    if (i > 0 || clause.column >= nameEnd) return true;
    const rest = wordsBesideNotes(clause).join(' ');
    return clause.text.match(DOWN) && !ID.test(rest) && !isOnly(ROLE, rest);
  });
}

const wordsBesideNotes = (clause: Span): string[] =>
  [TERM_NOTE, DOWN, FILLER].reduce(blank, clause).text.match(/[\p{L}\d?]+/gu) ?? [];

/** `crashed`, `term 3`, `old leader` or `commit=2`, but not `leader crashed`, which can be about another server. */
function isPlain(clause: Span): boolean {
  const words = wordsBesideNotes(clause).filter((word) => !isOnly(LOG, word));
  if (words.length === 0) return true;
  if (clause.text.match(DOWN)) return false;
  const last = words.at(-1) as string;
  return words.length <= 2 && (isOnly(ROLE, last) || (FIELD.test(clause.text) && /\d/.test(last)));
}

/** The remark is then listed as left out. */
function asRunning(row: Row): Row {
  const used = row.used.filter(({ text }) => !isOnly(DOWN_PHRASE, text) && !row.labels.includes(text));
  return {
    ...row,
    name: plainName(row) || null,
    isDown: false,
    labels: [],
    used: used.map((span) => blank(span, REMARK)),
  };
}

/** `term=4` or `(leader in term 4)`, but not `(never heard of term 4)`. */
export const statesTerm = (row: Row, note: Span): boolean =>
  /[:=]|current/i.test(note.text) || clausesOf(row).every((clause) => !covers(clause, note) || isPlain(clause));

function isRemark(row: ShapedRow, candidates: readonly ShapedRow[], isSecond: IsSecondReading): boolean {
  const { part, hasColon, isDown, entries, body, tail } = row;
  const name = plainName(row);
  const logs = candidates.filter((other) => other !== row && !isBlank(other) && (hasLog(other) || !other.mistake));
  if (logs.length === 0 || part.text.includes('|')) return false;
  const isAlike = logs.some((other) => other.shape === row.shape);
  const hasOwnLine = logs.every((other) => other.part.line !== part.line);
  // The end of `Who wins in term 3?` isn't an unknown log.
  const asksAboutTerm = row.termNotes.length > 0 && /\d[ )]?\?/.test(part.text);
  if (entries === null && !hasColon && !ID.test(name) && asksAboutTerm) return true;
  if (hasLog(row)) {
    if (entries?.length !== 1) return false;
    if (!hasColon) return isOnly(HEADING, name) || (!isAlike && BEFORE_NUMBER.test(name));
    // The number in `leader: 2` or `failed: 2` can be a server's.
    const canNameServer = name === '' ? isDown : !isAlike && isOnly(ROLE, name);
    return canNameServer && hasOwnLine && logs.length > 1 && isSecond('server-or-not', part);
  }
  // `down: S3`
  if (name === '') return isDown && tail.split(' ').every((word) => ID.test(word));
  const isDashBeforeDown = isDown && !hasColon && hasOwnLine && body.text.trim() === '-';
  // Below `S1:` and `S2:`, `S3: has no entries` is a server whose log must be corrected.
  if (!isBlank(row) && !isDashBeforeDown)
    return !!row.mistake && SENTENCE.test(tail) && !(isAlike && hasColon && /\d/.test(name));
  if (!isAlike) return true;
  if (hasColon || !isDown) return false;
  // Below `S1` and `S2`, `S3 crashed` can be a third server.
  return logs.some((other) => plainName(other) === name) || (hasOwnLine && isSecond('server-or-not', part));
}

function withDownServer(servers: Row[], { part }: Row): Row[] {
  const remark = blank(part, CURRENT_TERM);
  const subject = shortName(blank(blank(remark, DOWN), FILLER).text);
  const named = servers.filter((row) => /\p{L}/u.test(subject) && shortName(plainName(row)) === subject);
  return servers.map((row) =>
    named.length === 1 && row === named[0] ? { ...row, isDown: true, used: [...row.used, remark] } : row,
  );
}
