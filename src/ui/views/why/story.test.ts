// Every bug's own scenario has a short picture with both facts and the wrong decision, and each mark has a label.
import { expect, it } from 'vitest';
import { bySuite } from '../../../../scripts/suites.ts';
import { loadJobBook } from '../../../content/books/books.ts';
import { explainedBug } from '../../../engine/timeline/bugRun.fixture.ts';
import { firstRunDifference } from '../../../engine/trials/compare.ts';
import { DEFAULT_JOB } from '../../../model/jobs/mapreduce.ts';
import { BUG_IDS, type BugId } from '../../../model/scenario/setup.ts';
import { withoutBugs } from '../../../scenario/withoutBugs.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { mistakeLabel } from '../../../wording/events/mistakeLabel.ts';
import { isWrongEvent } from '../../figures/decisionTexts.ts';
import { labelOf } from '../../figures/eventLabel.ts';
import { layoutPicture } from './layoutPicture.ts';
import { pictureOf, presentIn } from './picture.ts';

const BOOKS = await loadJobBook({ job: DEFAULT_JOB });

/** No event sets the first configuration of a group, and one write to a final name is enough to break Atomic Output. */
const WITH_ONE_FACT: readonly BugId[] = ['skip-configs', 'append-output'];

/** In their scenarios, these bugs decide wrongly before the decision that breaks the invariant. */
const REPEATING: readonly BugId[] = [
  'no-log-check',
  'only-terms-compared',
  'longer-log-wins',
  'stale-acks',
  'lease-from-answer',
  'no-announcement',
];

for (const [cases, suite] of bySuite(BUG_IDS, (_, i) => i % 10 === 0))
  it.each(cases)('the picture of %s has its facts and the wrong decision that Compare names', suite, (bug) => {
    const { scenario, explanation } = explainedBug(bug, BOOKS);
    const { marks, asked } = pictureOf(explanation);
    const isWrong = marks.map(({ main }) => main.wrong !== undefined);
    const facts = marks.filter(({ isFact }) => isFact);
    if (BUG_TEXTS[bug].alarm === null) expect([isWrong[0], facts]).toEqual([true, []]);
    else expect(facts).toHaveLength(WITH_ONE_FACT.includes(bug) ? 1 : 2);
    expect(isWrong).toContain(true);
    expect(asked).toBe(marks.length);
    expect(marks.length).toBeLessThanOrEqual(9);
    expect(marks.filter((mark) => !labelOf(mark, null)).map(({ main }) => main.type)).toEqual([]);
    // A mark that is only the nearest event to the mistake would read as correct.
    for (const { main } of marks) if (main.wrong && !isWrongEvent(main)) expect(mistakeLabel(main)).not.toBeNull();
    // Compare names a bug's first wrong decision. The picture may have a later one of its kind, which led to the violation.
    const request = { scenario, other: withoutBugs(scenario), until: explanation.event.at, data: BOOKS };
    const cause = firstRunDifference(request)?.cause;
    const wrong = marks.flatMap(({ main }) => (main.wrong ? main : []));
    if (REPEATING.includes(bug)) expect(wrong.map(({ type }) => type)).toContain(cause?.type);
    else expect(wrong).toContainEqual(cause);
  });

it.each([
  ['half-quorum', [{ verb: 'leads term 1', evidence: { have: 2, of: 4 }, isWrong: true }]],
  [
    'log-before-term',
    [
      { verb: 'begins a disk write', evidence: { words: [{ text: 'up to entry 1' }] }, isWrong: false },
      { verb: 'crashes and restarts', evidence: { words: [{ text: 'log on disk, term 1 not' }] }, isWrong: true },
    ],
  ],
] as const)('the picture of %s ends with its mistake', (bug, ending) => {
  const { marks } = pictureOf(explainedBug(bug, BOOKS).explanation);
  const labels = marks.map((mark) => ({ ...labelOf(mark, null), isWrong: mark.main.wrong !== undefined }));
  expect(labels.slice(-ending.length)).toMatchObject(ending);
  expect(labels.filter(({ isWrong }) => isWrong)).toHaveLength(1);
});

const FORGOTTEN_VOTE = pictureOf(explainedBug('vote-not-durable', BOOKS).explanation);

it('a forgotten vote can be read from the labels, and a bracket joins the two votes', () => {
  const own = FORGOTTEN_VOTE.marks.filter(({ lane }) => lane === 'n2');
  expect(own.map((mark) => labelOf(mark, null))).toMatchObject([
    { verb: 'votes for n1', evidence: { words: [{ text: 'term 1' }] } },
    { verb: 'crashes and restarts', evidence: { words: [{ text: 'without its vote' }] } },
    { verb: 'votes for n3', evidence: { words: [{ text: 'term 1' }] } },
  ]);
  const size = { width: 80, height: 20 };
  const rows = FORGOTTEN_VOTE.marks.map((_, i) => ({ y: 50 * i, label: size, name: size }));
  const { bracket, marks } = layoutPicture(FORGOTTEN_VOTE, { width: 500, rem: 16, rows });
  const end = { x: 499, y: rows.at(-1)?.y };
  const votes = [own[0], own[2]].map((mark) => marks[(mark?.number ?? 0) - 1]);
  expect(bracket).toEqual(votes.map((vote) => [vote, { x: 499, y: vote?.y }, end]));
});

it.each([
  [2, { at: [], after: 0 }],
  [3, { at: [1, 2], after: null }],
  [4, { at: [], after: 2 }],
  [5, { at: [3], after: null }],
  [99, { at: [], after: 6 }],
])('step %d has its place in the picture', (step, present) => expect(presentIn(FORGOTTEN_VOTE, step)).toEqual(present));

it('blames the lease that is kept, and not the transfer', () => {
  const { marks } = pictureOf(explainedBug('lease-after-transfer', BOOKS).explanation);
  expect(marks.flatMap(({ main }) => mistakeLabel(main) ?? [])).toEqual(['but keeps its lease']);
});
