import { loadJobBook } from '../../../../content/books/books.ts';
import { PRESETS } from '../../../../content/presets/presets.ts';
import { randomCommand, seededRandomInt } from '../../../../engine/tests/randomCommand.fixture.ts';
import { MARKING_STEPPER, simulatedSource } from '../../../../engine/timeline/source.ts';
import { read } from '../../../session/page.fixture.ts';

const BOOK = await loadJobBook(read('raft 1\njob wordcount').setup);

/** With a seed, a random command by hand comes every 40 steps. */
export function* stepsOf(text: string, count: number, seed?: number) {
  const source = simulatedSource(read(text), MARKING_STEPPER, BOOK);
  let before = source.start;
  for (let round = 1; round <= count; round++) {
    const isByHand = seed !== undefined && round % 40 === 0;
    const { world, events } = isByHand
      ? source.perform(before, randomCommand(before, seededRandomInt(`card ${seed}`, round)), before.now, 0)
      : source.step(before);
    if (world.step === before.step) continue;
    yield { before, world, events, isByHand };
    before = world;
  }
}

export const presetStep = (preset: string, step: number) =>
  [...stepsOf(PRESETS.find(({ id }) => id === preset)!.text, step)].at(-1)!;
