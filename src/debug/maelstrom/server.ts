// One server of a user's cluster: its process across restarts, and the lines it exchanges with the tester.

import { rand } from '../../engine/base/rand.ts';
import type { NodeId } from '../../model/base/ids.ts';
import { recordedServerNumber } from '../importers/participants.ts';
import type { JsonObject } from '../importers/values.ts';
import type { ProcessFault, ProgramRunProblem } from './problems.ts';
import type { LaunchProgram, RunningProgram } from './program.ts';
import { type MaelstromMessage, parseMaelstromMessage, TESTER_ID } from './protocol.ts';
import type { Scheduler } from './scheduler.ts';
import type { RunTraceWriter } from './traceWriter.ts';

/** The settings and services that all servers of a run share. */
export interface ServerContext {
  readonly launch: LaunchProgram;
  readonly ids: readonly NodeId[];
  readonly seed: number;
  readonly isVirtual: boolean;
  /** Whether this run can restart servers. Only then is their saved state needed. */
  readonly hasRestarts: boolean;
  readonly scheduler: Scheduler;
  readonly trace: RunTraceWriter;
  /** Sends a server's message. Returns false if the receiver doesn't exist. */
  readonly send: (from: NodeId, message: MaelstromMessage) => boolean;
  readonly fail: (trouble: ProgramRunProblem) => void;
}

export interface ProgramServer {
  readonly isUp: () => boolean;
  readonly boot: () => void;
  readonly crash: () => void;
  readonly pause: (isPaused: boolean) => void;
  /** Delivers a message as soon as the server can accept one, and then calls `onArrival`. */
  readonly deliver: (message: MaelstromMessage, onArrival: () => void) => void;
  /** Returns a promise while the run must wait for the server's first `init_ok` or, on virtual time, its `idle`. */
  readonly busy: () => Promise<void> | null;
  /** Fails the run if the server hangs. Call this about once per second of real time. */
  readonly checkForHang: () => void;
  /** Kills the process without writing a line to the trace. */
  readonly end: () => void;
}

/** How long a server may take to answer, in real time. Maelstrom has the same timeout for `init_ok`. */
export const REPLY_TIMEOUT_SECONDS = 10;
/** A server counts as hung if it receives this many messages and stays silent for the reply timeout. */
const MAX_UNANSWERED_MESSAGES = 10;
/** The limit for one server. A Raft needs about ten messages per operation. */
const MAX_MESSAGES_PER_SECOND = 20_000;

/** One process of a server, from its start to its crash. */
interface Incarnation {
  readonly program: RunningProgram;
  /** The message that the server must send next. */
  awaited: 'init_ok' | 'idle' | null;
  /** On virtual time, the messages that the server has sent since it received its last line. */
  outbox: MaelstromMessage[];
  /** The state fields that the server has reported, each as last written to the trace. */
  readonly reported: Map<string, string>;
  wakesAt: number | null;
  /** The messages received since the server last wrote a line, and the seconds since the first of them. */
  readonly silence: { messages: number; seconds: number };
}

