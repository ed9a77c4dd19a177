// Generates random scenarios for property tests. They cover every form of the scenario language.

import * as fc from 'fast-check';
import { JOB_LIMITS, JOB_NAMES, type JobInput, type JobSetup } from '../model/jobs/mapreduce.ts';
import { messageId } from '../model/network/message.ts';
import { CHECKED_INVARIANTS } from '../model/raft/invariants.ts';
import { USER_RULE_IDS } from '../model/raft/userRule.ts';
import {
  type ClientCall,
  type Command,
  type ControllerCall,
  DISK_HEALTHS,
  FAULT_KINDS,
  MEMBER_LISTS,
  SCRIPT_MESSAGE_KINDS,
  type Selector,
} from '../model/scenario/command.ts';
import { findIdOnTwoSides, mayBeClient } from '../model/scenario/commandTargets.ts';
import { listUncountedDraws } from '../model/scenario/countedCheck.ts';
import { HARM_KINDS } from '../model/scenario/harm.ts';
import { groupIds, idsOfKind, processesOf, serverIds } from '../model/scenario/processes.ts';
import { CHANGEABLE_OPTIONS, SWITCHABLE_OPTIONS } from '../model/scenario/runtimeOptions.ts';
import {
  type Amount,
  type Condition,
  type LessonFocus,
  needsWholeHistory,
  negated,
  PROGRESS_FIELDS,
  type Quantity,
  ROLE_WORDS,
  type Scenario,
  type ScriptAction,
  SERVER_FIELDS,
  SERVER_LIST_FIELDS,
  type Statement,
  type UserCommand,
} from '../model/scenario/scenario.ts';
import {
  BUG_IDS,
  SCENARIO_LIMITS,
  SETUP_FIELDS,
  SETUP_OPTIONS,
  type Setup,
  type SetupField,
} from '../model/scenario/setup.ts';
import type { OptionType, PriorityOrder, ValueOf } from '../model/scenario/setupOption.ts';
import { SHOWN_PARTS } from '../model/scenario/shownPart.ts';
import { DEFAULT_AWAIT_MS, DEFAULT_NEMESIS, DEFAULT_WORKLOAD, SYNTAX_LIMITS } from './bounds.ts';
import { asClients, SELECTOR_WORDS } from './selectors.ts';

/** Generates objects with a normal prototype, as the parser does. */
const record = <T>(fields: { [K in keyof T]: fc.Arbitrary<T[K]> }): fc.Arbitrary<T> =>
  fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<T>;

const whole = ([min, max]: readonly [number, number]) => fc.integer({ min, max });
/** Generates times in ms: half are small, and half go up to the limit. */
const ticks = (min = 0) => fc.oneof(fc.integer({ min, max: 500 }), fc.integer({ min, max: SCENARIO_LIMITS.tick }));
const range = (min = 0) =>
  fc.tuple(ticks(min), ticks(min)).map(([a, b]): [number, number] => (a < b ? [a, b] : [b, a]));
const chance = whole([0, 1000]);
const orNull = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: null });

/** Generates rule code without trailing spaces, because the parser removes them. */
const code = fc
  .array(fc.constantFrom('', 'return true;', '  if (a) {', '}', '  }', '// "a" # b; c', '`x`'), { maxLength: 5 })
  .map((lines) => lines.join('\n'));

const word = fc.oneof(
  fc.constantFrom(
    'x',
    'y',
    '1',
    'none',
    'on',
    'via',
    'n3',
    'leader',
    'within',
    '',
    'a b',
    'a"b',
    'a\\',
    '{',
    '}',
    ';',
    '#',
    '@9',
    '10..30',
  ),
  fc.string({ unit: 'grapheme', maxLength: 12 }),
  fc.string({ unit: 'binary', maxLength: 12 }),
  fc.string({
    unit: fc.constantFrom('\n', '\t', '\r', '\u2028', '\ud800', '\ufeff', '\\', 'u', '{', '"', '#', ' ', '=', '>', '!'),
    maxLength: 6,
  }),
);

const sleep = orNull(record({ chance: fc.constantFrom(1000, 100, 5), time: range() }));

