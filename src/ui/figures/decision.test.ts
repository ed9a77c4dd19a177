// The decisions on the logs have the values of their messages and events, in every preset and with bugs.
import { describe, expect, it } from 'vitest';
import { byBreadth, longUnless } from '../../../scripts/suites.ts';
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import { LESSONS } from '../../content/lessons/lessons.ts';
import { findPresetOrLesson, PRESETS } from '../../content/presets/presets.ts';
import { advanceRun } from '../../engine/timeline/advance.ts';
import { CHECKED_STEPPER, simulatedSource } from '../../engine/timeline/source.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import type { Event } from '../../model/event.ts';
import { messageId } from '../../model/network/message.ts';
import { processesOf } from '../../model/scenario/processes.ts';
import { serversOf, type World } from '../../model/world.ts';
import { randomMoments } from '../../wording/tests/randomMoments.fixture.ts';
import { opCellText } from '../../wording/text/op.ts';
import { andList, count as counted } from '../../wording/text/richText.ts';
import { read } from '../session/page.fixture.ts';
import { evenGrid } from '../views/logs/evenGrid.fixture.ts';
import { visiblePart } from '../views/logs/visiblePart.ts';
import { type Decision, type DecisionFocus, decisionAt, NO_DECISION } from './decision.ts';
import { decisionShapes } from './decisionShapes.ts';
import { decisionLines } from './decisionTexts.ts';
import { type Exchange, exchangesOf, isGranted } from './exchange.ts';
import { type LogGrid, middle, type Span, wordsWidth } from './shapes.ts';

interface Moment {
  readonly world: World;
  readonly events: readonly Event[];
  /** The events of this step. */
  readonly fresh: readonly Event[];
}

function* momentsOf(text: string, maxSteps = 3000): Generator<Moment> {
  const scenario = read(text);
  const { userCommands, world: last } = runTrial(scenario, { until: null });
  let place = { world: simulatedSource(scenario, CHECKED_STEPPER).start, done: 0 };
  let events: Event[] = [];
  while (place.world.step < Math.min(last.step, maxSteps)) {
    const next = advanceRun(place, userCommands, CHECKED_STEPPER);
    events = [...events.slice(-600), ...next.events];
    yield { world: next.world, events, fresh: next.events };
    place = next;
  }
}

const decisionOf = ({ world, events }: Omit<Moment, 'fresh'>, focus: Partial<DecisionFocus> = {}) =>
  decisionAt(world, events, { servers: serversOf(world), nodes: [], message: null, isRecording: false, ...focus });

/** A table with room for everything. */
function gridOf(world: World): LogGrid {
  const servers = serversOf(world);
  const grid = evenGrid(servers, 140 * servers.length, 120, { from: -400, to: 1e6 });
  const rows = Object.entries(grid.rows).map(([id, row]) => [id, { ...row, to: row.from + 50 }]);
  return { ...grid, rows: Object.fromEntries(rows), lane: 90 };
}

const shapesOf = (decision: Decision, world: World, at = world.now) => decisionShapes(decision, gridOf(world), at);
const textsOf = (decision: Decision, world: World) =>
  shapesOf(decision, world).flatMap((shape) => (shape.kind === 'text' ? [shape.text] : []));

/** A MapReduce job would need its books, and a single server sends no requests. */
function hasRaft(text: string): boolean {
  const { setup } = read(text);
  return setup.job === null && processesOf(setup).filter(({ kind }) => kind === 'server').length > 1;
}

const sign = (a: number, b: number) => ['<', '=', '>'][Math.sign(a - b) + 1];

