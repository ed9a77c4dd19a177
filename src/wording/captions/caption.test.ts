import { describe, expect, it } from 'vitest';
import {
  callNow,
  idSelectors,
  performNow,
  runToTick,
  runUntil,
  type SampleRun,
  startSampleRun,
} from '../../engine/world/sample.fixture.ts';
import type { NodeId } from '../../model/base/ids.ts';
import { actingLeaders } from '../../model/raft/group.ts';
import { MAIN_GROUP } from '../../model/scenario/setup.ts';
import { serversOf, type World } from '../../model/world.ts';
import { indexCatalogues } from '../../translations/catalogue.ts';
import { withTranslation } from '../../translations/translate.ts';
import { worldCaption } from './caption.ts';
import { scriptCaption } from './scriptCaption.ts';

/** Title and detail of a run as it stands. */
function seen({ world }: SampleRun, at = world.now): string {
  const { title, detail } = worldCaption(world, at);
  return `${title} ${detail}`;
}

function leads(id: NodeId): (world: World) => boolean {
  return (world) => serversOf(world).some((s) => s.id === id && s.raft.role.kind === 'leader');
}

const PUT = { type: 'put', key: 'x', value: '1', expected: null } as const;

/** A cluster of five in which n1 has been elected in term 1 and its no-op is committed everywhere. */
function led(): SampleRun {
  const run = startSampleRun({ latency: [10, 10], election: [1000, 2000] });
  performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
  runToTick(run, 140);
  return run;
}