/** Generates valid MapReduce job setups. */
export const jobArbitrary: fc.Arbitrary<JobSetup> = record({
  name: fc.constantFrom(...JOB_NAMES),
  pattern: word,
  code: word,
  input: fc.oneof<fc.Arbitrary<JobInput>[]>(
    record({ kind: fc.constant('text' as const), text: word }),
    record({ kind: fc.constant('numbers' as const), count: whole(JOB_LIMITS.numbers) }),
    record({
      kind: fc.constant('named' as const),
      name: fc.oneof(word, fc.constantFrom('text', 'numbers', 'splits')),
      digest: orNull(fc.constant('0123456789abcdef')),
    }),
  ),
  splits: whole(JOB_LIMITS.splits),
  reduces: whole(JOB_LIMITS.reduces),
  workers: whole(JOB_LIMITS.workers),
  coordinator: fc.constantFrom('pull' as const, 'push' as const, 'replicated' as const),
  backups: fc.boolean(),
  taskTimeout: ticks(1),
  speed: whole(JOB_LIMITS.speed),
  store: range(),
  mapSleep: sleep,
  reduceSleep: sleep,
  exit: chance,
  lifetime: whole(JOB_LIMITS.lifetime),
}).map((job) => ({
  ...job,
  pattern: job.name === 'grep' ? job.pattern : '',
  code: job.name === 'custom' ? job.code : '',
}));

/** Returns the process ids that a scenario with this setup can use. The list is never empty. */
function processIds(setup: Setup): string[] {
  const { job } = setup;
  const own =
    job === null
      ? []
      : [...idsOfKind(processesOf(setup), 'worker'), 'f1', ...(job.coordinator === 'replicated' ? [] : ['m1'])];
  return [...serverIds(setup), ...idsOfKind(processesOf(setup), 'clerk'), ...own];
}

/** Returns the generator that `make` builds from the server count, or no generator if there are no servers. */
function withServers<T>(setup: Setup, make: (max: number) => fc.Arbitrary<T>): fc.Arbitrary<T>[] {
  const max = serverIds(setup).length;
  return max === 0 ? [] : [make(max)];
}

/** Generates values for one setup option. */
function valueArbitrary(option: OptionType): fc.Arbitrary<ValueOf<OptionType>> {
  switch (option.kind) {
    case 'number':
      return fc.oneof(fc.constant(option.default), whole(option.bounds));
    case 'percent':
      return chance;
    case 'range':
      return range(option.least);
    case 'switch':
    case 'order': // `setupArbitrary` adds server lists later, when the servers are known
      return fc.boolean();
    case 'choice':
      return fc.constantFrom(...option.choices);
  }
}

const optionArbitraries = Object.fromEntries(
  SETUP_FIELDS.map((field) => [field, valueArbitrary(SETUP_OPTIONS[field])]),
) as unknown as { readonly [F in SetupField]: fc.Arbitrary<Setup[F]> };

/** Generates valid setups. */
export const setupArbitrary: fc.Arbitrary<Setup> = record({
  ...optionArbitraries,
  job: fc.oneof({ arbitrary: fc.constant(null), weight: 3 }, jobArbitrary),
})
  .filter(
    ({ shards, servers, groups }) => servers > 0 && (shards === 0 || servers * groups <= SCENARIO_LIMITS.allServers),
  )
  .chain((setup) =>
    // A setup with a job may have no servers.
    setup.job === null
      ? fc.constant(setup)
      : fc.constantFrom(0, 3, setup.servers).map((servers) => ({ ...setup, servers })),
  )
  .map((setup) => ({ ...setup, bugs: [] }))
  .chain((setup) => orderArbitrary(setup).map((priorities) => ({ ...setup, priorities })))
  .chain((setup) =>
    fc
      .array(
        record({
          bug: fc.constantFrom(...BUG_IDS),
          node: fc.constantFrom('*' as const, ...serverIds(setup)),
        }),
        {
          maxLength: 3,
        },
      )
      .map((bugs) => ({ ...setup, bugs })),
  );

