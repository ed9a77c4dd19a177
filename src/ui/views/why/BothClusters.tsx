// Plays the two futures of a what-if on one clock, from the moment at which the message is lost.
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Event } from '../../../model/event.ts';
import type { OtherFuture } from '../../../wire/why.ts';
import { ComparedRuns } from '../../lazy/LazyScreens.tsx';
import { createComparison } from '../../sideRuns/comparison.ts';
import { withUserCommands } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { futureTitles } from './Causes.tsx';

const comparison = createComparison(() => pageStore.getState().speed);

export function BothClusters({ asked, future }: { readonly asked: Event; readonly future: OtherFuture }) {
  const { problem } = useStore(comparison.store);
  useEffect(() => {
    const { arrival, loss, userCommands, until } = future;
    const scenario = withUserCommands(pageStore.getState());
    const runs = [
      { step: arrival.step, event: arrival },
      { step: loss.step, event: loss },
    ] as const;
    const difference = { at: loss.at, runs, cause: null };
    void comparison.showBoth(scenario, { ...scenario, userCommands }, difference, Math.max(asked.at, until));
    return comparison.clear;
  }, [asked, future]);
  if (problem) return <p role="alert">{problem}</p>;
  return <ComparedRuns comparison={comparison} titles={futureTitles()} />;
}