describe('the caption says', () => {
  it('that everybody waits, and for how long', () => {
    const run = startSampleRun({ servers: 3, election: [150, 150] });
    expect(seen(run)).toBe(
      'No leader: every server is waiting for its election timeout. n1 is closest to its timeout: 150 ms left. Nothing committed.',
    );
    expect(worldCaption(run.world, 42.5).detail).toContain('108 ms left');
  });

  it('who asks for votes, and how many it has', () => {
    const run = startSampleRun({ latency: [10, 10] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n2') });
    expect(seen(run)).toBe(
      'Election: n2 asks for votes in term 1. It has 1 of the 3 votes it needs. Nothing committed.',
    );
    performNow(run, { type: 'timeout', nodes: idSelectors('n4') });
    expect(seen(run)).toContain('Election: n2 and n4 ask for votes in term 1. Each has 1 of the 3 votes it needs.');
  });

  it('that a vote is split, and doesn’t blame the crashed servers for it', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n1', 'n2') });
    performNow(run, { type: 'timeout', nodes: idSelectors('n3', 'n4') });
    expect(worldCaption(run.world, run.world.now).title).toBe('The vote in term 2 is split between n3 and n4.');
  });

  it('that a cut link keeps a candidate from winning, not only the crashed servers', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n1', 'n2') });
    performNow(run, { type: 'cut', from: idSelectors('n3'), to: idSelectors('n4'), both: true });
    performNow(run, { type: 'timeout', nodes: idSelectors('n3') });
    expect(seen(run)).toMatch(/^n3 can’t win the election in term 2 for now\..* Its link with n4 is cut\./);
  });

  it('nothing of a paused server, if the candidate’s log is too old anyway', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n2') });
    performNow(run, { type: 'call', clerk: { kind: 'id', id: 'c1' }, call: PUT, via: { kind: 'id', id: 'n1' } });
    runToTick(run, 300);
    performNow(run, { type: 'pause', nodes: idSelectors('n1') });
    performNow(run, { type: 'restart', nodes: idSelectors('n2') });
    performNow(run, {
      type: 'link',
      from: idSelectors('n2'),
      to: idSelectors('n5'),
      both: true,
      loss: null,
      duplicate: null,
      latency: [500, 500],
    });
    performNow(run, { type: 'timeout', nodes: idSelectors('n2') });
    runToTick(run, 330);
    expect(worldCaption(run.world, run.world.now).title).toBe('n2 can’t win the election in term 2.');
  });

  it('why the other side of a partition gets no leader either', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n1', 'n2'), idSelectors('n3', 'n4', 'n5')] });
    expect(seen(run)).not.toContain('either');
    performNow(run, { type: 'crash', nodes: idSelectors('n4') });
    expect(seen(run)).toContain('n3 and n5 can’t exchange messages with a majority either.');
  });

  it('nothing against a side that has a majority of its own configuration', () => {
    const run = startSampleRun({ servers: 3, spares: 1, seed: 1 });
    runToTick(run, 1000);
    performNow(run, { type: 'partition', sides: [idSelectors('n2', 'n4'), idSelectors('n1', 'n3')] });
    performNow(run, { type: 'add', nodes: idSelectors('n4'), as: 'voter' });
    expect(seen(run)).toContain('can only reach n4');
    expect(seen(run)).not.toContain('either');
  });

  it('why a request is in the log several times', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n3', 'n4', 'n5') });
    performNow(run, { type: 'call', clerk: { kind: 'id', id: 'c1' }, call: PUT, via: { kind: 'id', id: 'n1' } });
    runToTick(run, 200);
    expect(seen(run)).not.toContain('again');
    runUntil(run, (world) => serversOf(world)[0]?.raft.log.entries.size === 3);
    expect(seen(run)).toContain('c1 has sent its request again, so n1 has it in its log 2 times.');
  });

  it('who counts for a majority, while the leader is being removed', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n2', 'n3') });
    performNow(run, { type: 'remove', nodes: idSelectors('n1') });
    expect(seen(run)).toContain(
      'No majority: only 2 of 4 voters are running. It takes 3 servers to elect a leader or commit an entry. n1 is being removed, so it doesn’t count.',
    );
  });

  it('who leads, who follows, and what is committed', () => {
    const run = led();
    expect(seen(run)).toBe('n1 leads term 1. All 4 other servers follow it. 1 entry committed.');
    performNow(run, { type: 'crash', nodes: idSelectors('n5') });
    performNow(run, { type: 'pause', nodes: idSelectors('n4') });
    expect(seen(run)).toContain('n2 and n3 follow it. n5 has crashed. n4 is paused.');
  });

  it('of two others that both of them follow', () => {
    const run = startSampleRun({ servers: 3, latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 140);
    expect(seen(run)).toContain('n1 leads term 1. Both other servers follow it.');
  });

  it('how far the next entry has come', () => {
    const run = led();
    callNow(run, 'c1', 'put', 'x', '1');
    runUntil(run, ({ nodes }) => serversOf({ nodes }).some((s) => s.raft.log.entries.size === 2));
    expect(seen(run)).toContain(
      'Entry 2 (put x 1) is confirmed by 1 of 5 servers and needs 3 of them. 1 entry committed.',
    );
  });

  it('that a leader is cut off', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n1', 'n2'), [{ kind: 'rest' }]] });
    expect(seen(run)).toContain(
      'n1 leads term 1, but can only reach n2. It can’t commit new entries until 3 of 5 servers can store them.',
    );
  });

  it('that only answers to a leader are cut off', () => {
    const run = led();
    performNow(run, { type: 'cut', from: idSelectors('n3', 'n4', 'n5'), to: idSelectors('n1'), both: false });
    expect(seen(run)).toContain(
      'n1 leads term 1, but only n2 can answer it. Messages from n3, n4 and n5 don’t get through to it. It can’t commit new entries until 3 of 5 servers can confirm them.',
    );
  });

  it('who can still be elected when only a crashed leader has heard of a change of the members', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n1'), [{ kind: 'rest' }]] });
    performNow(run, { type: 'remove', nodes: idSelectors('n2') });
    performNow(run, { type: 'crash', nodes: idSelectors('n1', 'n3') });
    expect(seen(run)).toContain('No leader: every running server is waiting for its election timeout.');
  });

  it('that a server has been asked to take over', () => {
    const run = led();
    performNow(run, { type: 'transfer', to: { kind: 'id', id: 'n2' } });
    performNow(run, { type: 'crash', nodes: idSelectors('n1') });
    expect(seen(run)).toContain('No leader: n1 has asked n2 to take over.');
  });

  it('that others are candidates while the leader is paused', () => {
    const run = led();
    performNow(run, { type: 'pause', nodes: idSelectors('n1') });
    performNow(run, { type: 'cut', from: idSelectors('n4', 'n5'), to: idSelectors('n2'), both: true });
    performNow(run, { type: 'timeout', nodes: idSelectors('n2') });
    runToTick(run, run.world.now + 40);
    expect(seen(run)).toContain('n2 can’t win the election in term 2 while n1 is paused.');
  });

  it('that a leader is out of date, and why it can do nothing', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n1', 'n2'), [{ kind: 'rest' }]] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n4') });
    expect(seen(run)).toContain('Election: n4 asks for votes in term 2. It has 1 of the 3 votes it needs.');
    expect(seen(run)).toContain('n1 still leads term 1.');
    runUntil(run, leads('n4'));
    expect(seen(run)).toContain(
      'n1 still thinks it’s the leader (term 1). The new leader is n4, in term 2. n1 can’t commit new entries, because a majority (n3, n4 and n5) has moved on to a later term.',
    );
  });

  it('that a leader is out of date once half of an even cluster is in a later term', () => {
    const run = startSampleRun({ servers: 4, latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 140);
    performNow(run, { type: 'partition', sides: [idSelectors('n1', 'n2'), [{ kind: 'rest' }]] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n4') });
    expect(actingLeaders(run.world, MAIN_GROUP)).toHaveLength(1);
    runToTick(run, 200);
    expect(seen(run)).not.toContain('n1 still leads');
    expect(actingLeaders(run.world, MAIN_GROUP)).toEqual([]);
  });

  it('that a candidate can’t win, unless the others have a leader', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n5'), [{ kind: 'rest' }]] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n5') });
    expect(seen(run)).toContain('n1 leads term 1. n2, n3 and n4 follow it. n5 is cut off.');
    performNow(run, { type: 'crash', nodes: idSelectors('n1') });
    expect(seen(run)).toContain(
      'n5 can’t win the election in term 2. It has 1 of the 3 votes it needs. No other voter can answer it. n5 is closest',
    );
  });

  it('that a candidate has lost, who refused it, and whose timer is the shortest', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n4', 'n5'), [{ kind: 'rest' }]] });
    callNow(run, 'c1', 'put', 'x', '1');
    runToTick(run, 300);
    performNow(run, { type: 'crash', nodes: idSelectors('n1') });
    performNow(run, { type: 'heal' });
    performNow(run, { type: 'timeout', nodes: idSelectors('n5') });
    expect(seen(run)).toContain('Election: n5 asks for votes in term 2. It has 1 of the 3 votes it needs.');
    runToTick(run, 340);
    expect(seen(run)).toMatch(
      /^n5 can’t win the election in term 2\. It has 2 of the 3 votes it needs\. n2 and n3 refused\. It can’t get an answer from n1\. n\d is closest to its timeout: \d+ ms left\./,
    );
  });

  it('that a vote is split', () => {
    const run = startSampleRun({ servers: 4, latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'cut', from: idSelectors('n1'), to: idSelectors('n4'), both: true });
    performNow(run, { type: 'cut', from: idSelectors('n2'), to: idSelectors('n3'), both: true });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1', 'n2') });
    runToTick(run, 40);
    expect(seen(run)).toContain('The vote in term 1 is split between n1 and n2. Each has 2 of the 3 votes it needs. n');
  });

  it('who doesn’t know the new leader yet, and which of its links are cut', () => {
    const run = startSampleRun({ latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runUntil(run, leads('n1'));
    expect(seen(run)).toContain('n1 leads term 1. n2, n3, n4 and n5 don’t know yet that n1 leads. Entry 1');
    runToTick(run, 140);
    performNow(run, { type: 'cut', from: idSelectors('n1'), to: idSelectors('n4'), both: true });
    expect(seen(run)).toContain('n2, n3 and n5 follow it. n4 can’t exchange messages with it.');
  });

  it('which entry is committed next: a new leader commits earlier ones only together with one of its own term', () => {
    const inTerm2 = (noop: boolean) => {
      const run = startSampleRun({ latency: [10, 10], election: [1000, 2000], noop });
      performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
      runUntil(run, leads('n1'));
      performNow(run, { type: 'start', nodes: idSelectors('n1'), value: 'a' });
      runToTick(run, run.world.now + 10);
      performNow(run, { type: 'crash', nodes: idSelectors('n1') });
      performNow(run, { type: 'timeout', nodes: idSelectors('n2') });
      runUntil(run, leads('n2'));
      return run;
    };
    expect(seen(inTerm2(true))).toMatch(
      /Entry 1 \(no-op\) is from term 1, so it can only be committed together with entry \d \(no-op\), which is confirmed by 1 of 5 servers and needs 3 of them\./,
    );
    const without = inTerm2(false);
    runToTick(without, without.world.now + 60);
    expect(seen(without)).toContain(
      'Entry 1 (a) is confirmed by 4 of 5 servers. It’s from term 1, so n2 can only commit it together with an entry from term 2.',
    );
  });

  it('that somebody who was away when a candidate asked won’t answer any more', () => {
    const run = startSampleRun({ latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'crash', nodes: idSelectors('n3', 'n4', 'n5') });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 40);
    expect(seen(run)).toContain('No majority: only 2 of 5 servers are running.');
    performNow(run, { type: 'restart', nodes: idSelectors('n3', 'n4', 'n5') });
    expect(seen(run)).toContain('n1 got no answer from n3, n4 and n5, and won’t ask again until it times out.');
    performNow(run, { type: 'crash', nodes: idSelectors('n5') });
    expect(seen(run)).toContain('n1 got no answer from n3, n4 and n5, and won’t ask again');
  });

  it('what two lists of voters have, while the members change', () => {
    const run = startSampleRun({ servers: 3, spares: 2, latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 140);
    performNow(run, { type: 'cut', from: idSelectors('n2'), to: idSelectors('n1'), both: false });
    performNow(run, { type: 'cut', from: idSelectors('n3'), to: idSelectors('n1'), both: false });
    performNow(run, { type: 'replace', nodes: idSelectors('n2', 'n3'), by: idSelectors('n4', 'n5') });
    runToTick(run, 400);
    performNow(run, { type: 'heal' });
    expect(seen(run)).toContain(
      'For now, every decision needs two majorities: 2 of n1, n2 and n3, and 2 of n1, n4 and n5.',
    );
    expect(seen(run)).toContain('is confirmed by 3 of 3 new voters and 1 of 3 old ones and needs a majority of both.');
    performNow(run, { type: 'crash', nodes: idSelectors('n2', 'n3') });
    expect(seen(run)).toContain(
      'No majority of the old members: only 1 of 3 voters is running. The members are changing. For now, it takes 2 of',
    );
    performNow(run, { type: 'restart', nodes: idSelectors('n2', 'n3') });
    performNow(run, { type: 'crash', nodes: idSelectors('n1') });
    performNow(run, { type: 'timeout', nodes: idSelectors('n4') });
    expect(seen(run)).toContain('It has 1 of the 2 votes it needs from the new voters, and 0 of 2 from the old ones.');
  });

  it('who has been removed and doesn’t know it', () => {
    const run = startSampleRun({ servers: 3, latency: [10, 10], election: [1000, 2000] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n1') });
    runToTick(run, 140);
    performNow(run, { type: 'remove', nodes: idSelectors('n3') });
    runToTick(run, 400);
    expect(seen(run)).toContain('n2 follows it. n3 has been removed, but doesn’t know it yet.');
    performNow(run, { type: 'crash', nodes: idSelectors('n1') });
    performNow(run, { type: 'restart', nodes: idSelectors('n1') });
    performNow(run, { type: 'timeout', nodes: idSelectors('n3') });
    expect(seen(run)).toContain(
      'No leader: every member is waiting for its election timeout. n3 has been removed, but doesn’t know it yet. So n3 still asks for votes.',
    );
  });

  it('that the leader is paused', () => {
    const run = led();
    performNow(run, { type: 'pause', nodes: idSelectors('n1') });
    expect(seen(run)).toContain('n1 leads term 1, but it’s paused.');
  });

  it('that the majority is gone', () => {
    const run = led();
    performNow(run, { type: 'crash', nodes: idSelectors('n1', 'n2', 'n3') });
    expect(seen(run)).toContain('No majority: only 2 of 5 servers are running. It takes 3 servers to elect');
    const alone = startSampleRun({ servers: 1 });
    performNow(alone, { type: 'crash', nodes: idSelectors('n1') });
    expect(seen(alone)).toContain('The only server has crashed.');
  });

  it('that a leader leads until its own removal is committed', () => {
    const run = led();
    performNow(run, { type: 'remove', nodes: idSelectors('n1') });
    expect(seen(run)).toContain('n1 leads term 1 until its removal is committed. All 4 other servers follow it.');
    runToTick(run, run.world.now + 100);
    expect(seen(run)).toContain('No leader: every member is waiting for its election timeout.');
  });

  it('that an old leader doesn’t lead, even if there’s no new one', () => {
    const run = led();
    performNow(run, { type: 'partition', sides: [idSelectors('n1'), [{ kind: 'rest' }]] });
    performNow(run, { type: 'timeout', nodes: idSelectors('n2') });
    runUntil(run, leads('n2'));
    runToTick(run, run.world.now + 30);
    performNow(run, { type: 'crash', nodes: idSelectors('n2') });
    expect(seen(run)).toMatch(
      /^n1 still thinks it’s the leader \(term 1\)\. n1 can’t commit new entries, because a majority \(n2, n3, n4 and n5\) has moved on to a later term\. n\d is closest to its timeout/,
    );
  });

  it('above all that a guarantee is broken, the most serious one, and where', () => {
    const run = led();
    const violation = {
      invariant: 'I4',
      key: '',
      breach: { code: 'wrong-state', node: 'n2', lastApplied: 1 } as const,
      nodes: ['n2', 'n3'],
      index: 1,
      step: 9,
      at: 77,
    };
    const ghost = {
      ...run.world.ghost,
      violations: [violation, { ...violation, key: 'again' }, { ...violation, invariant: 'I7' }],
    };
    expect(seen({ ...run, world: { ...run.world, ghost } })).toBe(
      'Broken guarantee: Commit Agreement. n2’s state wasn’t what the committed entries up to 1 produce. It happened at 0.077 s on n2 and n3. “Log Matching” is broken, too.',
    );
    const news = {
      ...violation,
      invariant: 'I22',
      breach: { code: 'never-elected', node: 'n2', term: 1 } as const,
      step: run.world.step,
    };
    const later = { ...ghost, violations: [...ghost.violations, news] };
    expect(seen({ ...run, world: { ...run.world, ghost: later } })).toBe(
      'Broken guarantee: Commit Agreement. That was at 0.077 s. Now “Persist Before Reply” is broken, too. n2 led term 1 without having been elected in it.',
    );
    // The script has told something newer since.
    const director = { ...run.world.director, captionStep: 10 };
    expect(seen({ ...run, world: { ...run.world, ghost, director } })).toMatch(/^n1 leads term 1\./);
  });
});

describe('a caption in Chinese', () => {
  const texts = {
    '{id} is closest to its timeout: {ms} ms left.': '{id} 离超时最近：还剩 {ms} ms。',
    'Nothing committed.': '还没有提交任何条目。',
  };
  const chinese = {
    language: 'zh-Hans',
    texts: indexCatalogues([{ texts }]),
    scenarios: indexCatalogues([{ notes: { 'Three servers.': '三个节点。' } }]),
  } as const;
  const { world } = startSampleRun({ servers: 3, election: [150, 150] });

  it('has no space between its sentences', () => {
    expect(withTranslation(chinese, () => worldCaption(world, 0).detail)).toBe(
      'n1 离超时最近：还剩 150 ms。还没有提交任何条目。',
    );
  });

  it('is no longer the scenario’s note after a line has failed', () => {
    const failure = { place: '0.0', line: 2, problem: { code: 'let' }, step: -1, at: 0 } as const;
    const director = { ...world.director, caption: 'Three servers.', failures: [failure] };
    expect(scriptCaption({ ...world, director })).toBeNull();
  });

  it('is the translation of the scenario’s note', () => {
    const noted = { ...world, director: { ...world.director, caption: 'Three servers.' } };
    expect(withTranslation(chinese, () => scriptCaption(noted))).toBe('三个节点。');
  });
});
