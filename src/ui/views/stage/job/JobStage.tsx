// The stage of a MapReduce job, with the coordinator, the workers and the store.

import { t } from '../../../../translations/translate.ts';
import { ClusterDrawing, type ClusterDrawingProps, type JobDrawingParts } from '../ClusterDrawing.tsx';
import { JobCards } from './JobCards.tsx';
import { jobLinkShapes } from './jobCurves.ts';
import { layoutJob } from './layoutJob.ts';

const JOB: JobDrawingParts = { layout: layoutJob, wires: jobLinkShapes, Marks: JobCards };

export default function JobStage(props: ClusterDrawingProps) {
  return <ClusterDrawing {...props} job={JOB} />;
}

/** Explains the job's colours, at the end of the caption. */
export function JobLegend() {
  return (
    <dl className="job-legend">
      <dt>
        <i className="map" />
      </dt>
      <dd>{t`map task: reads a split, writes a file for each reduce task`}</dd>
      <dt>
        <i className="reduce" />
      </dt>
      <dd>{t`reduce task: reads a file from each map task, writes the output`}</dd>
      <dt>
        <i className="idle" />
        <i className="running" />
        <i className="done" />
      </dt>
      <dd>{t`free, running, done`}</dd>
    </dl>
  );
}
