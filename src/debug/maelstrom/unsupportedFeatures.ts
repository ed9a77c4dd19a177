// Finds the parts of a scenario that can't run on a user's program, because they need a server's internal state.

import { isEqual } from '../../model/base/isEqual.ts';
import type { Command, Selector, SelectorList } from '../../model/scenario/command.ts';
import type { Condition, Scenario, ScriptAction, Statement } from '../../model/scenario/scenario.ts';
import { DEFAULT_SETUP, SETUP_OPTIONS, type SetupField } from '../../model/scenario/setup.ts';
import type { UnsupportedFeature } from './problems.ts';
import { SUPPORTED_SELECTORS, selectionsOfCommand } from './selectors.ts';

type Unsupported = Omit<UnsupportedFeature, 'line'>[];

const OPTIONS = ['servers', 'clerks', 'seed', 'latency', 'loss', 'duplicate'];
const COMMANDS: readonly Command['type'][] = [
  'call',
  'workload',
  'nemesis',
  'crash',
  'restart',
  'pause',
  'resume',
  'cut',
  'mend',
  'link',
  'disconnect',
  'connect',
  'partition',
  'heal',
  'drop',
  'duplicate',
  'delay',
];
const CONDITIONS: readonly Condition['kind'][] = [
  'leader',
  'new leader',
  'answered',
  'answer',
  'no violation',
  'linearizable',
];
const FAULTS = ['crash', 'restart', 'partition', 'heal', 'pause', 'cut'];

export function findUnsupportedFeatures({
  setup,
  script,
  userCommands,
  annotations = [],
}: Scenario): UnsupportedFeature[] {
  const changed = (Object.keys(setup) as (keyof typeof setup)[]).filter(
    (key) => !OPTIONS.includes(key) && !isEqual(setup[key], DEFAULT_SETUP[key]),
  );
  // A profile also changes other options. Report only the profile, since the scenario text names no others.
  const options = changed.includes('profile') ? ['profile'] : changed;
  return [
    ...options.map((key): UnsupportedFeature => ({ line: 0, code: 'option', word: wordOfOption(key) })),
    ...script.flatMap(inStatement),
    ...(userCommands.length + annotations.length > 0 ? [{ line: 0, code: 'by-hand', word: 'by hand' } as const] : []),
  ];
}

function wordOfOption(key: string): string {
  return key in SETUP_OPTIONS ? SETUP_OPTIONS[key as SetupField].keyword : key.replace(/s$/, '');
}

function inStatement({ line, action }: Statement): UnsupportedFeature[] {
  return action.do === 'repeat' ? action.body.flatMap(inStatement) : inAction(action).map((one) => ({ ...one, line }));
}

function inAction(action: ScriptAction): Unsupported {
  switch (action.do) {
    case 'command':
      return inCommand(action.command);
    case 'await':
    case 'expect':
      return inCondition(action.condition);
    case 'note':
    case 'wait':
    case 'end':
      return [];
    default:
      return [{ code: 'line', word: action.do }];
  }
}

function inCondition(condition: Condition): Unsupported {
  if (!CONDITIONS.includes(condition.kind)) return [{ code: 'condition', word: condition.kind }];
  return condition.kind === 'leader' ? inSelection(condition.nodes ?? []) : [];
}

function inCommand(command: Command): Unsupported {
  const { type } = command;
  if (!COMMANDS.includes(type) || ('message' in command && typeof command.message === 'string'))
    return [{ code: 'command', word: type }];
  if (command.type === 'nemesis')
    return (command.nemesis?.kinds ?? [])
      .filter((word) => !FAULTS.includes(word))
      .map((word) => ({ code: 'fault', word }));
  const selections = selectionsOfCommand(command).all.flat();
  if (command.type === 'call') {
    const { call } = command;
    if (command.first) return [{ code: 'command', word: 'call … to' }];
    const isKnown = call.type === 'get' || call.type === 'put' || (call.type === 'cas' && call.expected !== null);
    return isKnown
      ? inSelection(selections)
      : [{ code: 'request', word: call.type === 'cas' ? 'cas … none' : call.type }];
  }
  const namesClient = (one: Selector): boolean =>
    one.kind === 'clerks' ||
    (one.kind === 'id' && one.id.startsWith('c')) ||
    (one.kind === 'any' && namesClient(one.of));
  return selections.some(namesClient) ? [{ code: 'client-link', word: type }] : inSelection(selections);
}

function inSelection(selection: SelectorList): Unsupported {
  return selection.flatMap((one): Unsupported => {
    if (one.kind === 'any') return inSelection([one.of]);
    return SUPPORTED_SELECTORS.includes(one.kind)
      ? []
      : [{ code: 'selector', word: one.kind === 'name' ? `$${one.name}` : one.kind }];
  });
}
