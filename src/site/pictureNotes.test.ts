import { expect, it } from 'vitest';
import { builtInScenario } from '../content/builtInScenario.ts';
import { runTrial } from '../engine/trials/trial.ts';
import { pictureNotes } from './pictureNotes.ts';

it.each([
  ['wait 1', []],
  ['partition n1 n2 | rest', ['The network is split: n1 n2 | n3 n4 n5']],
  ['disconnect n2', ['The network is split: n1 n3 n4 n5 | n2']],
  ['cut n1 > n2', ['Some links between the servers are cut.']],
  [
    'call c1 put x 1; call c4 get x; await answered; call c3 put x 2; await answered; call c2 get x; await answered; call c1 get y',
    ['Client c3: put x 2 → ok', 'Client c2: get x → 2', 'Client c1 is waiting: get y'],
  ],
])('describes the world after %s', (script, notes) => {
  const { world } = runTrial(builtInScenario(`raft 1\nclerks 4\nawait leader\n${script}\nend`), { until: null });
  expect(pictureNotes(world).map(({ text, code }) => `${text} ${code}`.trim())).toEqual(notes);
});