function orderArbitrary(setup: Setup): fc.Arbitrary<PriorityOrder> {
  const ids = serverIds(setup);
  return ids.length === 0 ? fc.boolean() : fc.oneof(fc.boolean(), fc.shuffledSubarray(ids, { minLength: 1 }));
}

/** Generates commands that are valid for this setup. */
export function commandArbitrary(setup: Setup): fc.Arbitrary<Command> {
  const selector = selectorArbitrary(setup);
  const selection = selectionArbitrary(setup, 3);
  const id = fc.constantFrom(...processIds(setup));
  const message = record({
    from: id,
    to: id,
    sentAt: ticks(),
    n: fc.integer({ min: 1, max: 20 }),
    copy: fc.integer({ min: 0, max: 3 }),
  }).map(messageId);
  const anyMessage = fc.oneof(
    message,
    record({ next: fc.constantFrom(...SCRIPT_MESSAGE_KINDS), from: selection, to: selection }),
  );
  const call: fc.Arbitrary<ClientCall> = fc.oneof(
    ...controlCalls(setup),
    record({
      type: fc.constantFrom('get' as const, 'delete' as const),
      key: word,
      value: fc.constant(''),
      expected: fc.constant(null),
    }),
    record({
      type: fc.constantFrom('put' as const, 'append' as const),
      key: word,
      value: word,
      expected: fc.constant(null),
    }),
    record({ type: fc.constant('cas' as const), key: word, value: word, expected: orNull(word) }),
    record({
      type: fc.constant('vput' as const),
      key: word,
      value: word,
      expected: fc.constant(null),
      version: fc.oneof(whole(SYNTAX_LIMITS.version), fc.constant('kept')),
    }),
  );
  const share = fc.oneof(fc.integer({ min: 0, max: 3 }), whole(SYNTAX_LIMITS.share));
  const load = record({
    keys: fc.oneof(fc.constant(DEFAULT_WORKLOAD.keys), fc.constant('own' as const), whole(SYNTAX_LIMITS.keys)),
    gap: fc.oneof(fc.constant(DEFAULT_WORKLOAD.gap), range(1)),
    mix: fc.oneof(
      fc.constant(DEFAULT_WORKLOAD.mix),
      record({ get: share, put: share, append: share, cas: share }),
      record({ get: share, put: share, append: share, cas: share, vput: share, delete: share }),
    ),
    until: orNull(ticks()),
  })
    .filter(({ mix }) => Object.values(mix).some((share) => share > 0))
    .chain((plain) => fc.constantFrom(plain, { ...plain, words: true as const }));
  const nemesis = record({
    every: fc.oneof(fc.constant(DEFAULT_NEMESIS.every), range(1)),
    kinds: fc.oneof(
      fc.constant(DEFAULT_NEMESIS.kinds),
      fc.uniqueArray(fc.constantFrom(...FAULT_KINDS), { minLength: 1 }),
    ),
    until: orNull(ticks()),
  });
  const type = <T extends Command['type']>(...types: readonly T[]) => fc.constantFrom(...types);
  const directions = { from: selection, to: selection, both: fc.boolean() };
  return fc.oneof<fc.Arbitrary<Command>[]>(
    // After a join's own names for servers, `to` is one more name.
    record({
      type: type('call'),
      clerk: selector.map(asClients),
      call: call.filter((one) => one.type !== 'join' || !one.groups.at(-1)?.servers),
      via: fc.constant(null),
      first: selector,
    }),
    record({ type: type('give-up'), nodes: clientsIn(selection) }),
    record({ type: type('call'), clerk: selector.map(asClients), call, via: orNull(selector) }),
    record({ type: type('start'), nodes: selection, value: word }),
    record({ type: type('workload'), clerks: clientsIn(selection), load: orNull(load) }),
    record({ type: type('nemesis'), nemesis: orNull(nemesis) }),
    record({
      type: type('crash', 'restart', 'pause', 'resume', 'timeout', 'heartbeat', 'sync', 'snapshot'),
      nodes: selection,
    }),
    record({ type: type('transfer'), to: selector }),
    record({ type: type('add'), nodes: selection, as: fc.constantFrom('voter', 'learner', 'witness') }),
    record({ type: type('remove', 'promote', 'demote'), nodes: selection }),
    selection.map((nodes) => ({ type: 'remove', nodes, thenStop: true }) as const),
    ...(setup.shards > 0 ? [] : [record({ type: type('recover'), nodes: selection })]),
    record({ type: type('replace'), nodes: selection, by: selection }),
    record({
      type: type('change'),
      option: fc.constantFrom(...CHANGEABLE_OPTIONS, 'batch' as const),
      value: fc.integer({ min: 1, max: 10_000 }),
    }),
    record({ type: type('switch'), option: fc.constantFrom(...SWITCHABLE_OPTIONS, 'noop' as const), on: fc.boolean() }),
    record({ type: type('switch'), option: fc.constant('priorities' as const), on: orderArbitrary(setup) }),
    record({ type: type('wipe', 'backup', 'restore'), nodes: selection }),
    record({ type: type('disk'), nodes: selection, health: fc.constantFrom(...DISK_HEALTHS) }),
    record({ type: type('disk'), nodes: selection, delay: range() }),
    record({ type: type('apply'), nodes: selection, delay: fc.oneof(range(), fc.constant('now' as const)) }),
    record({ type: type('clock'), nodes: selection, rate: whole(SYNTAX_LIMITS.rate) }),
    record({ type: type('cut', 'mend'), ...directions }),
    record({
      type: type('link'),
      ...directions,
      loss: orNull(chance),
      duplicate: orNull(chance),
      latency: orNull(range(1)),
    }).filter(({ loss, duplicate, latency }) => loss !== null || duplicate !== null || latency !== null),
    record({
      type: type('partition'),
      sides: fc.array(selection, { minLength: 1, maxLength: 3 }).filter((sides) => findIdOnTwoSides(sides) === null),
    }),
    record({ type: type('heal') }),
    record({ type: type('disconnect', 'connect'), nodes: selection }),
    record({
      type: type('network'),
      unreliable: orNull(fc.boolean()),
      reordering: orNull(fc.boolean()),
      longDelays: orNull(fc.boolean()),
    }).filter((c) => c.unreliable !== null || c.reordering !== null || c.longDelays !== null),
    record({ type: type('drop', 'duplicate', 'deliver'), message: anyMessage }),
    record({ type: type('delay'), message: anyMessage, by: ticks(1) }),
    record({ type: type('rule'), rule: fc.constantFrom(...USER_RULE_IDS), code: orNull(code) }),
    record({ type: type('bug'), bug: fc.constantFrom(...BUG_IDS), nodes: orNull(selection), on: fc.boolean() }),
  );
}

