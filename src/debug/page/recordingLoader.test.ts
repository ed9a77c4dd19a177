// Recordings in a session, with the engine in the same process.

import { describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import type { Event } from '../../model/event.ts';
import { read, testSession } from '../../ui/session/page.fixture.ts';
import { showPreview } from '../../ui/views/write/showPreview.ts';
import type { TrialReply } from '../../wire/protocol.ts';
import { describeEvent } from '../../wording/events/sentence.ts';
import { toPlainText } from '../../wording/text/richText.ts';
import { createRunHandler, type RunRequest } from '../../worker/run.ts';
import { smallCorrectTrace, type TestTraceBuilder, toNdjson } from '../importers/traceSteps.fixture.ts';
import { createDebugHandler } from '../worker/requests.ts';
import { selectRecording } from './debugState.ts';
import { createRecordingLoader } from './recordingLoader.ts';

const fileOf = (text: string, name = 'TestSmall.ndjson') => new File([text], name);
const recordingOf = (trace: TestTraceBuilder) => fileOf(toNdjson(trace.lines));
/** n2 votes for n1, though n1's log is empty. */
const wrong = () => smallCorrectTrace().elect(1, 2, [2], { index: 0, term: 0 }).verdict(false, 'apply error');

function debugSession(options = {}) {
  const page = testSession(options, () => {
    const run = createRunHandler();
    const handleDebug = createDebugHandler(run);
    return {
      handle: (request) =>
        request.type === 'debug' ? handleDebug(request.request) : run.handle(request as RunRequest),
    };
  });
  const state = () => ({ ...page.state(), recording: selectRecording(page.state()) });
  return { ...page, state, recordings: createRecordingLoader(page.session) };
}

async function open(file = recordingOf(wrong())) {
  const page = debugSession();
  await page.session.load(read('raft 1\nnodes 5\nseed 7\n'));
  await page.recordings.open(file);
  return page;
}

describe('a recording', () => {
  it('opens at the first broken rule, with its whole course known', async () => {
    const { state } = await open();
    const { recording, step, world, headStep, scenario, opening, milestones } = state();
    expect(recording).toMatchObject({ title: 'TestSmall', format: 'trace', verdict: { passed: false } });
    expect(recording?.findings).toEqual([recording?.firstWrong]);
    expect([step, headStep]).toEqual([recording?.firstWrong?.step, recording?.steps]);
    expect(world?.nodes.map(({ id }) => id)).toEqual(['n0', 'n1', 'n2']);
    expect([scenario.title, scenario.setup.servers, opening]).toEqual(['TestSmall', 3, null]);
    expect(milestones.filter(({ kind }) => kind === 'violation')).toMatchObject([
      { event: { type: 'MistakeFound' }, step },
    ]);
  });

  it('opens although the lesson editor asks for its preview while it closes', async () => {
    const { session, recordings, state } = debugSession();
    const lesson = read('raft 1\nnodes 5\n');
    const trial = { stops: [], userCommands: [] } as unknown as TrialReply;
    await session.load(lesson, { isPreview: true, screen: { kind: 'editor' } });
    await Promise.all([
      recordings.show(recordingOf(wrong()), {}),
      showPreview(session, lesson, trial, { stop: 0, shows: 'text' }),
    ]);
    expect(state()).toMatchObject({ screen: { kind: 'recording' }, recording: { title: 'TestSmall' } });
  });

  it('isn’t replaced by an older run whose texts come late', async () => {
    let arrive = () => {};
    const texts = new Promise<void>((resolve) => {
      arrive = resolve;
    });
    const { session, recordings, state } = debugSession({ loadTexts: () => texts });
    const loaded = session.load(read('raft 1\nnodes 5\n'));
    await recordings.open(recordingOf(wrong()));
    arrive();
    await loaded;
    expect(state().recording).toMatchObject({ title: 'TestSmall' });
  });

  it('has its findings worded in the events', async () => {
    const { state } = await open();
    const found = state().milestones.find(({ kind }) => kind === 'violation')?.event as Event;
    expect(toPlainText(describeEvent(found))).toMatch(/^Wrong decision: Vote.* n2 .*§5\.4\.1/);
    expect(state().problem).toBe(state().recording?.firstWrong);
  });

  it('opens at the first hint if no rule is broken', async () => {
    const trace = smallCorrectTrace();
    for (let i = 0; i < 60; i++) {
      trace.reply(trace.append(0, 2, { term: 1, prev: 7, prevTerm: 1 }), { Term: 1, Success: false });
    }
    const { state } = await open(recordingOf(trace));
    expect(state().recording).toMatchObject({ firstWrong: null, findings: [{ kind: 'hint', step: state().step }] });
    expect(state().step).toBeGreaterThan(0);
  });

  it('says how far the file has been read', LONG, async () => {
    const long = smallCorrectTrace();
    for (let i = 0; i < 40_000; i++) long.add({ e: 'says', n: 0, term: 1, leader: i % 2 === 0 });
    const page = debugSession();
    const shares: number[] = [];
    page.session.store.subscribe(({ opening }) => opening && shares.push(opening.share));
    await page.recordings.open(recordingOf(long));
    expect(shares.length).toBeGreaterThan(5);
    expect(shares).toEqual([...shares].sort((a, b) => a - b));
    expect(shares.at(-1)).toBeLessThanOrEqual(1);
  });

  it('that can’t be read says why, and leaves the run as it is', async () => {
    const { recordings, state } = await open(fileOf('hello', 'notes.docx'));
    expect(state()).toMatchObject({ recording: null, opening: null, scenario: { setup: { servers: 5 } } });
    expect(state().notices).toMatchObject([{ tone: 'error', title: 'Couldn’t open the recording' }]);
    expect(state().notices[0]?.detail).toMatch(/^notes\.docx isn’t a recording/);
    await recordings.open({
      name: 'gone',
      size: 5,
      slice: () => ({ arrayBuffer: () => Promise.reject() }) as never,
    });
    expect(state().notices.at(-1)?.detail).toMatch(/^gone can’t be read/);
  });

  it('can’t be changed by commands, and the user is told what to do instead', async () => {
    const { session, state } = await open();
    await session.perform({ type: 'heal' });
    expect(state().notices).toMatchObject([{ detail: expect.stringMatching(/^This is a recording.*own Raft/) }]);
    expect(state().branches).toHaveLength(1);
  });

  it('is read again when the user corrects a field', async () => {
    const { recordings, state } = await open();
    const { step } = state();
    const row = state().recording?.fields.find(({ meaning }) => meaning === 'votedFor');
    await recordings.correctFields({ [row?.key ?? '']: null });
    expect(state().recording?.fields).toContainEqual({ ...row, field: null, agreed: 0, differed: 0, by: 'user' });
    expect(state().step).toBe(step);
    expect(state().world?.nodes.map((node) => node.kind === 'server' && node.raft.votedFor)).toEqual([
      null,
      null,
      null,
    ]);
  });

  it('gives way to the one that was opened last, and to a scenario', async () => {
    const { session, recordings, state } = await open();
    const first = recordings.open(fileOf(toNdjson(smallCorrectTrace().lines), 'first'));
    await recordings.open(fileOf(toNdjson(smallCorrectTrace().verdict(true).lines), 'second'));
    await first;
    expect(state().recording?.verdict?.passed).toBe(true);
    const third = recordings.open(recordingOf(wrong()));
    await session.load(read('raft 1\nnodes 5\n'));
    await third;
    expect(state()).toMatchObject({ recording: null, opening: null, scenario: { setup: { servers: 5 } } });
  });

  it('that is opened while a scenario is still being loaded is shown', async () => {
    const { session, recordings, state } = debugSession();
    const loaded = session.load(read('raft 1\nnodes 5\n'));
    await recordings.open(recordingOf(wrong()));
    await loaded;
    expect(state().recording?.title).toBe('TestSmall');
  });
});

describe('our own Raft', () => {
  const crash = { type: 'crash', nodes: [{ kind: 'id', id: 'n0' }] } as const;

  it('goes on from the recording, and leads back to it', async () => {
    const { session, recordings, state } = await open();
    const { step, world } = state();
    await recordings.continueFromHere();
    expect(state()).toMatchObject({ step: 0, continuedFrom: { step, at: world?.now } });
    await session.perform(crash);
    expect(state().world?.nodes[0]).toMatchObject({ id: 'n0', health: 'down' });
    await recordings.backToRecording();
    expect(state()).toMatchObject({ step, continuedFrom: null, world: { nodes: [{ health: 'up' }, {}, {}] } });
  });

  it('is shown again when the user comes back to it', async () => {
    const { session, recordings, state } = await open();
    await recordings.continueFromHere();
    await session.perform(crash);
    const left = session.store.getState();
    await session.load(read('raft 1\n'));
    await session.recordings()?.restore(left);
    await vi.waitFor(() => expect(state()).toMatchObject({ opening: null, continuedFrom: left.continuedFrom }));
    expect(state().world).toEqual(left.world);
  });

  it('goes on with the leader of that moment', async () => {
    const { session, recordings, state } = await open();
    await session.seek({ tick: 1e9 });
    expect(state().shownAt).toBe(state().recording?.endsAt);
    const leaders = state().world?.nodes.filter((node) => node.kind === 'server' && node.raft.role.kind === 'leader');
    await recordings.continueFromHere();
    expect(state().milestones.map(({ kind, node }) => [kind, node])).toEqual(leaders?.map(({ id }) => ['leader', id]));
  });

  it('is restored with the recording when the worker is lost', async () => {
    const { session, recordings, state, lose } = await open();
    await recordings.continueFromHere();
    await session.perform(crash);
    const { world, continuedFrom, branches } = state();
    lose();
    expect(state().opening).not.toBeNull();
    await vi.waitFor(() => expect(state()).toMatchObject({ opening: null, continuedFrom, branches, fault: null }));
    expect(state().world).toEqual(world);
    await recordings.backToRecording();
    expect(state().step).toBe(continuedFrom?.step);
  });
});
