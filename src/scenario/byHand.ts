// Parses the `by hand` section: the user's commands, checks and notes, each with its time, in the order of their times.

import { compareTimes, type LinesByHand } from '../model/scenario/byHand.ts';
import type { Annotation, AnnotationAction, ExactTime, UserCommand } from '../model/scenario/scenario.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import { SYNTAX_LIMITS } from './bounds.ts';
import { COMMAND_WORDS, readCommand } from './commands.ts';
import { readCheck } from './conditions.ts';
import {
  acceptWord,
  errorAt,
  expectWord,
  peek,
  type Reader,
  recordPart,
  takeCaption,
  takeToken,
  unexpectedToken,
} from './reader.ts';
import { parseTime, peekTime } from './readValues.ts';
import { expectEnd, missingCallError, readOrRecover, skipEmptyLines } from './statements.ts';

export function readLinesByHand(reader: Reader): LinesByHand {
  const userCommands: UserCommand[] = [];
  const annotations: Annotation[] = [];
  const heading = peek(reader);
  if (reader.errors.length >= SYNTAX_LIMITS.errors || !acceptWord(reader, 'by')) return { userCommands };
  readOrRecover(reader, () => {
    expectWord(reader, 'hand');
    recordPart(reader, 'by', heading);
    expectEnd(reader);
  });
  let last: ExactTime = { tick: 0, after: 0 };
  let commandsAbove = 0;

  function readLine(): void {
    const start = peek(reader);
    const time = readPosition(reader, last);
    if (compareTimes(time, last) > 0) commandsAbove = 0;
    const action = readAnnotation(reader);
    if (action) annotations.push({ ...time, ...(commandsAbove > 0 && { commandsAbove }), line: reader.line, action });
    else {
      if (!isCommand(reader))
        throw missingCallError(reader) ?? unexpectedToken(reader, 'user-command', [...COMMAND_WORDS, 'expect', 'note']);
      userCommands.push({ ...time, command: readCommand(reader) });
      commandsAbove += 1;
    }
    last = time;
    recordPart(reader, 'hand', start);
    expectEnd(reader);
  }

  for (;;) {
    skipEmptyLines(reader);
    if (peek(reader).kind === 'end' || reader.errors.length >= SYNTAX_LIMITS.errors) break;
    readOrRecover(reader, readLine);
  }
  return { userCommands, ...(annotations.length > 0 && { annotations }) };
}

function readAnnotation(reader: Reader): AnnotationAction | null {
  if (acceptWord(reader, 'expect')) return { do: 'expect', condition: readCheck(reader) };
  return acceptWord(reader, 'note') ? { do: 'note', text: takeCaption(reader, 'caption') } : null;
}

/** Reads `@400.2`, which means at 400 ms, after two steps in that millisecond. `@400` is `@400.0`. */
function readPosition(reader: Reader, last: ExactTime): ExactTime {
  const token = peekTime(reader);
  const [, time = '', after = '0'] = (token.kind === 'word' && /^@(.+?)(?:\.(\d{1,10}))?$/.exec(token.text)) || [];
  const tick = parseTime(time);
  const place = { tick: tick ?? 0, after: Number(after) };
  if (tick === null || place.tick > SCENARIO_LIMITS.tick || place.after > SCENARIO_LIMITS.tick) {
    const problem = unexpectedToken(reader, 'user-command-time');
    takeToken(reader);
    throw problem;
  }
  if (compareTimes(place, last) < 0) {
    throw errorAt(reader, token, { code: 'time-goes-back', found: token.text });
  }
  takeToken(reader);
  return place;
}

function isCommand(reader: Reader): boolean {
  const token = peek(reader);
  return token.kind === 'word' && COMMAND_WORDS.some((word) => word === token.text);
}