/** Checks what is drawn for a step's message and decision. Returns false if the step has neither. */
function checkStep(moment: Moment): boolean {
  const { world, fresh } = moment;
  const count = fresh.findLast(
    (one) => one.type === 'CommitWithheld' || (one.type === 'CommitAdvanced' && one.holders.length > 0),
  );
  if (count?.type === 'CommitWithheld' || count?.type === 'CommitAdvanced') {
    const { tally } = decisionOf(moment, { servers: serversOf(world).filter(({ id }) => id === count.node) });
    const isCommitted = count.type === 'CommitAdvanced';
    const [index, entryTerm] = isCommitted ? [count.to, count.term] : [count.index, count.entryTerm];
    const outcome = { isCommitted, entryTerm, leaderTerm: count.currentTerm };
    expect(tally).toMatchObject({ index, holders: count.holders, outcome });
  }
  for (const sent of fresh) {
    if (sent.type !== 'MessageSent' || sent.envelope.message.type !== 'AppendEntriesReply') continue;
    // A reply can wait for the disk, and still belongs to its own request.
    const { exchange } = decisionOf(moment, { message: messageId(sent.envelope) });
    if (exchange?.card.kind !== 'append') continue;
    expect(exchange.card.prev.index).toBe(sent.envelope.message.prevLogIndex);
    expect(isGranted(exchange)).toBe(sent.envelope.message.success);
  }
  const arrival = fresh.find((one) => one.type === 'MessageDelivered');
  if (arrival?.type !== 'MessageDelivered') return false;
  const { envelope } = arrival;
  const { message } = envelope;
  if (!['AppendEntries', 'RequestVote', 'PreVote', 'InstallSnapshot'].includes(message.type)) return false;
  const decision = decisionOf(moment, { message: messageId(envelope) });
  const texts = textsOf(decision, world);
  const boxes = shapesOf(decision, world).flatMap((shape) => (shape.kind === 'box' ? [shape] : []));
  const placed = (look: string) => boxes.filter((one) => one.look === look).map(({ x, term }) => [x.from, term]);
  const left = (index: number) => gridOf(world).column(index).from;
  const verdict = fresh.find((one) => /^(Append|Vote|PreVoteAns|CandidateIg|SnapshotI)/.test(one.type));
  expect(decision.exchange?.verdict).toBe(verdict);
  if (message.type === 'AppendEntries') {
    expect(placed('entry')).toEqual(message.entries.map(({ index, term }) => [left(index), term]));
    if (message.prevLogIndex > 0)
      expect(placed('wanted')).toContainEqual([left(message.prevLogIndex), message.prevLogTerm]);
  }
  if (message.type === 'InstallSnapshot') expect(texts).toContain(`1–${message.snapshot.lastIncludedIndex}`);
  if (message.type === 'RequestVote' || message.type === 'PreVote') {
    expect(placed('entry')[0]?.[1]).toBe(message.lastLogTerm);
    expect(texts).toContain(`length ${message.lastLogIndex}`);
  }
  if (verdict?.type === 'SnapshotInstalled')
    expect(texts).toContain(verdict.kept === 0 ? '✓ Replaces the whole log' : '✓ Installed, keeps the rest');
  if (verdict?.type === 'AppendAccepted') expect(texts).toContain('✓ Accepted');
  if (verdict?.type === 'AppendRefused') {
    expect(texts).toContain('✗ Refused');
    if (verdict.reason === 'term-differs') expect(texts.join(' ')).toContain(`≠ term ${verdict.ownTerm}`);
    if (verdict.reason === 'term-differs')
      expect(texts).toContain(`hint: term ${verdict.conflictTerm} from entry ${verdict.conflictIndex}`);
    if (verdict.reason === 'missing') expect(texts).toContain(`it has no entry ${verdict.prevLogIndex}`);
  }
  if (verdict?.type === 'VoteGranted' || verdict?.type === 'VoteRefused') {
    const { ownLog, candidateLog } = verdict;
    expect(texts).toContain(verdict.type === 'VoteGranted' ? '✓ Vote' : '✗ No vote');
    if (verdict.type === 'VoteGranted' || verdict.reason === 'log-behind') {
      expect(placed('entry').map(([, term]) => term)).toEqual([candidateLog.term, ownLog.term]);
      expect(texts).toEqual(expect.arrayContaining([`length ${ownLog.index}`, sign(candidateLog.term, ownLog.term)]));
    } else if (verdict.reason === 'already-voted')
      expect(texts).toContain(`already voted for ${verdict.votedFor === verdict.node ? 'itself' : verdict.votedFor}`);
  }
  const cut = fresh.find((one) => one.type === 'EntriesTruncated');
  if (cut?.type === 'EntriesTruncated') {
    const names = andList(cut.deleted!.map(({ op }) => opCellText(op)));
    expect([names, counted(cut.deleted!.length, 'entry', 'entries')]).toContain(
      texts.find((text) => text.startsWith('✂ replaces '))?.slice('✂ replaces '.length),
    );
  }
  return true;
}

describe('a card has the values of its message and its event', () => {
  const QUICK = ['snapshot-catch-up', 'split-vote'];
  for (const { id, text } of PRESETS.filter(({ text }) => hasRaft(text)))
    it(`in ${id}`, longUnless(QUICK.includes(id)), () => {
      let checked = 0;
      for (const moment of momentsOf(text, 1200)) if (checkStep(moment)) checked++;
      expect(checked).toBeGreaterThan(0);
    });
});

