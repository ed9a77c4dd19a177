// A server's disk: a write is durable after its delay, and a crash loses what is not. Pure functions over a Disk.
import type { Command, DiskHealth } from '../../model/command.ts';
import type { EventRef, Tick } from '../../model/ids.ts';
import type { Message } from '../../model/message.ts';
import type { Persisted } from '../../model/raft.ts';
import type { Disk, Held, Write } from '../../model/world.ts';

/** Steps make their disks here, with the fields in one order. JavaScript engines are slow with objects that are built in different ways. */
function makeDisk(
  durable: Disk['durable'],
  writing: Disk['writing'],
  unheard: Disk['unheard'],
  next: Disk['next'],
  delay: Disk['delay'],
  fault: Disk['fault'],
  backup: Disk['backup'],
): Disk {
  const disk: { -readonly [Field in keyof Disk]: Disk[Field] } = { durable, writing, unheard, next, delay };
  if (fault !== undefined) disk.fault = fault;
  if (backup !== undefined) disk.backup = backup;
  return disk;
}

/** The same disk with other writes. */
function withWrites(
  { delay, fault, backup }: Disk,
  durable: Disk['durable'],
  writing: Disk['writing'],
  unheard: Disk['unheard'],
  next: Disk['next'],
): Disk {
  return makeDisk(durable, writing, unheard, next, delay, fault, backup);
}

/** The same disk in another state of health. */
function withFault({ durable, writing, unheard, next, delay, backup }: Disk, fault: Disk['fault']): Disk {
  return makeDisk(durable, writing, unheard, next, delay, fault, backup);
}

/** Begins a write, or lets it wait behind the one under way, merged with what waits already (group commit). */
export function write(
  disk: Disk,
  persisted: Persisted,
  held: readonly Held[],
  now: Tick,
  doneAt: Tick,
  cause: EventRef | null,
): Disk {
  const { durable, writing, unheard, next } = disk;
  if (writing === null)
    return withWrites(disk, durable, { persisted, startedAt: now, doneAt, held, cause }, unheard, next);
  const waiting = next ? [...next.held, ...held] : held;
  return withWrites(disk, durable, writing, unheard, { persisted, held: waiting, cause });
}

/** Lets messages wait for the newest write that is under way or waiting. Only while there is one. */
export function holdBack(disk: Disk, held: readonly Held[]): Disk {
  if (held.length === 0) return disk;
  const { durable, writing, unheard, next } = disk;
  if (next !== null) {
    const waiting = { persisted: next.persisted, held: [...next.held, ...held], cause: next.cause };
    return withWrites(disk, durable, writing, unheard, waiting);
  }
  if (writing !== null) {
    const { persisted, startedAt, doneAt, cause } = writing;
    const now = { persisted, startedAt, doneAt, held: [...writing.held, ...held], cause };
    return withWrites(disk, durable, now, unheard, next);
  }
  return disk;
}

/** Whether a message of this type waits for a write. */
export function isHeld({ writing, next }: Disk, type: Message['type']): boolean {
  return [writing, next].some((write) => write?.held.some(({ message }) => message.type === type));
}

/** A write that takes no time. */
export function writeAtOnce(disk: Disk, persisted: Persisted): Disk {
  return withWrites(disk, persisted, null, null, disk.next);
}

/** The write under way is durable, or has failed. The process has not heard of it yet, and asks for nothing further until it has. */
export function finishWrite(disk: Disk): Disk {
  const { writing, fault, next } = disk;
  if (!writing) return disk;
  if (fault?.kind !== 'failing') return withWrites(disk, writing.persisted, null, writing, next);
  const { persisted, startedAt, doneAt, held, cause } = writing;
  const failed: Write = { persisted, startedAt, doneAt, held, cause, failed: true };
  return withWrites(withFault(disk, undefined), disk.durable, null, failed, next);
}

/** The process hears of a finished write. What waited behind it begins, to be done at `nextDoneAt`. */
export function goOnWriting(disk: Disk, now: Tick, nextDoneAt: Tick): Disk {
  const { durable, next } = disk;
  if (next === null) return withWrites(disk, durable, null, null, null);
  const { persisted, held, cause } = next;
  return withWrites(disk, durable, { persisted, startedAt: now, doneAt: nextDoneAt, held, cause }, null, null);
}

/** The same disk with other content: what a restarted server has read back, or an older copy. */
export function recallDisk(disk: Disk, recalled: Persisted): Disk {
  const { writing, unheard, next, fault } = disk;
  const recalledDisk = withWrites(disk, recalled, writing, unheard, next);
  return fault?.kind === 'lying' ? withFault(recalledDisk, { kind: 'lying', kept: recalled }) : recalledDisk;
}

/** A crash, with a power cut: only what is durable remains, and of a disk that lies only what it has really written. */
export function crashDisk(disk: Disk, interruptWrite: (before: Persisted, writing: Persisted) => Persisted): Disk {
  const { fault, writing } = disk;
  const kept = fault?.kind === 'lying' ? fault.kept : disk.durable;
  const durable = writing === null ? kept : interruptWrite(kept, writing.persisted);
  return withWrites(disk, durable, null, null, null);
}

/** Carries out the command `disk`. */
export function changeDisk(disk: Disk, command: Extract<Command, { readonly type: 'disk' }>): Disk {
  return 'health' in command ? changeHealth(disk, command.health) : { ...disk, delay: command.delay };
}

/** From now on, the disk is like this. One that was lying writes out what it still held back. */
function changeHealth(disk: Disk, health: DiskHealth): Disk {
  const { fault, durable } = disk;
  if (health === (fault?.kind ?? 'reliable')) return disk;
  if (health === 'reliable') return withFault(disk, undefined);
  return withFault(disk, health === 'failing' ? { kind: health } : { kind: health, kept: durable });
}