/** Generates conditions that are valid for this setup. */
export function conditionArbitrary(setup: Setup): fc.Arbitrary<Condition> {
  const plain = plainConditionArbitrary(setup).filter((condition) => listUncountedDraws(condition).length === 0);
  return fc.oneof({ arbitrary: plain, weight: 5 }, plain.map(negated));
}

function plainConditionArbitrary(setup: Setup): fc.Arbitrary<Condition> {
  const selector = selectorArbitrary(setup);
  const selection = selectionArbitrary(setup, 3);
  const kind = <K extends Condition['kind']>(...kinds: readonly K[]) => fc.constantFrom(...kinds);
  const numbers = SERVER_FIELDS.filter((field) => field !== 'role' && field !== 'votedFor');
  const selectionOrNone = fc.oneof(selection, fc.constant([]));
  const equal = fc.constantFrom('=' as const, '!=' as const);
  return fc.oneof<fc.Arbitrary<Condition>[]>(
    record({ kind: kind('leader'), nodes: orNull(selection) }),
    record({ kind: kind('leader !='), nodes: selection }),
    record({ kind: kind('no leader', 'no violation', 'linearizable', 'not linearizable') }),
    ...withServers(setup, (max) =>
      record({ kind: kind('committed'), key: fc.constant(null), value: word, servers: whole([1, max]) }),
    ),
    ...withServers(setup, (max) =>
      record({ kind: kind('committed'), key: word, value: orNull(word), servers: whole([1, max]) }),
    ),
    record({ kind: kind('value'), nodes: selection, key: word, value: orNull(word) }),
    record({
      kind: kind('field'),
      node: selector,
      field: fc.constantFrom(...numbers),
      op: fc.constantFrom('=' as const, '!=' as const, '<' as const, '<=' as const, '>' as const, '>=' as const),
      value: whole([0, 1_000_000_000]),
    }),
    record({
      kind: kind('field'),
      node: selector,
      field: fc.constant('role' as const),
      op: equal,
      value: fc.constantFrom(...ROLE_WORDS),
    }),
    record({
      kind: kind('field'),
      node: selector,
      field: fc.constant('votedFor' as const),
      op: equal,
      value: fc.constantFrom('none', ...serverIds(setup)),
    }),
    record({
      kind: kind('amounts'),
      left: amountArbitrary(setup, false),
      op: fc.constantFrom('=' as const, '!=' as const, '<' as const, '<=' as const, '>' as const, '>=' as const),
      right: amountArbitrary(setup, true),
    }),
    record({
      kind: kind('applied'),
      index: amountArbitrary(setup, false),
      servers: whole([0, serverIds(setup).length]),
      exactly: fc.boolean(),
    }),
    record({ kind: kind(...MEMBER_LISTS), nodes: selectionOrNone }),
    record({
      kind: kind('view'),
      node: selector,
      field: fc.constantFrom(...SERVER_LIST_FIELDS),
      op: equal,
      nodes: selectionOrNone,
    }),
    record({ kind: kind('harm'), harm: fc.constantFrom(...HARM_KINDS) }),
    record({
      kind: kind(
        'new leader',
        'logs agree',
        'terms agree',
        'joint',
        'appends once',
        'settled',
        'moved least',
        'queries agree',
      ),
    }),
    record({ kind: kind('job done', 'output matches') }),
    record({ kind: kind('balanced'), gids: fc.array(whole(SYNTAX_LIMITS.gid), { maxLength: 3 }) }),
    record({ kind: kind('members'), gid: whole(SYNTAX_LIMITS.gid), servers: serverNames }),
    ...shardAt(setup),
    record({ kind: kind('answered'), clerks: orNull(clientsIn(selection).map(withoutServers)) }),
    record({ kind: kind('answer'), clerk: selector.map(asClients), value: orNull(word) }),
    record({ kind: kind('violation'), invariant: orNull(fc.constantFrom(...CHECKED_INVARIANTS)) }),
  );
}

