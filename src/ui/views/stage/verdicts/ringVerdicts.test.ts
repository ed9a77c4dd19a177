// The verdicts on the ring: which decisions get one, their words, and their places.
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../../../scripts/suites.ts';
import { bugScenario } from '../../../../content/bugs/bugScripts.ts';
import { findPresetOrLesson } from '../../../../content/presets/presets.ts';
import { move, movesOf, played, puzzleOf, send } from '../../../../engine/tests/puzzles.fixture.ts';
import { advanceRun } from '../../../../engine/timeline/advance.ts';
import { MARKING_STEPPER, simulatedSource } from '../../../../engine/timeline/source.ts';
import { runTrial } from '../../../../engine/trials/trial.ts';
import { LINKED_TEXTS } from '../../../../links/linkedTexts.ts';
import type { Event } from '../../../../model/event.ts';
import { JOB_BUG_IDS } from '../../../../model/jobs/mapreduce.ts';
import type { Command } from '../../../../model/scenario/command.ts';
import { BUG_IDS } from '../../../../model/scenario/setup.ts';
import { serversOf, type World } from '../../../../model/world.ts';
import { withoutBugs } from '../../../../scenario/withoutBugs.ts';
import { decisionAt } from '../../../figures/decision.ts';
import { decisionLines } from '../../../figures/decisionTexts.ts';
import { boxesOverlap, distanceToBox } from '../../../figures/geometry.ts';
import { read } from '../../../session/page.fixture.ts';
import { lastOperations } from '../clients/ClerkCard.tsx';
import { looksLikeAnswer } from '../clients/earlierRead.ts';
import { layoutStage } from '../layout/layoutStage.ts';
import { labelObstacles } from '../messages/messageLabels.ts';
import { layoutVerdicts } from './layoutVerdicts.ts';
import { type RingVerdict, ringVerdicts, withoutTerms } from './ringVerdicts.ts';
import { verdictSentence } from './verdictSentence.ts';

interface Moment {
  readonly world: World;
  readonly events: readonly Event[];
}

function momentsOf(text: string): Moment[] {
  const scenario = read(text);
  const { userCommands, world: last } = runTrial(scenario, { until: null });
  let place = { world: simulatedSource(scenario, MARKING_STEPPER).start, done: 0 };
  const moments: Moment[] = [];
  while (place.world.step < last.step) {
    const next = advanceRun(place, userCommands, MARKING_STEPPER);
    moments.push({ world: next.world, events: [...(moments.at(-1)?.events.slice(-600) ?? []), ...next.events] });
    place = next;
  }
  return moments;
}

const textOf = ({ node, answer, reasons }: RingVerdict) =>
  [`${node} ${answer.text}`, ...reasons.map((words) => words.map(({ text }) => text).join(' '))]
    .filter(Boolean)
    .join(' | ');
const verdictsOf = ({ world, events }: Moment, isRecording = false) => ringVerdicts(world, events, isRecording);
const atEnd = (script: string) => momentsOf(`raft 1\n${script}\nend\n`).at(-1) as Moment;
const atStop = (lesson: string, number: number) =>
  momentsOf(findPresetOrLesson(lesson)?.text ?? '').find(
    ({ world }) => world.director.stop?.number === number,
  ) as Moment;

const SETUP = 'nodes 3  latency 10  election 900..1200  retry 5000';
const LED = 'timeout n1\nawait leader n1\nwait 100';

