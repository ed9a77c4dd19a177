// Measures how much a job's tasks read, before the job runs.
import type { JobData, JobSetup, TaskSizes } from '../../model/jobs/mapreduce.ts';
import { planJob } from './plan.ts';
import { runTask } from './task.ts';

/** A user's code hasn't run yet, so its job is taken as a word count in which one reduce task gets all records. */
export function largestTasks(wanted: JobSetup, data: JobData): TaskSizes {
  const job: JobSetup = wanted.name === 'custom' ? { ...wanted, name: 'wordcount', reduces: 1 } : wanted;
  const { plan, files } = planJob(job, data);
  const parts = files.map(({ text }, number) => runTask({ job, plan, task: { kind: 'map', number } }, [text]));
  const reduces = Array.from({ length: job.reduces }, (_, reduce) =>
    parts.reduce((sum, row) => sum + (row[reduce]?.bytes ?? 0), 0),
  );
  return { map: Math.max(0, ...files.map(({ bytes }) => bytes)), reduce: Math.max(...reduces) };
}
