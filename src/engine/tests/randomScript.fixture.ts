// Generates short scripts such as users write, with one statement on each line. About half of them fail.
import * as fc from 'fast-check';

const command = fc.constantFrom(
  'crash leader',
  'crash any follower',
  'crash n2',
  'restart down',
  'timeout n1',
  'call c1 put x 1',
  'call c1 append y a*',
  'partition n1 | rest',
  'heal',
);
const condition = fc.constantFrom('leader', 'no violation', 'answered', 'value x=1 on n1', 'n3.currentTerm < 2');
const statement = fc.oneof(
  { arbitrary: command, weight: 3 },
  fc.nat(1500).map((ms) => `wait ${ms}`),
  condition.chain((one) => fc.constantFrom(`expect ${one}`, `await ${one} within 500`, `always ${one}`)),
  fc.constantFrom('note Look.', 'let some = any 2 servers', '+40 heal', '@300 heal', 'wait 0..90'),
);
const block = fc
  .tuple(fc.constantFrom('repeat 2', 'if leader'), fc.array(statement, { minLength: 1, maxLength: 2 }))
  .map(([head, body]) => [`${head} {`, ...body, '}'].join('\n'));

/** A setup and a script without `end`. */
export const scriptText: fc.Arbitrary<string> = fc
  .tuple(fc.nat(1000), fc.array(fc.oneof({ arbitrary: statement, weight: 4 }, block), { maxLength: 7 }))
  .map(([seed, lines]) => ['raft 1', `nodes 3  seed ${seed}`, ...lines].join('\n'));

const annotation = fc.oneof(
  fc.constant('note Here.'),
  condition.map((one) => `expect ${one}`),
);

/** Lines for below `by hand`. Many share their millisecond with each other, or with lines of the script. */
export const byHandLines: fc.Arbitrary<string[]> = fc
  .array(fc.tuple(fc.oneof(fc.constantFrom(0, 300), fc.nat(3000)), fc.nat(2), fc.oneof(command, annotation)), {
    maxLength: 6,
  })
  .map((lines) =>
    lines.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]).map(([tick, after, text]) => `@${tick}.${after} ${text}`),
  );