/** The `let` statement that defines the variable `$kept`. */
const KEPT: Statement = {
  line: 0,
  when: null,
  action: { do: 'let', name: 'kept', amount: [{ factor: 1, quantity: { kind: 'now' } }], nodes: null },
};

/** Generates whole scenarios, with blocks and user commands. All line numbers are 0. */
export const scenarioArbitrary: fc.Arbitrary<Scenario> = setupArbitrary.chain((setup) =>
  record({
    version: fc.constant(1 as const),
    title: word,
    setup: fc.constant(setup),
    script: blockArbitrary(setup, 3, 0, 6).map((script) => [KEPT, ...script]),
    userCommands: fc
      .array(userCommandArbitrary(setup), { maxLength: 4 })
      .map((userCommands) => userCommands.toSorted((a, b) => a.tick - b.tick || a.after - b.after)),
  }),
);

function selectorArbitrary(setup: Setup): fc.Arbitrary<Selector> {
  const plain: fc.Arbitrary<Selector> = fc.oneof(
    fc.constantFrom(...processIds(setup)).map((id) => ({ kind: 'id' as const, id })),
    fc.constantFrom(...SELECTOR_WORDS).map((kind) => ({ kind })),
    ...(setup.shards === 0
      ? []
      : [
          record({
            kind: fc.constant('of' as const),
            group: fc.constantFrom(...groupIds(processesOf(setup))),
            of: fc.constantFrom(...SELECTOR_WORDS).map((kind) => ({ kind })),
          }),
        ]),
    fc.constant({ kind: 'name' as const, name: 'kept' }),
  );
  return fc.oneof({ arbitrary: plain, weight: 4 }, drawn(plain), drawn(drawn(plain)));
}

