// What a job is called.
import type { JobName, JobSetup } from '../model/mapreduce.ts';
import { count } from './amounts.ts';

/** What each job does, as a title. */
export const JOB_TITLES: Readonly<Record<JobName, string>> = {
  wordcount: 'Word count',
  index: 'Inverted index',
  grep: 'Grep',
  sort: 'Distributed sort',
  urls: 'URL count',
  custom: 'Your own map and reduce',
};

/** `Word count of moby-dick`, `Grep “whale” in moby-dick`. */
export function jobTitle({ name, pattern, input }: Pick<JobSetup, 'name' | 'pattern' | 'input'>): string {
  const what = inputTitle(input);
  if (name === 'grep') return `Grep “${pattern}” in ${what}`;
  return name === 'custom' ? `Your own map and reduce on ${what}` : `${JOB_TITLES[name]} of ${what}`;
}

/** What is read, in a few words. */
export function inputTitle(input: JobSetup['input']): string {
  switch (input.kind) {
    case 'text':
      return 'a short text';
    case 'numbers':
      return count(input.count, 'number');
    case 'named':
      return input.name;
  }
}
