import { expect, it } from 'vitest';
import { builtInScenario } from '../../../content/builtInScenario.ts';
import { findMeasurement } from '../../../content/presets/measurements.ts';
import { dotDetails } from '../../../engine/trials/measurement.ts';
import { slowestDot } from '../../../model/measure/statistics.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { dotScenario } from '../../../scenario/rows.ts';
import { chartMeasures, measureLabel } from './chartInfo.ts';
import { termsText } from './dotText.ts';
import { rowNames, sharedSettingsText } from './settingsText.ts';

const chart = (idOrSetup: string): Scenario =>
  builtInScenario(findMeasurement(idOrSetup)?.text ?? `raft 1\n${idOrSetup}\nmeasure read = now\n`);

it.each([
  ['measure-reads', 'Time of a read', 'through the log | with ReadIndex | with a lease'],
  ['measure-lost-messages', 'New terms', 'neither | CheckQuorum | PreVote | PreVote  CheckQuorum'],
  ['vary read-index on | lease-reads on  bug vote-twice', 'read', 'read-index on | lease-reads on  bug vote-twice'],
])('names the measure and the rows of %s', (id, measure, rows) => {
  expect([chartMeasures(chart(id)).map(measureLabel), rowNames(chart(id)).join(' | ')]).toEqual([[measure], rows]);
});

it.each([
  ['measure-reads', 'Setup: latency 4 to 6 ms, disk write 2 to 7 ms.'],
  ['measure-etcd-failover', 'Setup: latency 1 to 2 ms, disk write 2 to 7 ms.'],
  ['loss 5%\nvary latency 1 | latency 2', 'Setup: disk write 0 ms, 5% of messages lost.'],
  ['profile labs\nvary disk 1 | disk 2', ''],
])('names what all rows of %j share', (id, text) => {
  expect(sharedSettingsText(chart(id))).toBe(text);
});

it('takes no pre-vote for a term without a winner', () => {
  expect(termsText(dotDetails(dotScenario(chart('measure-lost-messages'), 2, 7)))).toMatch(
    /^n\d was elected in term 1\.$/,
  );
});

it.each([
  [
    [
      [5, 1780],
      [537, 9],
    ],
    { row: 0, seed: 2 },
  ],
  [[[3], [null], [0]], { row: 1, seed: 1 }],
  [[[], []], null],
])('of the rows %j, picks the slowest run of all', (values, picked) => {
  expect(
    slowestDot(
      values.map((row) => row.map((x, i) => ({ seed: i + 1, values: { x } }))),
      'x',
    ),
  ).toEqual(picked);
});
