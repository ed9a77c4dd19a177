// The card of a recorded step shows only what that step of the recording has, although the replay infers more.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { buildStepCard } from '../../ui/views/inspector/step/stepCard.ts';
import type { RecordedStep } from '../importers/recording.ts';
import { openRecordingBytes } from '../importers/traceSteps.fixture.ts';
import { recordedRun } from '../replay/recordedRun.ts';

function recordedFields(step: RecordedStep): string[] {
  if (step.kind === 'state') return Object.keys(step.is);
  if (step.kind === 'crash' || step.kind === 'boot') return ['status'];
  return step.kind === 'applied' || step.kind === 'restored' ? ['lastApplied'] : [];
}

/** The fields that the sample lab's messages have. `verdict` stands for `success`. */
const MESSAGE_FIELD =
  /^(term|(prevLog|lastLog|lastIncluded)(Index|Term)|entries|leaderCommit|success|voteGranted|verdict|conflictIndex)$/;

for (const name of ['ok-agreement', 'ok-restart', 'ok-snapshot', 'ok-unreliable', 'bug-append-cuts-log'])
  for (const lacking of ['nothing', 'votedFor', 'log', 'nextIndex', 'currentTerm', 'commitIndex']) {
    const suite = longUnless(name === 'ok-agreement' && lacking === 'nextIndex');
    it(`the cards of ${name} claim nothing unrecorded if it lacks ${lacking}`, suite, () => {
      const bytes = readFileSync(new URL(`../importers/testdata/${name}.ndjson.gz`, import.meta.url));
      const recording = openRecordingBytes(bytes, { [`server.${lacking}`]: null });
      const run = recordedRun(recording);
      const shown = new Set<string>();
      const unrecorded = new Set<string>();
      let before = run.start;
      for (const step of recording.steps) {
        const { world, events } = run.step(before);
        const { occasion, got, sent, changed } = buildStepCard({ before, world, events }, recording);
        expect([occasion, got.length, sent.length]).toEqual([
          null,
          +(step.kind === 'arrived'),
          +(step.kind === 'sent'),
        ]);
        for (const { label } of changed.flatMap(({ facts }) => facts)) {
          shown.add(label);
          if (label === lacking || !recordedFields(step).includes(label)) unrecorded.add(`${step.kind}: ${label}`);
        }
        for (const { label } of [...got, ...sent].flatMap(({ fields }) => fields))
          if (!MESSAGE_FIELD.test(label)) unrecorded.add(`message: ${label}`);
        before = world;
      }
      expect([...unrecorded]).toEqual([]);
      const wanted = [
        'role',
        'currentTerm',
        'votedFor',
        'log',
        'commitIndex',
        'lastApplied',
        'nextIndex',
        'matchIndex',
      ];
      expect([...shown]).toEqual(expect.arrayContaining(lacking === 'nothing' ? wanted : ['role']));
    });
  }
