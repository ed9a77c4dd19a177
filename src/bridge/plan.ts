// What a run of somebody's program is to be: a scenario, and how its time and its messages are treated.
import type { FaultKind, Load } from '../model/command.ts';
import type { Tick } from '../model/ids.ts';
import type { Scenario, Statement } from '../model/scenario.ts';
import type { Setup } from '../model/setup.ts';
import type { Deed } from './cluster.ts';
import type { MessageFault } from './network.ts';

export interface Plan {
  readonly scenario: Scenario;
  readonly isVirtual: boolean;
  readonly isExponential: boolean;
  /** Random faults of single messages, for which a scenario has no line. */
  readonly messageFaults: readonly MessageFault['type'][];
  /** When random requests and faults end, if the scenario doesn't end them. */
  readonly limit: Tick;
}

/** The faults that users can choose, by Maelstrom's names where it has them. A delay also changes the order of messages. */
export const FAULTS = {
  partition: { ofCluster: 'partition' },
  cut: { ofCluster: 'cut' },
  loss: { ofMessage: 'drop' },
  delay: { ofMessage: 'delay' },
  duplicate: { ofMessage: 'duplicate' },
  kill: { ofCluster: 'crash' },
  pause: { ofCluster: 'pause' },
} as const satisfies Record<string, { ofCluster: FaultKind } | { ofMessage: MessageFault['type'] }>;

export type FaultName = keyof typeof FAULTS;

/** Without restarts, because many programs keep nothing on disk. */
export const DEFAULT_FAULTS: readonly FaultName[] = ['partition', 'cut', 'loss', 'delay', 'duplicate'];

/** What a random run is made of. null: whatever suits the kind of time. */
export interface RandomRun {
  readonly setup: Setup;
  readonly isVirtual: boolean;
  readonly isExponential: boolean;
  readonly faults: readonly FaultName[];
  /** Operations per second, of all clients together. */
  readonly rate: number;
  /** In ms: how long the faults and requests go on, and the mean time between two faults. */
  readonly limit: Tick | null;
  readonly interval: Tick | null;
}

export const defaultLimit = (isVirtual: boolean): Tick => (isVirtual ? 30_000 : 20_000);

/** Some bugs need faults in quick succession, and others need time between them. So the seeds take turns. In ms. */
const VIRTUAL_INTERVALS = [1500, 800, 3000];
/** Maelstrom's demos wait 2 to 4 s for a leader. */
const REAL_INTERVAL = 5000;

export function randomPlan({ setup, isVirtual, isExponential, faults, rate, ...given }: RandomRun): Plan {
  const limit = given.limit ?? defaultLimit(isVirtual);
  const usual = isVirtual ? (VIRTUAL_INTERVALS[setup.seed % VIRTUAL_INTERVALS.length] as Tick) : REAL_INTERVAL;
  const interval = given.interval ?? usual;
  const chosen = faults.map((name) => FAULTS[name]);
  const kinds = chosen.flatMap((one) => ('ofCluster' in one ? one.ofCluster : []));
  const gap = [0, Math.round((2 * 1000 * setup.clerks) / rate)] as const;
  const load: Load = { keys: 1, gap, mix: { get: 5, put: 4, append: 0, cas: 1 }, until: null };
  const every = [Math.ceil(interval / 2), Math.ceil(interval * 1.5)] as const;
  const deeds: Deed[] = [
    { at: 0, command: { type: 'workload', clerks: [{ kind: 'clerks' }], load: rate > 0 ? load : null } },
    { at: 0, command: { type: 'nemesis', nemesis: kinds.length > 0 ? { every, kinds, until: null } : null } },
  ];
  const messageFaults = chosen.flatMap((one) => ('ofMessage' in one ? one.ofMessage : []));
  return { scenario: scenarioOf(setup, deeds, limit), isVirtual, isExponential, messageFaults, limit };
}

/** The scenario that does these things, and ends at `end`. */
export function scenarioOf(setup: Setup, deeds: readonly Deed[], end: Tick): Scenario {
  const line = (tick: Tick, action: Statement['action']): Statement => ({
    line: 0,
    when: { kind: 'at', tick },
    action,
  });
  const script = [...deeds.map(({ at, command }) => line(at, { do: 'command', command })), line(end, { do: 'end' })];
  return { version: 1, title: '', setup, script, userCommands: [] };
}

/** Whether a script may start a server again. */
export function hasRestarts(script: readonly Statement[]): boolean {
  const restarts = (word: string) => word === 'crash' || word === 'restart';
  return script.some(({ action }) => {
    if (action.do !== 'command') return action.do === 'repeat' && hasRestarts(action.body);
    const { command } = action;
    return command.type === 'nemesis' ? command.nemesis?.kinds.some(restarts) : restarts(command.type);
  });
}
