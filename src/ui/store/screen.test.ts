import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { AREA_IDS } from './areas.ts';
import { selectArea, selectIsPresenting } from './selectors.ts';
import { pageStore } from './store.ts';
import { openTab, setPresenting, setSheet, showArea } from './view.ts';

const MOVES: readonly (() => void)[] = [
  ...AREA_IDS.map((area) => () => showArea(area)),
  () => setPresenting(true),
  () => setPresenting(false),
  () => setSheet({ kind: 'practice', seed: 1 }),
  () => openTab('logs'),
  () => openTab('events'),
  () => pageStore.setState({ lastDebugScreen: { kind: 'recording' } }),
];

it('reaches every area from any screen, and returns from a presentation', async () => {
  const reset = (): void => pageStore.setState(pageStore.getInitialState());
  onTestFinished(reset);
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...MOVES)), fc.constantFrom(...AREA_IDS), (moves, id) => {
      reset();
      for (const move of moves) move();
      const goesOn = selectIsPresenting(pageStore.getState()) && (id === 'learn' || id === 'play');
      showArea(id);
      expect(selectIsPresenting(pageStore.getState())).toBe(goesOn);
      expect(selectArea(pageStore.getState())).toBe(goesOn ? 'learn' : id);
      setPresenting(false);
      expect(selectArea(pageStore.getState())).toBe(id);
      const { screen } = pageStore.getState();
      expect(screen.kind).not.toBe('recording'); // none is loaded
      setPresenting(true);
      setPresenting(false);
      expect(pageStore.getState().screen).toBe(screen);
    }),
  );
});