const clientsIn = (selection: fc.Arbitrary<readonly Selector[]>) => selection.map((list) => list.map(asClients));

const withoutServers = (list: readonly Selector[]): Selector[] =>
  list.map((one) => (mayBeClient(one) ? one : { kind: 'clerks' }));

function drawn(of: fc.Arbitrary<Selector>): fc.Arbitrary<Selector> {
  return record({ kind: fc.constant('any' as const), count: fc.integer({ min: 1, max: 4 }), of });
}

/** Generates lists of up to `max` selectors, including `with entry` and `without entry` selectors. */
function selectionArbitrary(setup: Setup, max: number): fc.Arbitrary<readonly Selector[]> {
  const byEntry: fc.Arbitrary<Selector> = record({
    kind: fc.constantFrom('with' as const, 'without' as const),
    index: fc.oneof(whole(SYNTAX_LIMITS.index), fc.constant('kept')),
    of: fc.constantFrom(...SELECTOR_WORDS).map((kind) => ({ kind })),
  });
  const one = fc.oneof({ arbitrary: selectorArbitrary(setup), weight: 4 }, byEntry, drawn(byEntry));
  return fc.array(one, { minLength: 1, maxLength: max });
}

/** Generates texts that are valid in a lesson. */
const lessonText = word.filter((text) => text.trim() !== '' && text.trim().split(/\s+/).length <= SYNTAX_LIMITS.words);

function focusArbitrary(setup: Setup): fc.Arbitrary<LessonFocus> {
  const nodes = fc.array(selectorArbitrary(setup), { minLength: 1, maxLength: 3 });
  const kind = <K extends LessonFocus['kind']>(of: K) => fc.constant(of);
  return fc.oneof<fc.Arbitrary<LessonFocus>[]>(
    record({ kind: kind('nodes'), sets: fc.array(nodes, { minLength: 1, maxLength: 3 }) }),
    record({
      kind: kind('nodes'),
      sets: fc.tuple(nodes, nodes),
      labels: fc.tuple(lessonText, fc.oneof(lessonText, fc.constant(''))),
    }),
    record({ kind: kind('entry'), index: fc.oneof(whole(SYNTAX_LIMITS.index), fc.constant('kept')), nodes }),
    record({ kind: kind('log'), nodes }),
    record({ kind: kind('link'), from: nodes, to: nodes }),
    record({ kind: kind('messages'), from: nodes, to: orNull(nodes) }),
    record({ kind: kind('messages'), from: fc.constant(null), to: nodes }),
  );
}

function questionArbitrary(setup: Setup): fc.Arbitrary<ScriptAction> {
  const condition = conditionArbitrary(setup);
  const choices = fc
    .tuple(
      record({ text: lessonText, condition, because: lessonText }),
      fc.array(record({ text: lessonText, condition: orNull(condition), because: lessonText }), {
        minLength: 1,
        maxLength: 3,
      }),
    )
    .map(([first, others]) => [first, ...others]);
  const plain = record({ text: lessonText, condition: fc.constant(null), because: lessonText });
  const marked = fc.tuple(plain, plain).map(([wrong, right]) => [wrong, { ...right, isCorrect: true as const }]);
  return record({
    do: fc.constant('question' as const),
    about: orNull(focusArbitrary(setup)),
    text: lessonText,
    choices: fc.oneof(choices, marked),
  });
}

/** Generates the statements of a block. Each question gets its `reveal` before the next stop. */
function blockArbitrary(setup: Setup, depth: number, minLength: number, maxLength: number): fc.Arbitrary<Statement[]> {
  const statement = statementArbitrary(setup, depth);
  const reveal: Statement = { line: 0, when: null, action: { do: 'reveal' } };
  const between = statement.filter(({ action }) => action.do !== 'stop' && action.do !== 'goal');
  const asked = fc
    .tuple(questionArbitrary(setup), fc.array(between, { maxLength: 1 }))
    .map(([action, happens]) => [{ line: 0, when: null, action }, ...happens, reveal]);
  const some = fc.oneof({ arbitrary: statement.map((one) => [one]), weight: 12 }, asked);
  return fc.array(some, { minLength, maxLength }).map((groups) => groups.flat());
}

