// What a scenario's writer is told about a number that is out of bounds, or no number at all.
import { printPercent } from '../../language/printValues.ts';
import type { NumberName, NumberUse, WantedNumber } from '../../language/wanted.ts';

const NAMED: Readonly<Record<NumberName, (found: string, low: string, high: string) => string>> = {
  version: (found, low, high) => `A version must be a whole number from ${low} to ${high}, not "${found}".`,
  keys: (found, low, high) => `The number of keys must be a whole number from ${low} to ${high}, not "${found}".`,
  'entry-index': (found, low, high) =>
    `The index of an entry must be a whole number from ${low} to ${high}, not "${found}".`,
  servers: (found, low, high) => `The number of servers must be a whole number from ${low} to ${high}, not "${found}".`,
  rounds: (found, low, high) => `The number of rounds must be a whole number from ${low} to ${high}, not "${found}".`,
  config: (found, low, high) => `A configuration must be a whole number from ${low} to ${high}, not "${found}".`,
  group: (found, low, high) => `The number of a group must be a whole number from ${low} to ${high}, not "${found}".`,
  shard: (found, low, high) => `A shard must be a whole number from ${low} to ${high}, not "${found}".`,
  splits: (found, low, high) => `The number of splits must be a whole number from ${low} to ${high}, not "${found}".`,
  reduces: (found, low, high) => `The number of reduces must be a whole number from ${low} to ${high}, not "${found}".`,
  workers: (found, low, high) => `The number of workers must be a whole number from ${low} to ${high}, not "${found}".`,
  speed: (found, low, high) =>
    `The number of bytes read in a millisecond must be a whole number from ${low} to ${high}, not "${found}".`,
  lifetime: (found, low, high) =>
    `The number of tasks a worker does before it exits must be a whole number from ${low} to ${high}, not "${found}".`,
  numbers: (found, low, high) => `The number of numbers must be a whole number from ${low} to ${high}, not "${found}".`,
  'time-limit': (found, low, high) => `A time limit must be a whole number from ${low} to ${high}, not "${found}".`,
  delay: (found, low, high) => `A delay must be a whole number from ${low} to ${high}, not "${found}".`,
  'workload-end': (found, low, high) =>
    `The end of a workload must be a whole number from ${low} to ${high}, not "${found}".`,
  'faults-end': (found, low, high) =>
    `The end of the faults must be a whole number from ${low} to ${high}, not "${found}".`,
  'task-timeout': (found, low, high) =>
    `The time a worker gets for a task must be a whole number from ${low} to ${high}, not "${found}".`,
  pause: (found) => `A pause must be a time in ms such as 20 or 10..30, not "${found}".`,
  'disk-write': (found) => `The time of a disk write must be a time in ms such as 20 or 10..30, not "${found}".`,
  'file-access': (found) => `The time a file access takes must be a time in ms such as 20 or 10..30, not "${found}".`,
  'sleep-time': (found) => `The length of a sleep must be a time in ms such as 20 or 10..30, not "${found}".`,
  'call-gap': (found, low) =>
    `The time between two calls must be a time in ms such as 20 or 10..30, at least ${low}, not "${found}".`,
  'fault-gap': (found, low) =>
    `The time between two faults must be a time in ms such as 20 or 10..30, at least ${low}, not "${found}".`,
  latency: (found, low) => `A latency must be a time in ms such as 20 or 10..30, at least ${low}, not "${found}".`,
  'clock-rate': (found, low, high) =>
    `The rate of a clock must be a percentage from ${low} to ${high}, with at most one decimal, not "${found}".`,
  'choice-chance': (found, low, high) =>
    `The chance of a choice must be a percentage from ${low} to ${high}, with at most one decimal, not "${found}".`,
  'exit-chance': (found, low, high) =>
    `The chance that a worker exits during a task must be a percentage from ${low} to ${high}, with at most one decimal, not "${found}".`,
  'sleep-chance': (found, low, high) =>
    `The chance of a sleep must be a percentage from ${low} to ${high}, with at most one decimal, not "${found}".`,
};

export function badNumberText(use: NumberUse, wanted: WantedNumber, found: string): string {
  const print = wanted.kind === 'percent' ? printPercent : String;
  const [low, high] = [print(wanted.low), print(wanted.high)];
  if (typeof use === 'string') return NAMED[use](found, low, high);
  const { kind, word } = use;
  if (kind === 'share') return `The share of ${word} must be a whole number from ${low} to ${high}, not "${found}".`;
  if (kind === 'link-chance')
    return `The chance of ${word} must be a percentage from ${low} to ${high}, with at most one decimal, not "${found}".`;
  switch (wanted.kind) {
    case 'whole':
      return `The value of "${word}" must be a whole number from ${low} to ${high}, not "${found}".`;
    case 'percent':
      return `The value of "${word}" must be a percentage from ${low} to ${high}, with at most one decimal, not "${found}".`;
    case 'range':
      return wanted.low === 0
        ? `The value of "${word}" must be a time in ms such as 20 or 10..30, not "${found}".`
        : `The value of "${word}" must be a time in ms such as 20 or 10..30, at least ${low}, not "${found}".`;
  }
}
