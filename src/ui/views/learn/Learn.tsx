// The Learn area: one sentence at a time beside the cluster, at the reader's pace.
import { X } from 'lucide-react';
import type { CSSProperties } from 'react';
import { serversOf } from '../../../model/world.ts';
import { Figure2, Inspector, Logs, Slot, Stage } from '../../LazyViews.tsx';
import { selectSelection, selectTab, selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openTab } from '../../store/view.ts';
import { Header } from './Header.tsx';
import { Lesson } from './Lesson.tsx';
import './learn.css';

export default function Learn() {
  const world = usePage(selectWorld);
  const selection = usePage(selectSelection);
  const servers = world ? serversOf(world) : [];
  const hasEntries = servers.some(({ raft: { log } }) => log.base + log.entries.size > 0);
  const hasFigure2 = usePage(selectTab) === 'figure2';
  return (
    <main className="page-main learn">
      <div className="learn-grid" style={{ '--servers': servers.length } as CSSProperties}>
        <section className="lesson" aria-label="Lesson">
          <Header />
          {world && <Lesson world={world} />}
          {selection && (
            <div className="lesson-selected">
              <Slot name="What is selected" view={Inspector} />
            </div>
          )}
        </section>
        <Slot name="The cluster" view={Stage} />
        {hasFigure2 ? (
          <div className="learn-rules">
            <h3>
              The rules: Figure 2 of the Raft paper
              <button
                type="button"
                className="button bare small icon"
                aria-label="Close"
                onClick={() => openTab('logs')}
              >
                <X aria-hidden />
              </button>
            </h3>
            <Slot name="Figure 2" view={Figure2} />
          </div>
        ) : (
          hasEntries && (
            <div className="learn-logs">
              <Slot name="The logs" view={Logs} />
            </div>
          )
        )}
      </div>
    </main>
  );
}
