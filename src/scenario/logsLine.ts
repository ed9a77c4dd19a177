// Reads the line `logs 1 1 2 | 1 1 | 1`, and plans the history with which the scenario's run begins.

import type { Drawing } from '../model/drawing/drawing.ts';
import type { History } from '../model/drawing/history.ts';
import type { Command } from '../model/scenario/command.ts';
import type { ScriptAction, Statement } from '../model/scenario/scenario.ts';
import { DEFAULT_SETUP, SETUP_FIELDS, SETUP_OPTIONS, type Setup, type SetupField } from '../model/scenario/setup.ts';
import { reach } from '../planner/reach.ts';
import {
  finishHistory,
  HISTORY_OPTIONS,
  isolateServers,
  type Pace,
  perform,
  playTerms,
  startFromDrawing,
} from './playHistory.ts';
import { readSavedDrawing } from './readDrawing.ts';
import { errorAt, peek, type Reader, takeCaption } from './reader.ts';
import { captionTokenAt, type Token } from './tokens.ts';

/** A `logs` line that has been read. Its statement is made when the whole setup is known. */
export interface LogsLine {
  readonly keyword: Token;
  readonly line: number;
  readonly drawing: Drawing;
  readonly history: History;
}

/** The options that the history replaces for its own time, or that don't affect it. */
const ALLOWED_OPTIONS: readonly SetupField[] = [
  'servers',
  'spares',
  'clerks',
  'seed',
  'latency',
  'loss',
  'duplicate',
  'election',
  'heartbeat',
  'batch',
  'noop',
  'retry',
];

/** The history is only the way to the scenario's start, so it takes as little time as possible. */
const PACE: Pace = { latency: 1, forcesHeartbeats: true };

/** It is translated like any caption, because a preset has it. */
export const LOGS_CAPTION = 'First, elections and restarts lead to the logs that this scenario starts from.';

/** Reads the rest of the line after its keyword. */
export function readLogsLine(reader: Reader, keyword: Token): LogsLine {
  const written = captionTokenAt(reader.source, reader.offset, ';');
  const read = readSavedDrawing(written.text);
  if (!read.ok) {
    const { line: _line, column, length, ...problem } = read.error;
    throw errorAt(reader, { ...written, offset: written.offset + column - 1, length }, { code: 'bad-logs', problem });
  }
  const { drawing } = read;
  const { history, impossible } = reach(drawing);
  if (impossible) throw errorAt(reader, written, { code: 'impossible-logs', drawing, impossible });
  const { line } = reader;
  takeCaption(reader, 'title', ';');
  return { keyword, line, drawing, history };
}

/** Returns the first statement of the script. It plays the history, and then gives the setup's options their values back. */
export function logsStatement(reader: Reader, { keyword, line, drawing, history }: LogsLine, setup: Setup): Statement {
  const [logs, nodes] = [drawing.servers.length, setup.servers];
  const word = forbiddenWord(setup);
  if (word !== null) throw errorAt(reader, keyword, { code: 'logs-with-option', word });
  if (logs !== nodes) throw errorAt(reader, keyword, { code: 'logs-and-nodes', logs, nodes });
  const actions: ScriptAction[] = [
    { do: 'note', text: LOGS_CAPTION },
    ...setOptions({ ...HISTORY_OPTIONS, latency: [PACE.latency, PACE.latency], loss: 0, duplicate: 0 }),
    // The timers that are running still have the setup's timeouts.
    perform({ type: 'restart', nodes: [{ kind: 'servers' }] }),
    ...isolateServers(drawing),
    ...playTerms(history, 0, PACE).flatMap(({ election, replication }) => [...election, ...replication]),
    ...finishHistory(history, drawing, PACE),
    ...setOptions(setup),
    ...startFromDrawing(drawing),
    // The caption ends here, unless the script's first line replaces it anyway.
    ...(peek(reader).text === 'note' ? [] : [{ do: 'note', text: '' } as const]),
  ];
  const onLine = (action: ScriptAction): Statement => ({
    line,
    when: null,
    action: action.do === 'repeat' ? { ...action, body: action.body.map((inner) => onLine(inner.action)) } : action,
  });
  return onLine({ do: 'logs', drawing, body: actions.map(onLine) });
}

function forbiddenWord(setup: Setup): string | null {
  if (setup.job !== null) return 'job';
  if (setup.bugs.length > 0) return 'bug';
  const field = SETUP_FIELDS.find(
    (one) => !ALLOWED_OPTIONS.includes(one) && String(setup[one]) !== String(DEFAULT_SETUP[one]),
  );
  return field === undefined ? null : SETUP_OPTIONS[field].keyword;
}

function setOptions(
  options: Pick<Setup, keyof typeof HISTORY_OPTIONS | 'latency' | 'loss' | 'duplicate'>,
): ScriptAction[] {
  const { election, batch, noop, latency, loss, duplicate } = options;
  const all = [{ kind: 'all' }] as const;
  const commands: Command[] = [
    { type: 'change', option: 'election', value: election },
    { type: 'change', option: 'batch', value: batch },
    { type: 'switch', option: 'noop', on: noop },
    { type: 'link', from: all, to: all, both: false, latency, loss, duplicate },
  ];
  return commands.map(perform);
}
