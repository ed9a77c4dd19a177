// Starts somebody's program as a process, and passes lines to and from it. No other file of this folder touches a process.
import { spawn } from 'node:child_process';
import type { NodeId } from '../model/ids.ts';
import type { Misconduct } from '../model/program.ts';
import { type Children, signal, startChild } from './children.ts';

/** A program that runs. */
export interface Program {
  readonly write: (line: string) => void;
  /** Stops the process, or lets it go on. */
  readonly freeze: (isFrozen: boolean) => void;
  readonly kill: () => void;
  /** Its last lines on stderr. */
  readonly stderr: () => readonly string[];
}

export interface Listener {
  readonly line: (text: string) => void;
  readonly failed: (what: Misconduct) => void;
}

/** Starts a server. `isVirtual`: it's offered virtual time. */
export type Launch = (node: NodeId, isVirtual: boolean, listener: Listener) => Program;

/** A program and its arguments, and the folder in which it runs. */
export interface ProgramCommand {
  readonly words: readonly [string, ...string[]];
  readonly folder: string;
}

const LONGEST_LINE_MB = 16;
/** How much of stderr is kept: characters, and lines among them. */
const TAIL = { characters: 4000, lines: 12 };
/** A process that has ended may have children that keep its pipes open. What it wrote last arrives within so many ms. */
const LAST_WORDS = 200;
/** A process that has closed stdin may be about to end. It gets so many ms. */
const ENDING = 1000;

const NEVER_STARTED: Program = { write() {}, freeze() {}, kill() {}, stderr: () => [] };

/** `onStderr` gets all that a server writes there. */
export function launcher(
  { words: [file, ...words], folder }: ProgramCommand,
  children: Children,
  onStderr: (node: NodeId, text: string) => void = () => {},
): Launch {
  const { RAFT_CLOCK: _, ...env } = process.env;
  return (node, isVirtual, listener) => {
    // Detached, it leads a group of processes, which one signal ends as a whole. No shell reads the words.
    const started = startChild(children, () =>
      spawn(file, words, {
        cwd: folder,
        env: isVirtual ? { ...env, RAFT_CLOCK: 'virtual' } : env,
        detached: process.platform !== 'win32',
      }),
    );
    if (!started) return NEVER_STARTED;
    const { child, end } = started;
    const { pid } = child;
    let [unfinished, tail] = ['', ''];
    const ended = (status: number | null, by: string | null, error: string | null = null) =>
      listener.failed({ code: 'ended', status, signal: by, error });
    child.on('error', ({ code }: NodeJS.ErrnoException) => ended(null, null, code ?? 'unknown'));
    child.on('close', (status, by) => ended(status, by));
    child.on('exit', (status, by) => setTimeout(() => ended(status, by), LAST_WORDS).unref());
    child.stdin.on('error', () => {
      // Its input loop may have ended while its timers go on, and write to stderr. The reason is in what it has written until now.
      const then = tail;
      setTimeout(() => {
        if (child.exitCode !== null || child.signalCode !== null) return;
        tail = then;
        listener.failed({ code: 'stdin-closed' });
      }, ENDING).unref();
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      tail = (tail + text).slice(-TAIL.characters);
      onStderr(node, text);
    });
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      const lines = text.split('\n');
      lines[0] = unfinished + lines[0];
      unfinished = lines.pop() ?? '';
      for (const line of lines) listener.line(line);
      if (unfinished.length > LONGEST_LINE_MB * 2 ** 20)
        listener.failed({ code: 'long-line', megabytes: LONGEST_LINE_MB });
    });
    return {
      write: (line) => void child.stdin.write(`${line}\n`),
      freeze: (isFrozen) => void (pid !== undefined && signal(pid, isFrozen ? 'SIGSTOP' : 'SIGCONT')),
      kill() {
        end();
        for (const pipe of [child.stdin, child.stdout, child.stderr]) pipe.destroy();
      },
      stderr: () =>
        tail
          .split(/\r?\n/)
          .filter((line) => line.trim() !== '')
          .slice(-TAIL.lines),
    };
  };
}
