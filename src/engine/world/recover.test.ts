// Recovery by force: the survivors go on, and the checks name exactly the writes that are lost.

import { describe, expect, it } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import type { Event } from '../../model/event.ts';
import { parse } from '../../scenario/parse.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { worldCaption } from '../../wording/captions/caption.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { commandRefusalLine, scriptProblemLine } from '../../wording/problemLine.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { runTrial } from '../trials/trial.ts';

function run(text: string) {
  const parsed = parse(`raft 1\n${text}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const events: Event[] = [];
  const trial = runTrial(parsed.scenario, { until: null, onEvents: (some) => events.push(...some) });
  const problems = [
    ...events.flatMap((one) => (one.type === 'CommandIgnored' ? `ignored: ${commandRefusalLine(one.refusal)}` : [])),
    ...trial.failures.map(({ problem }) => scriptProblemLine(problem)),
    ...trial.violations.map((one) => `${one.invariant} ${violationText(one)}`),
  ];
  return { problems, events, world: trial.world };
}

const START = 'timeout n1; await leader n1; call c1 put x 1; await answered; await value x=1 on n1, n2, n3\n';
const GOES_ON = 'await leader; call c1 get x; await answered; expect answer c1 = 1; call c1 put y 1; await answered\n';

describe.each(['paper', 'etcd', 'labs'])('in the profile %s, a recovery', (profile) => {
  const three = `profile ${profile}  nodes 3  spares 2\n`;

  it.each([
    ['from one server', '', 'crash n1, n2; recover n3', 'n3'],
    ['from the leader', '', 'crash n2, n3; recover n1', 'n1'],
    ['from a snapshot', 'snapshot-every 1', 'crash n1, n2; recover n3', 'n3'],
    ['with slow disks', 'disk 5..20  lease-reads on', 'crash n1, n2; recover up', 'n3, n4, n5'],
    ['from a paused server', '', 'pause n3; wait 200; crash n1, n2; recover n3', 'n3'],
    ['from a crashed server', '', 'wait 300; crash servers; recover n3', 'n3'],
    ['in joint consensus', '', 'crash n2, n3; replace n2, n3 by n4, n5; wait 200; recover n1, n4', 'n1, n4'],
    ['from a learner', '', 'add n4 as learner; await n4.role = learner; wait 300; crash n1 n2 n3; recover n4', 'n4'],
    ['from a witness', '', 'add n4 as witness; await n4.role = witness; wait 300; crash n1 n2 n3; recover n4', 'n4'],
    ['after later terms', '', 'pause n3; timeout n2; wait 300; restart n2; crash n1, n2; recover n3', 'n3'],
    ['twice', '', 'crash n1; recover n2, n3; await leader; crash n2; recover n3', 'n3'],
  ])('%s loses nothing and raises no alarm', (_name, setup, script, voters) => {
    const text = `${three}${setup}\n${START}${script}\n${GOES_ON}
      expect voters = ${voters}; expect learners = none; expect witnesses = none; expect linearizable`;
    expect(run(text).problems).toEqual([]);
  });

  it.each(['', 'snapshot-every 2'])('lets new and wiped servers join (%s)', (setup) => {
    const text = `${three}${setup}\n${START}crash n1, n2; recover n3\n${GOES_ON}
      add n4; await voters = n3, n4; wipe n1, n2; restart n1; add n1; await voters = n1, n3, n4
      await value y=1 on n1, n4; crash n3\n${GOES_ON}expect linearizable`;
    expect(run(text).problems).toEqual([]);
  });

  it('names the lost write once, and judges by the new log from then on', () => {
    const { problems } = run(`${three}${START}pause n3; call c1 put x 2; await answered; call c1 get x; await answered
      crash n1, n2; recover n3\n${GOES_ON}add n4; await value y=1 on n4; expect not linearizable`);
    expect(problems).toEqual([
      expect.stringMatching(/^I12 .* from n3 lost the committed write in entry \d, put x 2 \(term 1\)\. n3 had/),
      expect.stringMatching(/^I30 .* put x 2 \(term 1\)\. c1 had been told that it was done\.$/),
    ]);
  });

  it('takes the best log among the survivors', () => {
    const text = `profile ${profile}\n${START}crash n2; call c1 put z 1; await value z=1 on n3
      crash n1, n4, n5; recover n2, n3\n${GOES_ON}await value z=1 on n2, n3`;
    expect(run(text).problems).toEqual([]);
  });

  it('is found out if the old majority comes back', () => {
    const { problems } = run(`${three}${START}crash n1, n2; recover n3\n${GOES_ON}restart n1, n2; wait 8000; end`);
    expect(problems[0]).toMatch(/The cluster had been recovered by force/);
  });

  it('from a server that an earlier one had left out loses what came since', () => {
    const { problems } =
      run(`${three}snapshot-every 1\n${START}crash n3; call c1 put z 1; await answered; await value z=1 on n2
      crash n1, n2; recover n3\n${GOES_ON}crash n3; recover n2; await leader; call c1 get z; await answered
      expect answer c1 = 1`);
    expect(problems.map((text) => text.match(/^I\d+|put \w 1/g)?.join(' '))).toEqual([
      'I12 put z 1',
      'I30 put z 1',
      'I12 put y 1',
      'I30 put y 1',
    ]);
  });
});

describe('an entry that the survivor doesn’t know to be committed', () => {
  const text = `nodes 3  latency 10\n${START}call c1 put x 2; await n3.lastIndex = 3; cut n1 > n3; await answered
    crash n1, n2; recover n3; await leader; call c1 get x; await answered\n`;
  const recoveryTexts = (events: readonly Event[]) =>
    events.flatMap((one) => (one.type === 'ClusterRecovered' ? toPlainText(describeEvent(one)) : []));

  it('is kept, as by hashicorp/raft', () => {
    const { problems, events } = run(`${text}expect answer c1 = 2`);
    expect(problems).toEqual([]);
    expect(recoveryTexts(events)).toEqual([expect.stringContaining('That commits 1 entry')]);
  });

  it('is dropped by etcd', () => {
    const { problems, events } = run(`profile etcd  ${text}expect answer c1 = 1`);
    expect(problems).toEqual([expect.stringMatching(/put x 2.*etcd drops the rest/), expect.stringMatching(/^I30/)]);
    expect(recoveryTexts(events)).toEqual([expect.stringContaining('is dropped')]);
  });
});

it('after random faults, there is an alarm exactly if an acknowledged write is gone', LONG, () => {
  const outcomes = new Set<boolean>();
  for (let seed = 1; seed <= 24; seed++) {
    const { problems } = run(`profile ${seed % 2 ? 'paper' : 'etcd'}  seed ${seed}  nodes 4  spares 2  disk 0..5
      election 150..300  heartbeat 50  snapshot-every ${(seed % 3) * 4}  snapshot-keep ${seed % 5}
      ${START}workload keys 1 gap 1..20 get 0 put 0 append 1 until 1900
      nemesis crash, restart, partition, heal, members every 50..200 until 1800
      @1700 let kept = any 2 servers with entry 2
      nemesis off; restart down; crash servers; heal; recover $kept
      await leader; wait 500; await answered; wait 200; expect appends once`);
    const isReported = problems.some((text) => text.startsWith('I30 The recovery'));
    const others = problems.filter((text) => !/^(ignored|I(12|30) The recovery)/.test(text));
    // An append that is committed and lost while its answer is on the way is reported as I12 only.
    const isLost = problems.some((text) => text.startsWith('I12 The recovery'));
    if (isReported) expect([seed, others]).toEqual([seed, [expect.stringContaining('appends once')]]);
    else if (!isLost) expect([seed, others]).toEqual([seed, []]);
    outcomes.add(isReported);
  }
  expect(outcomes.size).toBe(2);
});

describe('“recover”', () => {
  it('is in the caption until the new cluster has committed something', () => {
    const captionAfter = (lines: string) => {
      const { world } = run(`nodes 3\n${START}crash n1, n2; recover n3; ${lines}`);
      return worldCaption(world, world.now).detail;
    };
    expect(captionAfter('end')).toContain('recovered by force, with n3 as its only member');
    expect(captionAfter('await leader; end')).not.toContain('force');
  });

  it('refuses an empty disk and a client', () => {
    expect(run(`nodes 3  spares 1\n${START}recover n4; recover c1`).problems).toEqual([
      'ignored: n4 has an empty log, so there’s nothing to recover from',
      'ignored: c1 is not a server',
    ]);
  });

  it('and the call of a sharded store lead to each other', () => {
    expect(() => run('shards 4\nrecover n1')).toThrow(/recover-with-shards/);
    expect(() => run('call c1 recover')).toThrow(/recover-without-shards/);
  });
});
