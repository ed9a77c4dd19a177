// Reads a request as it's typed into the request line or the search: `put color red`, or `c2 get color to n3`.
import type { NodeId } from '../../model/base/ids.ts';
import type { Command } from '../../model/scenario/command.ts';
import type { Setup } from '../../model/scenario/setup.ts';
import { readRequest } from '../../scenario/commands.ts';
import type { ScenarioError } from '../../scenario/errors.ts';
import { readAlone } from '../../scenario/parse.ts';
import { acceptWord, peek, peekValue, unexpectedToken } from '../../scenario/reader.ts';
import { readSelector } from '../../scenario/selectors.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { syntaxErrorText } from '../../wording/scenario/errors.ts';
import { sentences } from '../../wording/text/richText.ts';

const EXAMPLES = [
  verbatim`put color red`,
  verbatim`get color to n1`,
  verbatim`append color dish`,
  verbatim`cas color red blue`,
  verbatim`vput color red 0`,
  verbatim`delete color`,
  verbatim`del color`,
  verbatim`join 100, 101`,
  verbatim`leave 100`,
  verbatim`move 0 to 100`,
  verbatim`query 1`,
] as const;

/** Returns a whole request with the operation that the text begins with. */
export function requestExample(typed: string): string {
  const [word] = typed.trim().toLowerCase().split(/\s/);
  return EXAMPLES.find((example) => example.startsWith(`${word} `)) ?? EXAMPLES[0];
}

/** An optional client, a key, and `=` or `+=`. The key is quoted or ends in a letter or digit, so `x!=5` is no write to `x!`. */
const ASSIGNMENT = /^\s*(c\d+\s+)?("(?:\\.|[^"\\])*"|[^\s="]*[\p{L}\p{N}_])\s*(\+?)=(?!=)/iu;
const OPERATION_FIRST = /^\s*(c\d+\s+)?(get|put|append|cas|vput|del|delete)\s/i;

/** Rewrites `x=5` and `x += a`, as the logs show them, to `put x 5` and `append x a`. Other text stays as it is. */
export function expandAssignment(typed: string): string {
  if (OPERATION_FIRST.test(typed)) return typed;
  return typed.replace(ASSIGNMENT, (_, client = '', key, plus) => `${client}${plus ? 'append' : 'put'} ${key} `);
}

/** Returns the command, or else what is wrong, with an example. `clerk` sends it, unless the text names a client. */
export function parseRequest(typed: string, clerk: NodeId, setup: Setup): Extract<Command, { type: 'call' }> | string {
  const read = readAlone(typed.trim(), setup, (reader) => {
    reader.isRequestLine = true;
    const namesClerk = acceptWord(reader, 'call') || /^c\d+$/.test(peek(reader).text);
    const request = readRequest(reader, namesClerk ? readSelector(reader) : { kind: 'id', id: clerk });
    // What looks like a comment may be meant as part of the value.
    const rest = peekValue(reader);
    if (rest.kind !== 'end') throw unexpectedToken(reader, 'end-of-text', [], rest);
    return request;
  });
  if (read.ok) return read.value;
  const example = requestExample(typed);
  return sentences(syntaxErrorText(read.error), adviceFor(typed, read.error), t`Example: ${example}`);
}

function adviceFor(typed: string, error: ScenarioError): string {
  if (error.code !== 'unexpected' || (error.wanted !== 'end-of-text' && error.found !== '=')) return '';
  const server = /\s(?:from|on|at)\s+(n\d+)\s*$/i.exec(typed)?.[1];
  return server
    ? t`To ask ${server} first, write “to ${server}”.`
    : t`Put quotes around a key or value with spaces or punctuation.`;
}
