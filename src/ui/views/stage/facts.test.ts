import { describe, expect, it } from 'vitest';
import { PRESETS } from '../../../content/presets/presets.ts';
import { listOf } from '../../../model/base/list.ts';
import type { Operation } from '../../../model/kv/operation.ts';
import type { PendingOp, Reconfiguration } from '../../../model/world.ts';
import { splitSentences } from '../../../translations/spacing.ts';
import { fitCallText } from '../../../wording/text/fitOp.ts';
import { serverShapeOf } from '../../figures/ServerFigure.tsx';
import { clerk, envelope, logOf, put, server } from '../../tests/sampleWorld.fixture.ts';
import { clerkCardContent, clerkCardTextLayout, lastOperations, STATUS_FONT_SIZE } from './clients/ClerkCard.tsx';
import { joinToFit } from './layout/joinToFit.ts';
import { CLERK_CARD_SIZE, SMALL_CLERK_CARD_SIZE } from './layout/layoutCards.ts';
import { oldLeaders, replacedRules, roleLabel, serverAriaLabel, serverRemarkText } from './servers/serverTexts.ts';
import { splitCaption } from './useHeadline.ts';

const leading = { role: { kind: 'leader', peers: [] } } as const;

describe('a server in words', () => {
  it('is named with role, term, log and commit', () => {
    const n4 = server('n4', { ...leading, currentTerm: 3, log: logOf(1, 1, 2, 3, 3, 3), commitIndex: 6 });
    expect(serverAriaLabel(n4, { hasLogEnd: true, hasCommitIndex: true })).toBe(
      'n4, leader of term 3, log to index 6, commit 6',
    );
    expect(roleLabel(n4, false)).toBe('leader');
  });

  it('is an old leader as soon as a majority is in a later term, led or not', () => {
    const old = server('n1', { ...leading, currentTerm: 2 });
    const [n2, n3] = [server('n2', { currentTerm: 3 }), server('n3', { currentTerm: 3 })];
    expect([...oldLeaders({ nodes: [old, n2, n3] })]).toEqual(['n1']);
    expect([...oldLeaders({ nodes: [old, n2, server('n3', { currentTerm: 2 })] })]).toEqual([]);
    expect([...oldLeaders({ nodes: [{ ...old, health: 'down' }, n2, n3] })]).toEqual([]);
    expect(roleLabel(old, true)).toBe('old leader');
  });

  it('that was removed is not a member, even while it asks for votes', () => {
    const removed = server('n2', { role: { kind: 'candidate', votes: { n2: true }, needed: 3 }, currentTerm: 5 });
    expect([roleLabel(removed, false), roleLabel(removed, false, 'none')]).toEqual(['candidate', 'not a member']);
    expect(roleLabel(server('n1', leading), false, 'none')).toBe('leader');
  });

  it('that has crashed keeps only its term', () => {
    const down = server('n2', { ...leading, currentTerm: 2 }, { health: 'down' });
    expect([serverShapeOf(down), roleLabel(down, false)]).toEqual(['crashed', 'crashed']);
    expect(serverAriaLabel(down, {})).toMatch(/^n2, crashed, term 2 on disk/);
  });

  it('tells what is out of the ordinary', () => {
    expect(serverRemarkText(server('n1'))).toBeNull();
    const held = [envelope('n2', 'n1', 5, { type: 'InstallSnapshotReply', term: 1, matchIndex: 0, refusals: 0 })];
    expect(serverRemarkText(server('n1', {}, { rate: 500, inbox: held }))).toBe('1 waiting · clock 0.5×');
  });

  it('with a replaced rule is named, unless all have it', () => {
    const servers = [server('n1', {}, { bugs: ['vote-twice', 'no-dedup'] }), server('n2', {}, { bugs: ['no-dedup'] })];
    expect(replacedRules(servers)).toEqual([
      { bug: 'vote-twice', where: 'n1' },
      { bug: 'no-dedup', where: null },
    ]);
  });
});

const EMPTY = { kind: 'kv', data: {}, sessions: {} } as const;

