// Supplies a MapReduce job's extra data: its input text, and the results of the user's own code.

import { BOOKS, loadJobBook } from '../../content/books/books.ts';
import { type InputTexts, type JobData, NO_JOB_DATA } from '../../model/jobs/mapreduce.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { latestSandboxResults } from '../workers/sandbox.ts';

/** Texts that the user opened, dropped or pasted. They're only in this page's memory: never sent, never stored. */
let ownTexts: InputTexts = {};

/** Keeps an input text under the name by which scenarios refer to it. */
export function addJobInputText(name: string, text: string): void {
  ownTexts = { ...ownTexts, [name]: text };
}

function inputName({ setup: { job } }: Scenario): string | null {
  return job?.input.kind === 'named' ? job.input.name : null;
}

/** Whether a scenario's job reads a text that only this page's memory has. */
export const readsOwnText = (scenario: Scenario): boolean => Object.hasOwn(ownTexts, inputName(scenario) ?? '');

/** Whether a scenario's job reads a book whose download has failed. */
export const lacksBook = (scenario: Scenario, { texts }: JobData): boolean =>
  BOOKS.some(({ name }) => name === inputName(scenario) && !(name in texts));

/** Returns the data for a scenario's job. A missing input text is left out, and the engine reports it. */
export async function jobDataFor({ setup }: Scenario): Promise<JobData> {
  const { job } = setup;
  if (job === null) return NO_JOB_DATA;
  const texts = job.input.kind === 'named' ? await textsFor(setup, job.input.name) : {};
  return { texts, results: latestSandboxResults() };
}

/** Returns the named input text. A user's text overrides a built-in book of the same name. */
async function textsFor(setup: Scenario['setup'], name: string): Promise<JobData['texts']> {
  if (Object.hasOwn(ownTexts, name)) return { [name]: ownTexts[name] ?? '' };
  try {
    return (await loadJobBook(setup)).texts;
  } catch {
    return {}; // the page is offline, and the book isn't cached
  }
}
