// Starts the job of the form. The form stays open during the downloads, so no press reaches the run before it.
import { useEffect, useRef, useState } from 'react';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { session } from '../../app/pageSession.ts';
import { jobDataFor, lacksBook } from '../../session/jobData.ts';
import { openDialog, openTab } from '../../store/view.ts';
import { withSpeedFor } from './jobDraft.ts';

interface JobStart {
  readonly status: 'idle' | 'loading' | 'failed';
  start(scenario: Scenario): Promise<void>;
  /** Drops a job that is still downloading. Closing the form does that too. */
  cancel(): void;
}

export function useJobStart(): JobStart {
  const [status, setStatus] = useState<JobStart['status']>('idle');
  const wanted = useRef<Scenario | null>(null);
  useEffect(
    () => () => {
      wanted.current = null;
    },
    [],
  );

  async function start(scenario: Scenario): Promise<void> {
    const isWanted = (): boolean => wanted.current === scenario;
    wanted.current = scenario;
    setStatus('loading');
    const data = await jobDataFor(scenario);
    if (!isWanted()) return;
    if (lacksBook(scenario, data)) return setStatus('failed');
    const sizes = scenario.setup.job && (await session.taskSizes(scenario.setup.job, data));
    if (!isWanted()) return;
    openDialog(null);
    openTab('mapreduce');
    await session.load(sizes ? withSpeedFor(scenario, sizes) : scenario, { autoplay: true });
  }

  function cancel(): void {
    wanted.current = null;
    setStatus('idle');
  }

  return { status, start, cancel };
}