/** Returns everything that a run's logs say, as screen readers get it. */
const linesOf = (text: string, focus?: Partial<DecisionFocus>) => [
  ...new Set([...momentsOf(text)].flatMap((moment) => decisionLines(decisionOf(moment, focus)))),
];
const lesson = (id: string) => findPresetOrLesson(id)?.text ?? '';
const withBug = (bug: Parameters<typeof bugScenario>[0]) =>
  bugScenario(bug, { title: 'Bug', right: 'Rule' } as Parameters<typeof bugScenario>[1]);

describe('the logs', () => {
  it('show each step of a repair, in order', () => {
    const steps = [
      'n1, Refused, term 2 ≠ term 1',
      'n1, hint: term 1 from entry 1',
      'nextIndex goes back from 4 to 2',
      'nextIndex just after term 1',
      'n1 deletes its entries from index 2 on',
    ];
    const withHints = lesson('log-repair').replace('conflict-hints off', '');
    expect(linesOf(withHints, { nodes: ['n1', 'n3'] }).filter((line) => steps.includes(line))).toEqual(steps);
  });

  it('show a repair without hints entry by entry', () => {
    expect(
      linesOf(lesson('log-repair'), { nodes: ['n1', 'n3'] }).filter((line) => /hint|goes back/.test(line)),
    ).toEqual(['nextIndex goes back from 4 to 3', 'nextIndex goes back from 3 to 2']);
  });

  const CLUSTER = 'raft 1\nnodes 3  latency 10  election 3000..4000  noop off\ntimeout n1\nawait leader n1\n';
  /** n1 misses what n2 commits in term 2, and comes back in term 3. */
  const missing = (own: string, then = '') =>
    `${CLUSTER}cut n1 <> n2, n3\n${own}timeout n2\nawait leader n2\nstart n2 c\nstart n2 d\nwait 200\n${then}heal\ntimeout n3\nwait 300\nend\n`;
  const OWN = 'start n1 a\nstart n1 b\n';

  it.each([
    ['', ['n1, hint: log length 0', 'nextIndex after n1’s hinted end']],
    [OWN, ['n1, hint: term 1 from entry 1', 'nextIndex skips all of term 1']],
  ])('say why nextIndex goes back if the follower has %j', (own, lines) => {
    expect(linesOf(missing(own), { nodes: ['n1'] })).toEqual(expect.arrayContaining(lines));
  });

  it('show why a snapshot is sent, and what it is compared with', () => {
    expect(linesOf(lesson('snapshots'), { nodes: ['n3'] })).toEqual(
      expect.arrayContaining([
        'nextIndex 7 is in the snapshot',
        'n3, Replaces the whole log, entry 12 > its last entry 6',
      ]),
    );
    expect(linesOf(missing(OWN, 'snapshot n3\n'), { nodes: ['n1'] })).toContain(
      'n1, Replaces the whole log, entry 2: term 2 ≠ term 1',
    );
    const twice = missing(OWN, 'snapshot n3\nduplicate next InstallSnapshot n3 > n1\n');
    const ignored = [...momentsOf(twice)]
      .flatMap(({ events }) => exchangesOf(events))
      .filter((one) => one.verdict?.type === 'SnapshotIgnored');
    expect(decisionLines({ ...NO_DECISION, exchange: ignored[0] as Exchange })).toContain(
      'n1, Ignored, entry 2 = its commit index 2',
    );
  });

  it('show a majority that doesn’t commit in Figure 8', () => {
    expect(linesOf(lesson('old-entries'))).toContain(
      'index 2, 3 of 5 have confirmed · a majority isn’t enough, entry: term 2 ≠ leader: term 4, Can’t commit',
    );
  });

  it('show a new leader’s first count in place of its election', () => {
    const text = `raft 1
nodes 3  latency 10  election 900..1200  noop off
timeout n1
await leader n1
start n1 a
wait 15
crash n1
timeout n2
wait 60
end
`;
    const moment = [...momentsOf(text)].find(({ fresh }) => fresh.some(({ type }) => type === 'CommitWithheld'));
    expect(decisionLines(decisionOf(moment as Moment))).toEqual([
      'index 1, 2 of 3 have confirmed · a majority isn’t enough, entry: term 1 ≠ leader: term 2, Can’t commit',
    ]);
  });

  it('don’t let a card reach the row of a server that is cut off', () => {
    const text = 'raft 1\nnodes 3\ntimeout n1\nawait leader n1\nwait 100\ncut n1 <> n3\nstart n1 a\nwait 5\nend\n';
    const { world, events } = [...momentsOf(text)].at(-1) as Moment;
    const grid = evenGrid(serversOf(world), 90, 120, { from: 0, to: 900 });
    const hasCard = (id: string) => {
      const decision = decisionOf({ world, events }, { nodes: [id] });
      expect(decision.exchange?.request.to).toBe(id);
      return decisionShapes(decision, grid, null).some(({ look }) => look === 'card');
    };
    expect(['n2', 'n3'].map(hasCard)).toEqual([true, false]);
  });

  it('show what a server with a bug has really decided', () => {
    expect(linesOf(withBug('only-index-compared')).join('\n')).toMatch(/Accepted, term \d ≠ term \d/);
    expect(linesOf(withBug('no-log-check')).join('\n')).toMatch(/, Vote, (term \d|empty|length \d) < /);
  });

  it('show nothing while only heartbeats are sent', () => {
    const moments = [...momentsOf('raft 1\ntimeout n1\n@1000 end\n')].filter(({ world }) => world.now > 400);
    expect(moments.some(({ world }) => world.bus.length > 0)).toBe(true);
    expect(moments.flatMap((moment) => decisionLines(decisionOf(moment)))).toEqual([]);
  });

  it('move a card from its sender towards its receiver as time passes', () => {
    const moment = [...momentsOf(lesson('log-and-commit'))].find(
      (one) => decisionOf(one).exchange?.card.kind === 'append',
    ) as Moment;
    const tops = [0, 10, 20].map((ms) => {
      const card = shapesOf(decisionOf(moment), moment.world, moment.world.now + ms).find(
        ({ look }) => look === 'card',
      );
      return card?.kind === 'box' ? card.y.from : Number.NaN;
    });
    expect(tops).toEqual([...new Set(tops)].sort((a, b) => a - b));
  });

  for (const { id, text } of LESSONS.filter(({ text }) => hasRaft(text) && text.includes('\nquestion ')))
    it(`give no answer away at the questions of ${id}`, longUnless(id === 'old-entries'), () => {
      for (const moment of momentsOf(text)) {
        const { stop } = moment.world.director;
        if (stop?.action.do !== 'question' || stop.step !== moment.world.step) continue;
        expect(textsOf(visiblePart(decisionOf(moment), moment.world, moment.events), moment.world).join()).not.toMatch(
          /[✓✗≠<>]|confirmed/,
        );
      }
    });
});

