// The inspector: everything about what's selected, or an overview of the cluster.
import { lazy, Suspense, useEffect, useRef } from 'react';
import type { World } from '../../../model/world.ts';
import {
  selectBefore,
  selectContinuedFrom,
  selectIsStateless,
  selectPlaying,
  selectRecording,
  selectSelection,
  selectWorld,
} from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Suggestions } from '../../suggestions/Suggestions.tsx';
import { FactList, Section } from './Facts.tsx';
import { overviewFacts, overviewTitle } from './overview.ts';
import { RecordingPanel } from './RecordingPanel.tsx';
import { WhatChanged } from './WhatChanged.tsx';
import './inspector.css';

const loadSelected = () => import('./Selected.tsx');
const Selected = lazy(loadSelected);

/** The panels for a selection are loaded after the first render, before they're needed. */
export default function Inspector() {
  const world = useThrottled('inspector', selectWorld);
  const last = useThrottled('inspector', selectBefore);
  // While time runs, nobody could read the changes.
  const before = usePage(selectPlaying) ? null : last;
  const selection = useThrottled('inspector', selectSelection);
  const isStateless = usePage(selectIsStateless);
  const hasWorld = world !== null;
  useEffect(() => {
    if (hasWorld) void loadSelected();
  }, [hasWorld]);
  const panel = useRef<HTMLElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: scrolls to the top when something else is selected
  useEffect(() => {
    panel.current?.scrollTo(0, 0);
  }, [selection]);
  return (
    <section className="panel inspector more-below" aria-label="Inspector" ref={panel}>
      {world === null ? null : selection && !(isStateless && selection.kind === 'node') ? (
        <Suspense fallback={null}>
          <Selected selection={selection} world={world} before={before} />
        </Suspense>
      ) : (
        <>
          <OverviewPanel world={world} before={before} />
          <WhatChanged />
        </>
      )}
    </section>
  );
}

/** The facts are below the suggestions, because their number changes during playback. */
function OverviewPanel({ world, before }: { readonly world: World; readonly before: World | null }) {
  const isPlaying = usePage(selectPlaying);
  const hasRecording = usePage(selectRecording) !== null;
  const isRecorded = usePage(selectContinuedFrom) === null && hasRecording;
  if (usePage(selectIsStateless)) return <RecordingPanel />;
  return (
    <>
      {hasRecording && <RecordingPanel />}
      {!isRecorded && (
        <>
          <header className="overview-head">
            <h2>Try this</h2>
          </header>
          <Suggestions world={world} />
        </>
      )}
      <Section title={overviewTitle(world)}>
        <FactList
          facts={overviewFacts(world, isPlaying)}
          before={before && before !== world ? overviewFacts(before) : null}
        />
      </Section>
      <p className="secondary">Or click anything to see its details.</p>
    </>
  );
}
