// The stage of a MapReduce job, with the coordinator, the workers and the store.

import { ClusterDrawing, type ClusterDrawingProps, type JobDrawingParts } from '../ClusterDrawing.tsx';
import { JobCards } from './JobCards.tsx';
import { jobLinkShapes } from './jobCurves.ts';
import { layoutJob } from './layoutJob.ts';

const JOB: JobDrawingParts = { layout: layoutJob, wires: jobLinkShapes, Marks: JobCards };

export default function JobStage(props: ClusterDrawingProps) {
  return <ClusterDrawing {...props} job={JOB} />;
}