describe('a verdict has the values of its event', () => {
  it.each([
    ['terms', 7, ['n1 ✗ Steps down | term 2 > term 1']],
    ['terms', 4, []],
    ['read-index', 2, ['n1 The read waits | confirmed by 1 of 5: no majority']],
    ['read-index', 3, ['n1 ✓ Confirmed as leader | confirmed by 3 of 5']],
    ['add-a-server', 5, ['n1 ✗ Can’t commit entry 4 | confirmed by 2 of 4: no majority']],
    ['replace-servers', 6, ['n1 ✗ Steps down | hears 1 of 3 old: no majority | hears 3 of 3 new']],
    ['old-entries', 6, ['n1 ✗ Can’t commit entry 2 | entry: term 2 ≠ leader: term 4']],
    ['new-leader-waits', 3, ['n2 The read waits | no commit in term 2 yet']],
    ['majorities-overlap', 4, ['n3 ✗ No vote for n4 | log of n4 and its own: | empty < term 1', 'n5 ✓ Votes for n4']],
    ['leases', 7, ['n2 ✓ Answers at once | 525 ms of its lease were left']],
    ['crash-the-leader', 1, []],
  ])('in %s, stop %i', (lesson, stop, texts) => {
    expect(verdictsOf(atStop(lesson, stop)).map(textOf)).toEqual(texts);
  });

  it.each([
    ['votes', `${SETUP}\ntimeout n1\nwait 15`, ['n2 ✓ Votes for n1', 'n3 ✓ Votes for n1']],
    ['pre-votes', `${SETUP}  prevote on\ntimeout n1\nwait 15`, ['n2 ✓ Would vote for n1', 'n3 ✓ Would vote for n1']],
    ['pre-votes that have done their job', `${SETUP}  prevote on\ntimeout n1\nwait 25`, []],
    ['the last moment of a win', `${SETUP}\ntimeout n1\nwait 80`, ['n1 ✓ Elected | 2 of 3 votes']],
    ['an old win', `${SETUP}\ntimeout n1\nwait 81`, []],
    ['a win before a command', `${SETUP}\ntimeout n1\nwait 50\ncrash n3`, []],
    [
      'two candidates',
      `${SETUP}\ncrash n3\ntimeout n1, n2\nwait 15`,
      ['n1 ✗ No vote for n2 | already voted for itself', 'n2 ✗ No vote for n1 | already voted for itself'],
    ],
    [
      'a restarted leader, which doesn’t know that entry 1 is committed',
      `${SETUP}\n${LED}\nrestart n1\ntimeout n1\nawait n1.role = leader\ncrash n2, n3\nwait 100`,
      ['n1 ✗ Can’t commit entry 2 | confirmed by 1 of 3: no majority'],
    ],
    ['a single server', 'nodes 1\ntimeout n1\nwait 5', []],
    ['heartbeats that renew a lease', `${SETUP}  lease-reads on\n${LED}\nwait 300`, []],
    ['an ordinary commit', `${SETUP}\n${LED}\nstart n1 a\nwait 25`, []],
    ['an entry that is still new', `${SETUP}\n${LED}\ncrash n2, n3\nstart n1 a\nwait 30`, []],
    [
      'an entry without a majority',
      `${SETUP}\n${LED}\ncrash n2, n3\nstart n1 a\nwait 31`,
      ['n1 ✗ Can’t commit entry 2 | confirmed by 1 of 3: no majority'],
    ],
    ['a leader without open entries', `${SETUP}\n${LED}\ncrash n2, n3\nwait 100`, []],
    ['a crashed leader', `${SETUP}\n${LED}\ncrash n2, n3\nstart n1 a\nwait 50\ncrash n1`, []],
  ])('for %s', (_, script, texts) => {
    expect(verdictsOf(atEnd(script)).map(textOf)).toEqual(texts);
  });

  it('shows the refused vote of a leader that steps down, if that stops a puzzle’s reader', () => {
    const puzzle = withoutBugs(puzzleOf('no-log-check'));
    const request = movesOf(puzzle, send('n3', 'n1'))[0] as Command;
    const texts = verdictsOf(move(played(puzzle, 'timeout n3'), request)).map(textOf);
    expect(texts).toEqual([expect.stringMatching(/^n1 ✗ No vote for n3/)]);
  });

  it('counts both lists for a commit of joint consensus', () => {
    const texts = momentsOf(findPresetOrLesson('replace-servers')?.text ?? '').flatMap((one) =>
      verdictsOf(one).map(textOf),
    );
    expect(texts).toContainEqual(
      expect.stringMatching(/Commits entry \d+ \| confirmed by 2 of 3 old \| confirmed by . of 3 new/),
    );
  });

  it('has no counts in a recording, and no terms before a lesson has introduced them', () => {
    const elected = atEnd(`${SETUP}\ntimeout n1\nwait 30`);
    expect(verdictsOf(elected, true).map(textOf)).toEqual(['n1 ✓ Elected']);
    expect(verdictsOf(atStop('add-a-server', 5), true)).toEqual([]);
    expect(verdictsOf(elected).map(withoutTerms).map(textOf)).toEqual(['n1 ✓ Elected | 2 of 3 votes']);
    expect(verdictsOf(atStop('terms', 7)).map(withoutTerms).map(textOf)).toEqual(['n1 ✗ Steps down']);
  });
});

