import { expect, it } from 'vitest';
import { runDot } from '../engine/trials/measurement.ts';
import { rowLabels } from '../model/measure/measurement.ts';
import { rowScenario } from '../scenario/rows.ts';
import { builtInScenario } from './builtInScenario.ts';
import {
  MEASURE_SUBJECTS,
  type Recipe,
  recipeOf,
  recipeText,
  settingsToVary,
  withLostMessages,
} from './measureRecipes.ts';

const setupOf = (words: string) => builtInScenario(`raft 1\n${words}\n`).setup;
const measurement = (words: string, subject: string, setting: string) =>
  builtInScenario(recipeText({ setup: setupOf(words), subject, setting } as Recipe));

it.each(Object.entries(MEASURE_SUBJECTS))('measures %s with each of its settings', (subject, { settings }) => {
  expect(settingsToVary(setupOf('clerks 0'), subject as Recipe['subject'])).toEqual(settings);
  const [first] = settings;
  const { ok, values } = runDot(rowScenario(measurement('clerks 0', subject, first), 0), 1);
  expect([ok, values]).toEqual([true, { [subject]: expect.any(Number) }]);
});

it.each([
  ['', 'election', 'election 75..150 | election 150..300 | election 300..600 | election 600..1200'],
  ['heartbeat 75', 'election', 'election 150..300 | election 300..600 | election 600..1200'],
  ['heartbeat 200', 'election', 'election 150..300 | election 300..600 | election 600..1200'],
  ['latency 5..45', 'latency', 'latency 1..2 | latency 10..30 | latency 5..45 | latency 30..40 | latency 50..70'],
  ['loss 5%', 'loss', 'loss 0% | loss 5% | loss 10% | loss 20% | loss 30%'],
  ['', 'disk', 'disk 0 | disk 2..7 | disk 10..20 | disk 30..50'],
  ['nodes 11', 'servers', 'nodes 3 | nodes 5 | nodes 7 | nodes 11'],
  ['profile etcd', 'prevote', 'prevote off | prevote on'],
])('with "%s", varies %s around the present value', (words, setting, rows) => {
  expect(rowLabels(measurement(words, 'downtime', setting)).join(' | ')).toBe(rows);
});

it('keeps the other settings and the bugs, but not the seed', () => {
  const { setup } = measurement('nodes 3  seed 9  disk 4  bug vote-twice', 'write', 'latency');
  expect(setup).toMatchObject({ servers: 3, seed: 1, disk: [4, 4], bugs: [{ bug: 'vote-twice' }] });
});

it('turns off what would make the rows the same', () => {
  const words = 'lease-reads on  follower-reads on';
  const off = { leaseReads: false, followerReads: false, readIndex: false };
  expect(measurement(words, 'read', 'reads').setup).toMatchObject(off);
  expect(measurement(words, 'terms', 'checkQuorum').setup).toMatchObject({ leaseReads: false, checkQuorum: false });
});

it.each([
  ['profile labs', ['election', 'disk', 'servers', 'prevote']],
  ['bug vote-twice on n5', ['election', 'latency', 'loss', 'disk', 'prevote']],
])('with "%s", offers only the settings that can be varied', (words, settings) => {
  expect(settingsToVary(setupOf(words), 'downtime')).toEqual(settings);
});

it.each([
  ['election 400..500  heartbeat 10', 'await leader\nwait 40..49\n'],
  ['election 400..501', 'await leader within 10020\nwait 200..249\n'],
])('with "%s", waits long enough, and crashes anywhere between two heartbeats', (words, lines) => {
  expect(measurement(words, 'downtime', 'disk').source).toContain(lines);
});

it.each([
  '',
  'nodes 3  loss 10%  prevote on  bug vote-twice',
  'lease-reads on  follower-reads on',
  'profile etcd',
  'profile labs',
])('with "%s", reads every form back from its text', (words) => {
  const setup = { ...setupOf(words), clerks: 1 };
  for (const subject of Object.keys(MEASURE_SUBJECTS) as Recipe['subject'][])
    for (const setting of settingsToVary(setup, subject)) {
      const text = recipeText({ setup, subject, setting });
      expect(recipeOf(text.replace(/title .*/, 'title 标题'))).toEqual({ setup, subject, setting });
      expect(recipeOf(text.replace('await leader', 'crash n1\nawait leader'))).toBeNull();
    }
});

it('offers a network on which PreVote has elections to prevent, once', () => {
  const lossy = withLostMessages({ setup: setupOf(''), subject: 'terms', setting: 'prevote' }) as Recipe;
  const [off = 0, on = 0] = [0, 1].map(
    (row) => runDot(rowScenario(builtInScenario(recipeText(lossy)), row), 1).values.terms ?? 0,
  );
  expect(off).toBeGreaterThan(on);
  expect(withLostMessages(lossy)).toBeNull();
});