describe('a decision', () => {
  const WRITES = `raft 1
nodes 3  latency 20  election 3000..4000  noop off
timeout n1
await leader n1
start n1 a
start n1 b
await committed b on 3
`;
  const closeGrid = (world: World, width = 900) => evenGrid(serversOf(world), 72, 142, { from: 0, to: width });
  const closeTexts = (moment: Moment, width?: number) =>
    decisionShapes(decisionOf(moment), closeGrid(moment.world, width), moment.world.now).flatMap((shape) =>
      shape.kind === 'text' ? [shape.text] : [],
    );

  it('names its entry behind a log, or is left out', () => {
    const moments = [...momentsOf(`${WRITES}end\n`)].filter((one) => decisionOf(one).tally?.outcome);
    const verdicts = (width: number) => [
      ...new Set(
        moments.flatMap((one) => closeTexts(one, width).filter((text) => /commit/i.test(text) && text[0] === '✓')),
      ),
    ];
    expect(verdicts(3 * 142)).toContain('✓ Commits entry 2');
    expect(verdicts(900).filter((text) => !/entry \d$/.test(text))).toEqual([]);
    const { world, ...last } = moments.at(-1) as Moment;
    const onlyCount = { ...decisionOf({ world, ...last }), exchange: null };
    expect(decisionShapes(onlyCount, closeGrid(world, 2 * 142 + 60), null)).toEqual([]);
  });

  it('on a count goes when the leader adds an entry', () => {
    const text = 'raft 1\nclerks 1  latency 20\ntimeout n1\nawait leader n1\nworkload c1 gap 1..2\n@600 end\n';
    const moments = [...momentsOf(text)];
    const additions = moments.flatMap(({ fresh }, i) =>
      fresh.some(({ type }) => type === 'EntryProposed') ? [i] : [],
    );
    const hasOutcome = (i: number) => Boolean(decisionOf(moments[i] as Moment).tally?.outcome);
    expect(additions.filter((i) => hasOutcome(i - 1))).not.toEqual([]);
    expect(additions.filter(hasOutcome)).toEqual([]);
  });

  it.each(['cut n1 <> n2, n3', 'crash n3', 'stop Look.\nwait 1'])('goes after %j', (line) => {
    const said = (text: string) => decisionLines(decisionOf([...momentsOf(`${text}\nend\n`)].at(-1) as Moment));
    expect(said(`${WRITES}wait 1`).join()).toMatch(/Accepted.*Committed/);
    expect(said(WRITES + line)).toEqual([]);
  });

  it('doesn’t cross the cut at the second stop of the repair', () => {
    const stops = [...momentsOf(lesson('log-repair'))].filter(({ fresh }) =>
      fresh.some(({ type }) => type === 'StopReached'),
    );
    expect(decisionLines(decisionOf(stops[0] as Moment)).join()).toContain('Committed');
    expect(decisionLines(decisionOf(stops[1] as Moment, { nodes: ['n1'] }))).toEqual([]);
  });

  for (const id of ['log-repair', 'snapshot-catch-up'])
    it(`covers no entry of close rows in ${id}`, longUnless(id === 'log-repair'), () => {
      let cards = 0;
      for (const moment of momentsOf(lesson(id), 400)) {
        const grid = closeGrid(moment.world, 1e6);
        const boxes = decisionShapes(decisionOf(moment), grid, moment.world.now + 5).filter(
          (one) => one.kind === 'box',
        );
        cards += boxes.filter(({ look }) => look === 'card').length;
        const covering = boxes.filter(({ look, x, y }) =>
          Object.values(grid.rows).some(
            (row) =>
              look !== 'ring' &&
              row.lastIndex > 0 &&
              y.from < row.to &&
              y.to > row.from &&
              x.from < grid.column(row.lastIndex).to,
          ),
        );
        expect(covering).toEqual([]);
        const labels = boxes.filter(({ look }) => look !== 'ring');
        const meet = (a: Span, b: Span) => a.from < b.to && b.from < a.to;
        expect(labels.filter((a) => labels.some((b) => a !== b && meet(a.x, b.x) && meet(a.y, b.y)))).toEqual([]);
        expect(boxes.filter(({ look }) => ['entry', 'wanted', 'snapshot'].includes(look))).toEqual([]);
      }
      expect(cards).toBeGreaterThan(0);
    });

  it('keeps its count away from the side, and hides the zigzag behind its reason', () => {
    const moment = [...momentsOf(`${WRITES}end\n`)].at(-1) as Moment;
    const grid = { ...gridOf(moment.world), x: { from: -400, to: 250 } };
    const shapes = decisionShapes(decisionOf(moment), grid, null);
    const texts = shapes.filter((one) => one.kind === 'text');
    const remark = texts.find(({ text }) => text === '· a majority') as (typeof texts)[number];
    expect(remark.x + wordsWidth([remark], remark.size) / 2).toBeCloseTo(250 - 24);
    const reason = texts.find(({ text }) => text.startsWith('commits up to')) as (typeof texts)[number];
    const backings = shapes.flatMap((one) => (one.kind === 'box' && one.look === 'backing' ? [one] : []));
    expect(backings.map(({ y }) => middle(y))).toContainEqual(expect.closeTo(reason.y));
  });
});

