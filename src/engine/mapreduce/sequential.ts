// Runs a job in one simple loop, like the labs' sequential program. The distributed job's output is compared with this result.

import type { JobPlan, JobSetup } from '../../model/jobs/mapreduce.ts';
import type { JobMismatch } from '../../model/problems/mismatch.ts';
import { mergeDocumentParts, parseDocuments } from './documents.ts';
import { type JobFunctions, jobFunctionsOf } from './jobs.ts';
import { formatRecord } from './records.ts';

/** Returns the job's expected output lines, sorted. `inputs` are the texts of its splits. */
export function expectedOutputLines(job: JobSetup, plan: JobPlan, inputs: readonly string[]): string[] {
  const functions = jobFunctionsOf(job);
  const lines = functions ? run(functions, inputs) : customLines(plan);
  return lines.sort();
}

function run({ map, reduce }: JobFunctions, inputs: readonly string[]): string[] {
  const values: Record<string, string[]> = Object.create(null);
  for (const { name, text } of mergeDocumentParts(inputs.flatMap((input) => parseDocuments(input, '')))) {
    map(name, text, (key, value) => {
      values[key] ??= [];
      values[key].push(value);
    });
  }
  return Object.keys(values).flatMap((key) =>
    reduce(key, values[key] ?? []).map((result) => formatRecord(key, result)),
  );
}

function customLines({ results }: JobPlan): string[] {
  return Object.entries(results?.reduces ?? {}).map(([key, { output }]) => formatRecord(key, output));
}

/** Returns the first difference between a job's outputs and the expected lines, or null if they match. */
export function findOutputMismatch(expected: readonly string[], outputs: readonly string[]): JobMismatch | null {
  const found = outputs.flatMap((text) => text.match(/[^\n]*\n|[^\n]+$/g) ?? []).sort();
  for (let i = 0; i < Math.max(found.length, expected.length); i++) {
    const [is, should] = [found[i], expected[i]];
    if (is === should) continue;
    if (
      is &&
      should &&
      is.split('\t')[0] === should.split('\t')[0] &&
      !expected.includes(is) &&
      !found.includes(should)
    )
      return should < is
        ? { code: 'line-missing', line: should, found: is }
        : { code: 'line-unexpected', line: is, expected: should };
    if (is === undefined || (should !== undefined && should < is)) return { code: 'line-missing', line: should ?? '' };
    if (should === undefined || is < should) return { code: 'line-unexpected', line: is };
  }
  return null;
}