it.each([1, 2, 3])('no vote outlives the start of a later election (seed %i)', (seed) => {
  const moments = momentsOf(
    `raft 1; nodes 5  seed ${seed}  latency 20..60  election 100..130  loss 40%; wait 1500; end`,
  );
  const newest = ({ world }: Moment): number => Math.max(...serversOf(world).map(({ raft }) => raft.currentTerm));
  const votes = (moment: Moment): string[] =>
    verdictsOf(moment)
      .map(textOf)
      .filter((text) => /votes? for/i.test(text));
  let overtaken = 0;
  for (const [i, moment] of moments.entries()) {
    const before = moments[i - 1];
    if (!before || newest(moment) === newest(before)) continue;
    overtaken += votes(before).length;
    expect(votes(moment)).toEqual([]);
  }
  expect(overtaken).toBeGreaterThan(0);
});

it('no server is shown refusing the candidate that has its vote, when requests overtake each other', () => {
  let lateRefusals = 0;
  for (const seed of [1, 2, 3, 4]) {
    const script = `nodes 5  seed ${seed}  latency 5..60  election 900..1200; timeout n1; wait 1; timeout n1; wait 130`;
    for (const moment of momentsOf(`raft 1; ${script}; end`)) {
      const voters = serversOf(moment.world).filter(({ raft }) => raft.currentTerm === 2 && raft.votedFor === 'n1');
      const cards = verdictsOf(moment).filter(({ node }) => voters.some(({ id }) => id === node));
      expect(cards.map(textOf).join(), `seed ${seed}`).not.toContain('No vote');
      if (moment.events.some(({ type }) => type === 'VoteRefused')) lateRefusals++;
    }
  }
  expect(lateRefusals).toBeGreaterThan(0);
});

it('keeps each card on its server’s side of a partition', LONG, () => {
  const ids = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const verdict = verdictsOf(atStop('add-a-server', 5))[0] as RingVerdict;
  const verdicts = ids.map((node) => ({ ...verdict, node }));
  const sides = [390, 620, 940].flatMap((width) =>
    [1, 2, 4].flatMap((n) => {
      const split = { sides: [ids.slice(0, n), ids.slice(n)], clerks: {} };
      const layout = layoutStage([{ group: 0, ids }], [], { width, height: 360 }, split);
      const wall = layout.walls[0]?.x ?? Number.NaN;
      return layoutVerdicts(verdicts, layout, {}, [], true).map(({ node, box }) =>
        layout.columns[0]?.ids.includes(node) ? box.x + box.width <= wall : box.x >= wall,
      );
    }),
  );
  expect(new Set(sides)).toEqual(new Set([true]));
});

describe('a wrong decision', () => {
  it('comes first, looks wrong, and leaves the correction to the panel', () => {
    const verdicts = verdictsOf(atStop('two-winners', 3));
    expect(verdicts.map(({ answer }) => answer.look)).toEqual(['wrong', 'yes']);
    expect(textOf(verdicts[0] as RingVerdict)).toMatch(/^n3 ✓ Votes for n2 \(wrong\) \| already voted for n1$/);
  });

  it.each([
    ['vote-not-durable', 'n2 Wrong decision | Restarts | without its vote'],
    ['truncate-always', 'n2 Deletes entry 2 (wrong)'],
    ['old-leader-accepted', 'n3 Deletes entry 1 (wrong) | term 1 ≠ term 2'],
    ['half-quorum', 'n1 ✓ Elected (wrong) | 2 of 4 votes'],
  ] as const)('says what a server with %s has done', (bug, text) => {
    const moments = momentsOf(bugScenario(bug, { title: 'A bug', right: 'None.' }));
    expect(moments.flatMap((one) => verdictsOf(one).map(textOf))).toContainEqual(expect.stringContaining(text));
  });

  it.for(BUG_IDS.filter((bug) => !JOB_BUG_IDS.some((one) => one === bug)))(
    'of %s has at most three short lines',
    LONG,
    (bug) => {
      const verdicts = momentsOf(bugScenario(bug, { title: 'A bug', right: 'None.' })).flatMap((one) =>
        verdictsOf(one),
      );
      for (const verdict of verdicts.filter(({ answer }) => answer.look === 'wrong'))
        expect(textOf(verdict)).toMatch(/^[^|]{1,50}(\|[^|]{1,50}){0,2}$/);
    },
  );

  it('is the only answer in its row of the logs, after two elections in one tick', () => {
    const lines = momentsOf(bugScenario('longer-log-wins', { title: 'A bug', right: 'None.' })).map(
      ({ world, events }) => {
        const decision = decisionAt(world, events, {
          servers: serversOf(world),
          nodes: [],
          message: null,
          isRecording: false,
        });
        const rows = decision.otherVotes.map(({ request }) => request.to);
        expect(rows).toEqual([...new Set(rows)]);
        return decisionLines(decision);
      },
    );
    expect(lines.flat()).toContain('n3, Vote (wrong), term 1 < term 2');
  });
});

