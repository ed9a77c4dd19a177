// One line about a MapReduce job: its name, and whether the output is correct.

import { Check, TriangleAlert } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import type { JobFileCounts } from '../../../model/jobs/jobFileCounts.ts';
import type { World } from '../../../model/world.ts';
import { perLanguage, t } from '../../../translations/translate.ts';
import { jobTitle } from '../../../wording/jobs/jobTitle.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { session } from '../../app/pageSession.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';

/** The header of the MapReduce tab. `children` go at its end. */
export function JobSummary(props: {
  readonly world: World;
  readonly files: JobFileCounts;
  readonly children: ReactNode;
}) {
  const { world, files, children } = props;
  const { job } = world.setup;
  const { doneAt } = world.tally;
  const verdict = useVerdict(world, files);
  if (!job) return null;
  return (
    <header className="job-head">
      <div className="job-head-start">
        <p className="job-title">
          <b>{jobTitle(job)}</b>{' '}
          {doneAt !== null && <span className="faint number">{t`done in ${durationText(doneAt)}`}</span>}
        </p>
        {verdict === null ? null : <OutputVerdict verdict={verdict} />}
      </div>
      <div className="job-head-end">
        {children}
        <Button className="small" onClick={() => openDialog('job')}>{t`New job…`}</Button>
      </div>
    </header>
  );
}

/** Says that the job's output is correct, or where it is wrong. */
function OutputVerdict({ verdict }: { readonly verdict: JobResult }) {
  useAnnouncement(verdict.text);
  return (
    <p className={`job-verdict ${verdict.equal ? 'equal' : 'differs'}`} title={verdict.text}>
      {verdict.equal ? <Check aria-hidden="true" /> : <TriangleAlert aria-hidden="true" />}
      <span>{verdict.text}</span>
    </p>
  );
}

/** Whether the job's output equals the output of a sequential run. */
interface JobResult {
  readonly equal: boolean;
  readonly text: string;
}

/** Verdicts are cached by the files object, which stays the same until a file is written. */
const verdictCache = perLanguage(() => new WeakMap<JobFileCounts, JobResult>());

/** Asks the engine whether the finished job's output is correct. Returns null until the job is done and checked. */
function useVerdict(world: World, files: JobFileCounts): JobResult | null {
  const isDone = world.tally.doneAt !== null;
  const [, setAsked] = useState(0);
  useEffect(() => {
    if (!isDone || verdictCache().has(files)) return;
    let isWanted = true;
    void session.holds({ kind: 'output matches' }).then((answer) => {
      if (!isWanted || answer === null) return;
      verdictCache().set(files, verdictOf(answer));
      setAsked((n) => n + 1);
    });
    return () => {
      isWanted = false;
    };
  }, [isDone, files]);
  return isDone ? (verdictCache().get(files) ?? null) : null;
}

function verdictOf(answer: { readonly instead: string | null }): JobResult {
  return answer.instead === null
    ? { equal: true, text: t`The output is the same as that of a sequential run.` }
    : { equal: false, text: answer.instead };
}
