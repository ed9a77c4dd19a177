// One server of somebody's cluster: its process through all its lives, and the lines between it and the tester.

import { rand } from '../engine/base/rand.ts';
import type { NodeId } from '../model/ids.ts';
import type { Misconduct, Trouble } from '../model/program.ts';
import { numberOf } from '../recordings/import/cast.ts';
import type { Fields } from '../recordings/import/values.ts';
import type { Agenda } from './agenda.ts';
import type { Launch, Program } from './program.ts';
import { type Message, messageIn, TESTER } from './protocol.ts';
import type { TraceWriter } from './traceWriter.ts';

/** What the servers of a run share. */
export interface Surroundings {
  readonly launch: Launch;
  readonly ids: readonly NodeId[];
  readonly seed: number;
  readonly isVirtual: boolean;
  /** Whether servers may be restarted in this run, so that what they save is needed. */
  readonly hasRestarts: boolean;
  readonly agenda: Agenda;
  readonly trace: TraceWriter;
  /** Takes a server's message. False: its receiver doesn't exist. */
  readonly send: (from: NodeId, message: Message) => boolean;
  readonly fail: (trouble: Trouble) => void;
}

export interface Server {
  readonly isUp: () => boolean;
  readonly boot: () => void;
  readonly crash: () => void;
  readonly pause: (isPaused: boolean) => void;
  /** Gives it a message as soon as it can take one, and calls `onArrival` then. */
  readonly hand: (message: Message, onArrival: () => void) => void;
  /** Not null while the run has to wait for it: for its first `init_ok`, and on virtual time for each `idle`. */
  readonly busy: () => Promise<void> | null;
  /** Looks whether it hangs. Call it about once a second of real time. */
  readonly watch: () => void;
  /** Ends its process without a word in the trace. */
  readonly end: () => void;
}

/** In seconds of real time, how long a server may take to answer. Maelstrom waits as long for `init_ok`. */
export const PATIENCE = 10;
/** A server that has got so many messages, and has said nothing for that long, hangs. */
const UNANSWERED = 10;
/** Most messages of one server in a second of the run. A Raft needs about ten for each operation. */
const MOST_MESSAGES = 20_000;

/** From a start to a crash. */
interface Life {
  readonly program: Program;
  /** What it has to say next. */
  owes: 'init_ok' | 'idle' | null;
  /** On virtual time, its messages since the last line that it got. */
  outbox: Message[];
  /** The fields that it has reported, each as last written to the trace. */
  readonly reported: Map<string, string>;
  wakesAt: number | null;
  /** The messages that it has got since it last wrote a line, and how often it has been watched since the first of them. */
  readonly silence: { messages: number; seconds: number };
}