function statementArbitrary(setup: Setup, depth: number): fc.Arbitrary<Statement> {
  const condition = conditionArbitrary(setup);
  const action: fc.Arbitrary<ScriptAction>[] = [
    record({ do: fc.constant('command' as const), command: commandArbitrary(setup) }),
    record({ do: fc.constant('await' as const), condition, within: fc.oneof(fc.constant(DEFAULT_AWAIT_MS), ticks(1)) }),
    record({ do: fc.constant('expect' as const), condition }),
    record({ do: fc.constant('always' as const), condition: condition.filter((one) => !needsWholeHistory(one)) }),
    record({ do: fc.constant('note' as const), text: word }),
    fc.record(
      {
        do: fc.constant('stop' as const),
        about: orNull(focusArbitrary(setup)),
        show: fc.shuffledSubarray([...SHOWN_PARTS], { minLength: 1 }),
        text: lessonText,
      },
      { requiredKeys: ['do', 'about', 'text'], noNullPrototype: true },
    ),
    record({
      do: fc.constant('goal' as const),
      about: orNull(focusArbitrary(setup)),
      text: lessonText,
      reach: fc.array(condition, { minLength: 1, maxLength: 2 }),
      hints: fc.array(lessonText, { maxLength: 2 }),
      solution: fc.array(
        record({ after: fc.oneof(fc.constant(0), whole([0, SYNTAX_LIMITS.solve])), command: commandArbitrary(setup) }),
        { minLength: 1, maxLength: 2 },
      ),
    }),
    record({ do: fc.constant('wait' as const), ticks: range() }),
    record({ do: fc.constant('end' as const) }),
    ...withServers(setup, (max) =>
      record({
        do: fc.constant('agree' as const),
        value: word,
        servers: whole([1, max]),
        retry: fc.boolean(),
        as: orNull(fc.constant('kept')),
      }),
    ),
    record({
      do: fc.constant('let' as const),
      name: fc.constant('kept'),
      amount: amountArbitrary(setup, true),
      nodes: fc.constant(null),
    }),
    record({
      do: fc.constant('let' as const),
      name: fc.constant('kept'),
      amount: fc.constant(null),
      nodes: fc.array(selectorArbitrary(setup), { minLength: 1, maxLength: 3 }).filter((s) => s[0]?.kind !== 'name'),
    }),
  ];
  if (depth > 0) {
    const body = blockArbitrary(setup, depth - 1, 1, 3);
    action.push(
      record({
        do: fc.constant('if' as const),
        condition,
        body,
      }),
      record({
        do: fc.constant('choose' as const),
        options: fc.array(record({ weight: fc.integer({ min: 1, max: 30 }), body }), { minLength: 1, maxLength: 3 }),
      }),
    );
    action.push(record({ do: fc.constant('repeat' as const), times: fc.integer({ min: 1, max: 40 }), body }));
  }
  const when = fc.oneof(
    record({ kind: fc.constant('at' as const), tick: ticks() }),
    record({ kind: fc.constant('at' as const), tick: ticks(), after: fc.integer({ min: 1, max: 40 }) }),
    record({ kind: fc.constant('after' as const), ticks: ticks() }),
  );
  return record({ line: fc.constant(0), when: orNull(when), action: fc.oneof(...action) });
}