for (const seed of byBreadth({ sample: [2, 3, 4], full: [2, 3, 4, 5, 6, 7, 9] }))
  it(`no card of a still picture covers a log or crosses a cut, in random run ${seed}`, longUnless(seed === 2), () => {
    let seen = 0;
    for (const moment of randomMoments(seed)) {
      const grid = { ...gridOf(moment.world), isPaused: true };
      const decision = decisionOf(moment, { nodes: ['n2'] });
      const cards = decisionShapes(decision, grid, moment.world.now + (moment.world.step % 5)).flatMap((one) =>
        one.kind === 'box' && one.look === 'card' ? [one.y] : [],
      );
      seen += cards.length;
      expect(cards.filter((y) => Object.values(grid.rows).some((row) => y.from < row.to && row.from < y.to))).toEqual(
        [],
      );
      if (decision.isCutOff && !decision.exchange?.lost) expect(cards).toEqual([]);
    }
    expect(seen).toBeGreaterThan(0);
  });

it('shows no other message’s verdict at the step of an idle heartbeat', () => {
  const text = 'raft 1\nnodes 3\ntimeout n1\n@200 disconnect n3\ncall c1 put x 1\n@300 connect n3\nwait 200';
  const shown = [...momentsOf(text)].flatMap((moment) => {
    const arrival = moment.fresh.find((event) => event.type === 'MessageDelivered');
    const envelope = arrival && 'envelope' in arrival ? arrival.envelope : null;
    const isIdle =
      envelope?.message.type === 'AppendEntries' && envelope.to === 'n2' && envelope.message.entries.length === 0;
    if (!isIdle || decisionOf(moment).exchange?.request.to !== 'n3') return [];
    return [decisionOf(moment, { arrived: messageId(envelope) }).exchange];
  });
  expect(new Set(shown)).toEqual(new Set([null]));
});