export function createServer(id: NodeId, around: Surroundings): Server {
  const { agenda, trace, isVirtual } = around;
  const n = numberOf(id);
  let life: Life | null = null;
  let lives = 0;
  let lines = 0;
  let saved: unknown = null;
  let isPaused = false;
  /** What waits while it's paused or starting. */
  let inbox: (() => void)[] = [];
  let work: { readonly done: Promise<void>; readonly finish: () => void } | null = null;
  const rate = { second: 0, messages: 0 };

  function beginWork(): void {
    let finish = () => {};
    const done = new Promise<void>((resolve) => {
      finish = resolve;
    });
    work = { done, finish };
  }

  function endWork(): void {
    work?.finish();
    work = null;
  }

  function fail(what: Misconduct): void {
    if (!life) return;
    const hasStarted = lives > 1 || life.owes !== 'init_ok';
    around.fail({ code: 'misconduct', node: id, at: agenda.now(), what, stderr: life.program.stderr(), hasStarted });
    end();
  }

  function end(): void {
    life?.program.kill();
    life = null;
    inbox = [];
    isPaused = false;
    endWork();
  }

  function write(own: Life, message: Message): void {
    own.silence.messages++;
    if (isVirtual) own.owes ??= 'idle';
    if (isVirtual || (own.owes && lives === 1)) beginWork();
    own.program.write(JSON.stringify({ id: lines++, ...message, ...(isVirtual && { now: agenda.now() }) }));
  }

  function hand(message: Message, onArrival: () => void): void {
    if (life && (isPaused || life.owes)) inbox.push(() => hand(message, onArrival));
    else if (life) {
      onArrival();
      write(life, message);
    }
  }

  function emptyInbox(): void {
    for (const deliver of inbox.splice(0)) agenda.at(agenda.now(), deliver);
  }

  function hear(own: Life, line: string): void {
    if (own !== life || line.trim() === '') return;
    const message = messageIn(line);
    if (!message) return fail({ code: 'not-a-message', line: line.slice(0, 200) });
    const { body } = message;
    if (floods()) return fail({ code: 'flood', messages: MOST_MESSAGES, type: String(body.type) });
    if (!own.owes || body.type === own.owes) Object.assign(own.silence, { messages: 0, seconds: 0 });
    if (body.type === 'init_ok' && own.owes === 'init_ok') started(own);
    else if (message.dest !== TESTER && isVirtual) own.outbox.push(message);
    else if (message.dest !== TESTER) send(message);
    else if (body.type === 'state') report(own, body);
    else if (body.type === 'idle' && own.owes === 'idle') idle(own, body);
  }

  function floods(): boolean {
    const second = Math.floor(agenda.now() / 1000);
    if (second !== rate.second) Object.assign(rate, { second, messages: 0 });
    return ++rate.messages > MOST_MESSAGES;
  }

  function send(message: Message): void {
    if (!around.send(id, message)) fail({ code: 'unknown-receiver', receiver: message.dest });
  }

  function started(own: Life): void {
    own.owes = isVirtual ? 'idle' : null;
    if (isVirtual) return;
    endWork();
    emptyInbox();
  }

  function report({ reported }: Life, body: Fields): void {
    const is: Record<string, unknown> = {};
    for (const [name, value] of Object.entries(trace.fieldsOf(body))) {
      const text = JSON.stringify(value);
      if (reported.get(name) !== text) is[name] = value;
      reported.set(name, text);
    }
    if (Object.keys(is).length > 0) trace.write('state', { n, is });
  }

  /** It has handled a line. That is one step: its state and its disk change first, and then its messages leave. */
  function idle(own: Life, { wake, save }: Fields): void {
    own.owes = null;
    if (save !== undefined && save !== null) {
      saved = save;
      if (own.reported.size > 0) trace.write('save', { n });
    }
    for (const message of own.outbox.splice(0)) send(message);
    setAlarm(own, typeof wake === 'number' ? Math.max(Math.ceil(wake), agenda.now() + 1) : null);
    endWork();
  }

  function setAlarm(own: Life, time: number | null): void {
    if (time === own.wakesAt) return;
    own.wakesAt = time;
    if (time === null) return;
    agenda.at(time, () => {
      if (own !== life || own.wakesAt !== time) return;
      own.wakesAt = null;
      hand({ src: TESTER, dest: id, body: { type: 'tick' } }, () => {});
    });
  }

  function boot(): void {
    trace.write('boot', { n, life: ++lives, of: around.ids.length });
    const program = around.launch(id, isVirtual, {
      line: (text) => hear(own, text),
      failed: (what) => own === life && fail(what),
    });
    const silence = { messages: 0, seconds: 0 };
    const own: Life = { program, owes: 'init_ok', outbox: [], reported: new Map(), wakesAt: null, silence };
    life = own;
    // From 1 to 2^31 - 2, which suits every generator.
    const seed = 1 + (rand(around.seed, 'program', id, lives) % (2 ** 31 - 2));
    const virtual = isVirtual && { seed, ...(around.hasRestarts && { saved }) };
    const body = { type: 'init', msg_id: 1, node_id: id, node_ids: around.ids, ...virtual };
    write(own, { src: TESTER, dest: id, body });
  }

  return {
    isUp: () => life !== null,
    boot,
    crash() {
      if (life) trace.write('crash', { n });
      end();
    },
    pause(pauses) {
      if (!life || pauses === isPaused) return;
      isPaused = pauses;
      trace.write('note', { n, text: pauses ? 'paused' : 'resumed' });
      if (!isVirtual) life.program.freeze(pauses);
      if (!pauses) emptyInbox();
    },
    hand,
    busy: () => work?.done ?? null,
    watch() {
      if (!life || isPaused || (!life.owes && life.silence.messages === 0)) return;
      const { owes, silence } = life;
      if (++silence.seconds <= PATIENCE) return;
      if (owes) fail({ code: owes === 'idle' ? 'no-idle' : 'no-init-ok', seconds: PATIENCE });
      else if (silence.messages >= UNANSWERED) fail({ code: 'silent', seconds: PATIENCE, requests: silence.messages });
    },
    end,
  };
}