it.each([
  [940, 330, false],
  [820, 660, true],
  [390, 400, true],
])('verdicts cover nothing, and are near their own server, on a stage of %i by %i', (width, height, isAlone) => {
  for (const moment of [atStop('terms', 5), atStop('two-winners', 3), atStop('replace-servers', 6)]) {
    const ids = serversOf(moment.world).map(({ id }) => id);
    const layout = layoutStage([{ group: 0, ids }], ['c1'], { width, height, isAlone });
    const verdicts = verdictsOf(moment);
    const placed = layoutVerdicts(verdicts, layout);
    expect(placed.map(({ node }) => node)).toEqual(verdicts.map(({ node }) => node));
    for (const { node, box } of placed) {
      const others = placed.filter((one) => one.node !== node).map((one) => one.box);
      expect([...labelObstacles(layout), ...others].filter((other) => boxesOverlap(box, other))).toEqual([]);
      const distances = layout.servers.map(({ centre }) => distanceToBox(centre, box));
      expect(distances[ids.indexOf(node)]).toBeLessThan(2 * Math.min(...distances));
    }
  }
});

it('tells a verdict without room in sentences that say whose terms they compare', () => {
  const told = (moment: Moment, hasTerms = true) =>
    verdictsOf(moment).map((verdict) => verdictSentence(verdict, hasTerms));
  const refused = atEnd(`${SETUP}\ndisconnect n3\n${LED}\ncrash n1\nconnect n3\ntimeout n3\ntimeout n3\nwait 15`);
  expect(told(refused)).toEqual([
    'n2 doesn’t vote for n3 in term 2: n3’s log (empty) is older than its own (entry 1, term 1).',
  ]);
  expect(told(refused, false)).toEqual(['n2 doesn’t vote for n3.']);
  expect(told(atEnd(`${SETUP}\n${LED}\ncrash n2, n3\ncall c1 put x 1 to n1\nwait 200`))).toEqual([
    'n1 can’t commit entry 2: it’s confirmed by 1 of 3, which is no majority.',
  ]);
});

it('keeps the counts on the small stage of a projector', () => {
  const moment = atStop('replace-servers', 6);
  const ids = serversOf(moment.world).map(({ id }) => id);
  const layout = layoutStage([{ group: 0, ids }], [], { width: 333, height: 360, isAlone: true });
  const shapes = layoutVerdicts(verdictsOf(moment), layout).flatMap((one) => one.shapes);
  const texts = shapes.flatMap((shape) => (shape.kind === 'text' ? [shape.text] : []));
  expect(texts.join(' ')).toBe('✗ Steps down hears 1 of 3 old: no majority hears 3 of 3 new');
});

it('hides a client’s earlier read only at the question about its next one', () => {
  // This released text sends the request only after its question.
  const moments = momentsOf(LINKED_TEXTS['safe-reads']?.find(({ revision }) => revision === 'dl_W')?.text ?? '');
  const isHidden = (stop: number) => {
    const { world } = moments.find((moment) => moment.world.director.stop?.number === stop) as Moment;
    return looksLikeAnswer(lastOperations(world.operations, ['c1', 'c2']).c1, world);
  };
  expect([7, 8, 9, 10].filter(isHidden)).toEqual([9]);
});
