// The stage of a MapReduce job: the ring's picture with the coordinator, the workers and the store.

import { t } from '../../../translations/translate.ts';
import { JobMarks } from './JobCards.tsx';
import { jobWires, layoutJob } from './layoutJob.ts';
import type { StageLayout } from './places.ts';
import { type JobPicture, Ring, type RingProps } from './Ring.tsx';

const JOB: JobPicture = { layout: layoutJob, wires: jobWires, Marks: JobMarks, Legend: JobLegend };

/** The picture of a run with a job. */
export default function JobStage(props: RingProps) {
  return <Ring {...props} job={JOB} />;
}

// What the colours of a job mean, in the room under the words of a wide stage.

/** Nothing where something else stands in that room. */
export function JobLegend({ layout, unit }: { readonly layout: StageLayout; readonly unit: number }) {
  const { narrow, cards, size } = layout;
  if (narrow || size.height < 300 || cards.some(({ x }) => x < LEFT + WIDTH)) return null;
  return (
    <dl className="job-legend" style={{ left: LEFT * unit, width: WIDTH * unit }}>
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

/** Its place and its width, in stage units. */
const [LEFT, WIDTH] = [22, 330];