export function createProgramServer(id: NodeId, context: ServerContext): ProgramServer {
  const { scheduler, trace, isVirtual } = context;
  const n = recordedServerNumber(id);
  let incarnation: Incarnation | null = null;
  let incarnationCount = 0;
  let lines = 0;
  let saved: unknown = null;
  let isPaused = false;
  /** Deliveries that wait while the server is paused or starting. */
  let inbox: (() => void)[] = [];
  let work: PromiseWithResolvers<void> | null = null;
  const rate = { second: 0, messages: 0 };

  function endWork(): void {
    work?.resolve();
    work = null;
  }

  function fail(what: ProcessFault): void {
    if (!incarnation) return;
    const hasStarted = incarnationCount > 1 || incarnation.awaited !== 'init_ok';
    context.fail({
      code: 'misconduct',
      node: id,
      at: scheduler.now(),
      what,
      stderr: incarnation.program.stderr(),
      hasStarted,
    });
    end();
  }

  function end(): void {
    incarnation?.program.kill();
    incarnation = null;
    inbox = [];
    isPaused = false;
    endWork();
  }

  function write(own: Incarnation, message: MaelstromMessage): void {
    own.silence.messages++;
    if (isVirtual) own.awaited ??= 'idle';
    if (isVirtual || (own.awaited && incarnationCount === 1)) work = Promise.withResolvers();
    own.program.write(JSON.stringify({ id: lines++, ...message, ...(isVirtual && { now: scheduler.now() }) }));
  }

  function deliverWhenReady(message: MaelstromMessage, onArrival: () => void): void {
    if (incarnation && (isPaused || incarnation.awaited)) inbox.push(() => deliverWhenReady(message, onArrival));
    else if (incarnation) {
      onArrival();
      write(incarnation, message);
    }
  }

  function emptyInbox(): void {
    for (const deliver of inbox.splice(0)) scheduler.at(scheduler.now(), deliver);
  }

  function handleLine(own: Incarnation, line: string): void {
    if (own !== incarnation || line.trim() === '') return;
    const message = parseMaelstromMessage(line);
    if (!message) return fail({ code: 'not-a-message', line: line.slice(0, 200) });
    const { body } = message;
    if (floods()) return fail({ code: 'flood', messages: MAX_MESSAGES_PER_SECOND, type: String(body.type) });
    if (!own.awaited || body.type === own.awaited) Object.assign(own.silence, { messages: 0, seconds: 0 });
    if (body.type === 'init_ok' && own.awaited === 'init_ok') started(own);
    else if (message.dest !== TESTER_ID && isVirtual) own.outbox.push(message);
    else if (message.dest !== TESTER_ID) send(message);
    else if (body.type === 'state') report(own, body);
    else if (body.type === 'idle' && own.awaited === 'idle') idle(own, body);
  }

  function floods(): boolean {
    const second = Math.floor(scheduler.now() / 1000);
    if (second !== rate.second) Object.assign(rate, { second, messages: 0 });
    return ++rate.messages > MAX_MESSAGES_PER_SECOND;
  }

  function send(message: MaelstromMessage): void {
    if (!context.send(id, message)) fail({ code: 'unknown-receiver', receiver: message.dest });
  }

  function started(own: Incarnation): void {
    own.awaited = isVirtual ? 'idle' : null;
    if (isVirtual) return;
    endWork();
    emptyInbox();
  }

  function report({ reported }: Incarnation, body: JsonObject): void {
    const is: Record<string, unknown> = {};
    for (const [name, value] of Object.entries(trace.fieldsOf(body))) {
      const text = JSON.stringify(value);
      if (reported.get(name) !== text) is[name] = value;
      reported.set(name, text);
    }
    if (Object.keys(is).length > 0) trace.write('state', { n, is });
  }

  /** Handles `idle`, which ends one step. The server's state and disk change first, and then its messages are sent. */
  function idle(own: Incarnation, { wake, save }: JsonObject): void {
    own.awaited = null;
    if (save !== undefined && save !== null) {
      saved = save;
      if (own.reported.size > 0) trace.write('save', { n });
    }
    for (const message of own.outbox.splice(0)) send(message);
    scheduleTick(own, typeof wake === 'number' ? Math.max(Math.ceil(wake), scheduler.now() + 1) : null);
    endWork();
  }

  function scheduleTick(own: Incarnation, time: number | null): void {
    if (time === own.wakesAt) return;
    own.wakesAt = time;
    if (time === null) return;
    scheduler.at(time, () => {
      if (own !== incarnation || own.wakesAt !== time) return;
      own.wakesAt = null;
      deliverWhenReady({ src: TESTER_ID, dest: id, body: { type: 'tick' } }, () => {});
    });
  }

  function boot(): void {
    trace.write('boot', { n, life: ++incarnationCount, of: context.ids.length });
    const program = context.launch(id, isVirtual, {
      line: (text) => handleLine(own, text),
      failed: (what) => own === incarnation && fail(what),
    });
    const silence = { messages: 0, seconds: 0 };
    const own: Incarnation = { program, awaited: 'init_ok', outbox: [], reported: new Map(), wakesAt: null, silence };
    incarnation = own;
    // The seed is between 1 and 2^31 - 2, which every random generator accepts.
    const seed = 1 + (rand(context.seed, 'program', id, incarnationCount) % (2 ** 31 - 2));
    const virtual = isVirtual && { seed, ...(context.hasRestarts && { saved }) };
    const body = { type: 'init', msg_id: 1, node_id: id, node_ids: context.ids, ...virtual };
    write(own, { src: TESTER_ID, dest: id, body });
  }

  return {
    isUp: () => incarnation !== null,
    boot,
    crash() {
      if (incarnation) trace.write('crash', { n });
      end();
    },
    pause(pauses) {
      if (!incarnation || pauses === isPaused) return;
      isPaused = pauses;
      trace.write('note', { n, text: pauses ? 'paused' : 'resumed' });
      if (!isVirtual) incarnation.program.freeze(pauses);
      if (!pauses) emptyInbox();
    },
    deliver: deliverWhenReady,
    busy: () => work?.promise ?? null,
    checkForHang() {
      if (!incarnation || isPaused || (!incarnation.awaited && incarnation.silence.messages === 0)) return;
      const { awaited, silence } = incarnation;
      if (++silence.seconds <= REPLY_TIMEOUT_SECONDS) return;
      if (awaited) fail({ code: awaited === 'idle' ? 'no-idle' : 'no-init-ok', seconds: REPLY_TIMEOUT_SECONDS });
      else if (silence.messages >= MAX_UNANSWERED_MESSAGES)
        fail({ code: 'silent', seconds: REPLY_TIMEOUT_SECONDS, requests: silence.messages });
    },
    end,
  };
}