describe('a clerk’s card', () => {
  const operation = (requestId: number, ok: boolean): Operation => ({
    clerk: 'c1',
    op: put('x', `${requestId}`, requestId),
    calledAt: 0,
    calledStep: 0,
    returnedAt: ok ? 9 : null,
    returnedStep: ok ? 9 : null,
    result: ok ? { ok: true, value: null } : null,
    server: ok ? 'n2' : null,
  });
  const pending = {
    op: put('x', '2', 2),
    operation: 1,
    server: 'n4',
    group: 1,
    via: null,
    attempts: 3,
    askedHere: 3,
    sweeps: {},
    mayHaveRun: false,
    reconfiguration: null,
    backingOff: null,
  };

  it('says what it was called for, and at what part of it it is, when it changes the configuration itself', () => {
    const config = { num: 1, shards: [100, 100], groups: {} };
    const call = { type: 'leave' as const, gids: [100] };
    const reconfiguration = { call, config, next: { ...config, num: 2 }, isOwn: true, shard: 1, kv: EMPTY };
    const at = (stage: Reconfiguration['stage']) =>
      clerkCardContent(
        clerk('c1', { pending: { ...pending, attempts: 1, reconfiguration: { ...reconfiguration, stage } } }),
        undefined,
      );
    expect(at('freezes')).toMatchObject({ op: call, status: ['freezes 1', 'asks n4'] });
    expect(at('publishes').status).toEqual(['publishes 2', 'asks n4']);
    expect(at('reads').status).toEqual(['asks n4']);
  });

  it('says whom it asks, how often, and what waits behind', () => {
    const busy = clerk('c1', { pending, queue: [{ op: put('y', '1', 3), via: null }] });
    expect(clerkCardContent(busy, undefined)).toEqual({
      state: 'waiting',
      op: pending.op,
      status: ['asks n4', '1 waiting', 'attempt 3'],
    });
    const saysOf = (backingOff: PendingOp['backingOff']) =>
      clerkCardContent({ ...busy, pending: { ...pending, backingOff } }, undefined).status;
    expect(saysOf('not-leader')).toEqual(['refused, next n4', '1 waiting']);
    expect(saysOf('wrong-group')).toEqual(['refused by n4', '1 waiting']);
    expect(saysOf('no-owner')).toEqual(['no owner', '1 waiting']);
  });

  it('keeps showing the last answer', () => {
    expect(clerkCardContent(clerk('c1'), operation(1, true))).toEqual({
      state: 'answered',
      op: put('x', '1', 1),
      status: ['ok', 'n2'],
    });
    expect(clerkCardContent(clerk('c1'), operation(1, false)).status).toEqual(['no answer']);
    expect(clerkCardContent(clerk('c1'), undefined)).toMatchObject({ state: 'idle', op: null });
  });

  it('says how many requests wait, whole, also after many tries', () => {
    const { statusRoom } = clerkCardTextLayout(CLERK_CARD_SIZE, 'c1', false);
    const queue = Array.from({ length: 9 }, () => ({ op: put('y', '1', 3), via: null }));
    const { status } = clerkCardContent(clerk('c1', { pending: { ...pending, attempts: 12 }, queue }), undefined);
    expect(joinToFit(status, statusRoom, STATUS_FONT_SIZE)).toBe('asks n4 · 9 waiting');
  });

  it('has room for what a random load writes, and a small one for what differs', () => {
    const call = (size: { width: number; height: number }, isAnswered: boolean, value: string) =>
      fitCallText({ ...put('k0', value, 1), type: 'append' }, clerkCardTextLayout(size, 'c3', isAnswered).letters);
    expect(call(CLERK_CARD_SIZE, true, 'c3.1;')).toBe('append k0 c3.1;');
    expect(call(SMALL_CLERK_CARD_SIZE, false, 'c3.1;')).toBe('k0+=c3.1;');
    const shown = ['c3.1;', 'c3.2;', 'c3.12;'].map((value) => call(SMALL_CLERK_CARD_SIZE, true, value));
    expect(new Set(shown).size, shown.join(' ')).toBe(3);
  });

  it('finds the newest operation of each clerk', () => {
    const operations = listOf([operation(1, true), { ...operation(5, true), clerk: 'c2' }, operation(2, false)]);
    const lasts = lastOperations(operations, ['c1', 'c2', 'c3']);
    expect(lasts.c1?.op.requestId).toBe(2);
    expect(lasts.c2?.op.requestId).toBe(5);
    expect(lasts.c3).toBeUndefined();
  });
});

describe('a caption', () => {
  it('is left out sentence by sentence, and not within a number', () => {
    const text = 'n4 had it on disk. It happened at 0.211 s on n4. 2 more rules are broken.';
    expect(splitSentences(text)).toEqual([
      'n4 had it on disk. ',
      'It happened at 0.211 s on n4. ',
      '2 more rules are broken.',
    ]);
  });

  it('has its first sentence as heading', () => {
    expect(splitCaption('n1 still believes it leads. It reaches only n2.')).toEqual({
      title: 'n1 still believes it leads.',
      detail: 'It reaches only n2.',
    });
  });

  it('in Chinese has its first sentence as heading, unless that takes too much room', () => {
    expect(splitCaption('n1 仍以为自己是 Leader。它只能连上 n2。')).toEqual({
      title: 'n1 仍以为自己是 Leader。',
      detail: '它只能连上 n2。',
    });
    expect(splitCaption(`${'很'.repeat(60)}长。`).title).toBe('');
  });

  it('of one sentence is a heading alone', () => {
    expect(splitCaption('A leader is elected')).toEqual({ title: 'A leader is elected', detail: '' });
  });

  it('that begins with a long sentence has no heading', () => {
    const long = `${'so '.repeat(40)}it goes. And on.`;
    expect(splitCaption(long)).toEqual({ title: '', detail: long });
    expect(splitCaption('so '.repeat(300)).title).toBe('');
  });

  it('keeps its sentences whole', () => {
    const long = 'The leader has answered the client, and every server has applied the entry: x is 1 on all five.';
    expect(splitCaption(long)).toEqual({ title: long, detail: '' });
  });

  it('of a preset always has a heading', () => {
    const notes = PRESETS.flatMap(({ text }) =>
      [...text.matchAll(/^(?:@\d+ )?note (.*)/gm)].map(([, note = '']) => note),
    );
    expect(notes.filter((note) => splitCaption(note).title === '')).toEqual([]);
  });

  it('is not cut at a figure', () => {
    expect(splitCaption('It takes 1.5 s until n3 gives up. Then it stands.').title).toBe(
      'It takes 1.5 s until n3 gives up.',
    );
  });
});