/** Generates amounts. If `field` is false, the first term is never a server's field, which could parse as another condition. */
function amountArbitrary(setup: Setup, field: boolean): fc.Arbitrary<Amount> {
  const selector = selectorArbitrary(setup);
  const selection = selectionArbitrary(setup, 2);
  const kind = <K extends Quantity['kind']>(...kinds: readonly K[]) => fc.constantFrom(...kinds);
  const plain = fc.oneof<fc.Arbitrary<Quantity>[]>(
    record({ kind: kind('number'), value: whole([0, 1_000_000_000]) }),
    record({ kind: kind('name'), name: fc.constant('kept') }),
    record({ kind: kind('messages', 'requests', 'bytes', 'elections', 'commits', 'snapshots', 'now') }),
    record({ kind: kind('calls', 'answers', 'open'), clerks: orNull(clientsIn(selection)) }),
    record({ kind: kind('count', 'state', 'snapshotSize', 'stored', 'tasks'), nodes: selection }),
    record({ kind: kind('in-flight'), end: orNull(record({ word: fc.constantFrom('of', 'to'), nodes: selection })) }),
    record({ kind: kind('copies'), index: whole([1, 99]), term: orNull(whole([1, 99])) }),
    record({ kind: kind('copies'), index: whole([1, 99]), term: orNull(whole([1, 99])), on: selection }),
    record({ kind: kind('sent'), what: fc.constantFrom('messages', 'requests', 'bytes'), nodes: selection }),
    record({ kind: kind('received'), what: fc.constantFrom('messages', 'requests'), nodes: selection }),
    record({ kind: kind('config', 'moved', 'exits') }),
    record({
      kind: kind('attempts', 'completed', 'parallel', 'running'),
      task: fc.constantFrom('map' as const, 'reduce' as const),
    }),
    record({ kind: kind('owned'), gid: whole(SYNTAX_LIMITS.gid) }),
    record({ kind: kind('owner'), shard: whole([0, Math.max(0, setup.shards - 1)]) }),
  );
  const ofServer = record({ kind: kind('field'), node: selector, field: fc.constantFrom('commitIndex' as const) });
  const term = (quantity: fc.Arbitrary<Quantity>) =>
    fc.tuple(quantity, fc.constantFrom(1, -1, 2, -3)).map(([q, factor]) => ({
      factor: q.kind === 'number' ? Math.sign(factor) : factor,
      quantity: q,
    }));
  const progress = record({
    kind: kind('progress'),
    node: selector,
    field: fc.constantFrom(...PROGRESS_FIELDS),
    peer: selector,
  });
  const any = fc.oneof<fc.Arbitrary<Quantity>[]>(plain, ofServer, progress);
  return fc
    .tuple(term(field ? any : plain), fc.array(term(any), { maxLength: 2 }))
    .map(([first, others]) => [first, ...others]);
}

/** Generates the server names of a joining group. The servers need not exist. */
const serverNames = fc.array(fc.constantFrom('n1', 'x', 'Server_2'), { minLength: 1, maxLength: 3 });

/** Generates calls to the shard controller, if the setup has shards. */
function controlCalls({ shards }: Setup): fc.Arbitrary<ControllerCall>[] {
  if (shards === 0) return [];
  const gid = whole(SYNTAX_LIMITS.gid);
  const servers = orNull(serverNames);
  return [
    record({
      type: fc.constant('join' as const),
      groups: fc.array(record({ gid, servers }), { minLength: 1, maxLength: 3 }),
    }),
    record({ type: fc.constant('leave' as const), gids: fc.array(gid, { minLength: 1, maxLength: 3 }) }),
    record({ type: fc.constant('move' as const), shard: whole([0, shards - 1]), gid }),
    record({ type: fc.constant('recover' as const) }),
    record({ type: fc.constant('query' as const), num: fc.oneof(fc.constant(-1), whole(SYNTAX_LIMITS.config)) }),
  ];
}

/** Generates `shard N at G` conditions, if the setup has shards. */
function shardAt(setup: Setup): fc.Arbitrary<Condition>[] {
  if (setup.shards === 0) return [];
  const shard = whole([0, setup.shards - 1]);
  return [
    record({ kind: fc.constant('shard' as const), shard, gid: fc.constantFrom(...groupIds(processesOf(setup))) }),
  ];
}

function userCommandArbitrary(setup: Setup): fc.Arbitrary<UserCommand> {
  return record({ tick: ticks(), after: fc.integer({ min: 0, max: 9 }), command: commandArbitrary(setup) });
}
