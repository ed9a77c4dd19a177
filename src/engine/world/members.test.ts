// What a scenario can say about learners, witnesses and a server's own view, and what it's told when a command can't be done.

import { describe, expect, it } from 'vitest';
import { findPresetOrLesson } from '../../content/presets/presets.ts';
import { completionsAfter, parse } from '../../scenario/parse.ts';
import { violationText } from '../../wording/breaches/violation.ts';
import { commandRefusalLine, scriptProblemLine } from '../../wording/problemLine.ts';
import { runTrial } from '../trials/trial.ts';

function run(text: string) {
  const parsed = parse(text.startsWith('raft 1') ? text : `raft 1\n${text}`);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors));
  const ignored: string[] = [];
  const { ok, failures, violations } = runTrial(parsed.scenario, {
    until: null,
    onEvents: (events) =>
      ignored.push(...events.flatMap((one) => (one.type === 'CommandIgnored' ? commandRefusalLine(one.refusal) : []))),
  });
  return {
    ok,
    ignored,
    failed: failures.map(({ problem }) => scriptProblemLine(problem)),
    broken: violations.map(violationText),
  };
}

const LED = 'nodes 3  spares 2\ntimeout n1\nawait applied 1 on 3\n';

describe('learners and witnesses', () => {
  it.each(['paper', 'etcd'])('can be awaited, selected and counted in the profile %s', (profile) => {
    const { failed, ignored } = run(`profile ${profile}  ${LED}
      expect learners = none; expect witnesses = none; expect n4.role != voter
      add n4 as witness; await witnesses = n4; await n4.role = witness
      expect n4.role = voter; expect n4.role = follower; expect voters = n1, n2, n3, n4
      add n5 as learner; await learners = n5; await n5.role = learner
      expect count of voters = 4; expect any learner.role != voter
      demote any witness; await learners = n4, n5; expect witnesses = none
      await n2.learners = learners; expect n2.members = servers; expect n2.voters = n1 n2 n3
      crash learners; expect count of down = 2; expect n5.role != learner`);
    expect({ failed, ignored }).toEqual({ failed: [], ignored: [] });
  });

  it('say what is true instead', () => {
    const { failed } = run(`${LED}expect learners = n3; expect n3.role = learner; expect n3.voters = n1`);
    expect(failed).toEqual([
      expect.stringContaining('there are no learners'),
      expect.stringContaining('n3 is a voter, as far as it knows'),
      expect.stringContaining('n3.voters is n1, n2, n3'),
    ]);
  });

  it('are offered by the editor', () => {
    expect(completionsAfter('raft 1\nawait ')).toEqual(expect.arrayContaining(['learners', 'witnesses', 'not']));
    expect(completionsAfter('raft 1\nawait n3.')).toEqual(expect.arrayContaining(['role', 'voters', 'leader']));
    expect(completionsAfter('raft 1\nawait n3.role = ')).toContain('learner');
    expect(completionsAfter('raft 1\nawait not ')).toEqual(expect.arrayContaining(['linearizable', 'learners']));
  });

  it('are still good as names, keys and values', () => {
    const text = `${LED}let learners = n2; crash $learners; start n1 voters; call c1 put not witnesses
      await answered; await value not=witnesses on n1; expect n2.role = down`;
    expect(run(text).ok).toBe(true);
  });
});

describe('a server’s own view', () => {
  it('stays behind while it’s cut off', () => {
    const text = `prevote on  ${LED}expect n3.leader = leader; expect n1.leader = n1; expect n4.leader = none
      pause n3; demote n3; await learners = n3
      expect n3.learners = none; expect n3.role = voter; expect n1.voters != n1, n2, n3
      resume n3; await n3.role = learner`;
    expect(run(text).failed).toEqual([]);
  });

  it('doesn’t know “the leader” while there is none', () => {
    expect(run('expect n3.leader = leader').failed).toHaveLength(1);
  });

  it('isn’t an amount', () => {
    expect(() => run('expect n3.voters > 2')).toThrow(/servers-ordered/);
    expect(() => run('let v = n3.voters')).toThrow(/servers-in-sum/);
  });
});

describe('“not linearizable”', () => {
  const stale = `bug local-read  clerks 2  ${LED}call c1 put x 1; await answered; partition n1, c2 | n2, n3, c1
    await leader n2, n3; call c1 put x 2; await answered; call c2 get x via n1; await not linearizable\n`;

  it('allows the rules that are broken on the way, unless the scenario names others', () => {
    expect(run(stale)).toMatchObject({ ok: true, broken: [expect.any(String)] });
    expect(run(`${stale}expect violation I31`).ok).toBe(true);
    expect(run(`${stale}if no leader { expect violation I5 }`)).toMatchObject({ ok: false, failed: [] });
  });

  it('fails where all answers fit', () => {
    expect(run(`${LED}call c1 put x 1; await answered; expect not linearizable`).ok).toBe(false);
  });
});

describe('a refusal names what helps', () => {
  it.each([
    ['crash n4', /n4 has crashed: restart it first$/],
    ['pause n4', /n4 is paused: resume it first$/],
    ['disconnect n4', /n4 is cut off from n1/],
  ])('to promote a learner after “%s”', (fault, reason) => {
    const text = `${LED}${fault}; add n4 as learner; await learners = n4; promote n4`;
    expect(run(text).ignored).toEqual([expect.stringMatching(reason)]);
  });

  it('to demote a server without a vote', () => {
    expect(run(`${LED}demote n4`).ignored).toEqual(['n4 has no vote']);
  });

  it('to let a leader time out', () => {
    expect(run(`check-quorum on  ${LED}timeout leader`).ignored).toEqual([expect.stringMatching(/timer only checks/)]);
  });
});

it('a stale read under a lease blames a slow clock only if there is one', () => {
  expect(run(findPresetOrLesson('slow-lease')?.text ?? '').broken).toEqual([
    expect.stringMatching(/lease, but its clock ran at/),
  ]);
  const { broken } = run(findPresetOrLesson('lease-handed-over')?.text ?? '');
  expect(broken).toEqual([expect.not.stringContaining('clock')]);
});
