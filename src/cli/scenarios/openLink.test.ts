import { afterEach, describe, expect, it, vi } from 'vitest';
import { LONG } from '../../../scripts/suites.ts';
import { loadJobBook } from '../../content/books/books.ts';
import { QUESTIONS } from '../../content/questions/questions.ts';
import { scenarioOfClip } from '../../content/questions/runs.ts';
import { stateFingerprint } from '../../engine/base/stateFingerprint.ts';
import { findClip } from '../../engine/trials/findClip.ts';
import { scenarioOfLink } from '../../links/link.ts';
import { formatServerStates, PINNED_MOMENTS, PINNED_STOPS } from '../../links/pinnedMoments.fixture.ts';
import { clipResult } from '../../model/scenario/clip.ts';
import { BUG_TEXTS } from '../../wording/bugs/bugTexts.ts';
import { readPageContent } from '../page/readPageContent.ts';
import { readLinkArgument, readRunLink, runToLinkedMoment } from './openLink.ts';
import { setUserRulesEnabled } from './userCode.ts';

afterEach(() => void vi.restoreAllMocks());

async function open(word: string) {
  const warnings = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const link = await readRunLink(word);
  const read = scenarioOfLink(link);
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  await setUserRulesEnabled(read.scenario, true);
  const { world } = runToLinkedMoment(
    link,
    read.scenario,
    { until: null, data: await loadJobBook(read.scenario.setup) },
    true,
  );
  return { world, warning: warnings.mock.calls.map(([text]) => text).join('') };
}

const MOVED = `A link of a release no longer shows its moment. Undo what changed the run or the fingerprint.
Only a corrected wrong result may move it: see "Links" in docs/design/page.md`;

describe('a link in the shell', () => {
  it.each(PINNED_MOMENTS)('shows its moment: $what', async ({ hash, time, servers }) => {
    const { world, warning } = await open(`https://example.org/${hash}`);
    expect([world.now, formatServerStates(world), warning], MOVED).toEqual([time, servers, '']);
  });

  it.each(PINNED_STOPS)('shows its stop: $says', async ({ hash, says }) => {
    const { world, warning } = await open(hash);
    expect([world.director.stop?.action.text, warning], MOVED).toEqual([says, '']);
  });

  it('ignores the language that it names for the page', () => {
    for (const word of ['#v=1&p=terms&lang=zh', 'https://example.org/?lang=zh#v=1&p=terms'])
      expect(readLinkArgument(word)).toEqual(readLinkArgument('#v=1&p=terms'));
  });

  it('leads to a stop, past the goals before it, or to the last one', async () => {
    const text = 'raft 1\nstop A\ngoal B {\nreach count of down = 1\nsolve crash n1\n}\nwait 9\nstop C\nwait 9\nend\n';
    for (const stop of [3, 9]) {
      const { world } = await open(`#v=1&stop=${stop}&t=${encodeURIComponent(text)}`);
      expect(world.director.stop).toMatchObject({ number: 3, step: world.step });
    }
  });

  it('runs to the end if it names no moment', async () => {
    expect((await open('#v=1&t=raft+1%0Await+70%0Aend')).world.now).toBe(70);
  });

  it('says that a correction may have changed the run, if an earlier release made it', async () => {
    // In that release, a slower clock didn't slow the timers that were running.
    const { warning } = await open('#v=1&e=2&p=slow-clock&at=100.440');
    expect(warning).toMatch(/step 100 is at 0\.440 s\. Here it’s at 0\.614 s\..*has been corrected/);
  });

  it('says why it can’t be opened', () => {
    expect(() => readLinkArgument('#v=1')).toThrow(/no scenario in it.*single quotes/);
    expect(() => readLinkArgument('#v=1&p=figure8')).toThrow(/no scenario called "figure8"/);
    expect(() => readLinkArgument('#v=1&p=constructor')).toThrow(/no scenario called "constructor"/);
    expect(() => readLinkArgument('#v=1&r=AAAA&p=figure-8')).toThrow(/this version doesn’t have/);
  });
});

describe('a question’s link in the shell', () => {
  async function expectMoments(questions: typeof QUESTIONS) {
    for (const { id, clip } of questions) {
      if (!clip) continue;
      const scenario = scenarioOfClip(clip, BUG_TEXTS);
      const result = clipResult(findClip(scenario, clip, await loadJobBook(scenario.setup)));
      const { world, warning } = await open(`#v=1&q=${id}`);
      const wanted = [result.step, stateFingerprint(result.world), ''];
      expect([world.step, stateFingerprint(world), warning], id).toEqual(wanted);
    }
  }

  it('runs to the moment of the answer', () => expectMoments(QUESTIONS.slice(0, 5)));
  it('does so for every question', LONG, () => expectMoments(QUESTIONS.slice(5)));

  it('gives the answer if no run shows it, and names an unknown id', async () => {
    const id = 'raft-and-paxos';
    await expect(readRunLink(`#v=1&q=${id}`)).rejects.toThrow(/^No run shows the answer to this question\. \S/);
    await expect(readRunLink('#v=1&q=constructor')).rejects.toThrow('no question called "constructor"');
  });
});

it.each([
  ['v=1&chart=measure-reads&runs=500', /opens a chart.*raft-playground open.*scenario measure-reads --seeds 1\.\.500/],
  ['v=1&task=2', /drawn logs.*raft-playground open/],
])('"scenario" says what %s is, and "open" takes it', async (link, says) => {
  expect(() => readLinkArgument(`#${link}`)).toThrow(says);
  expect(await readPageContent(`#${link}`)).toEqual({ link });
});
