// Why a MapReduce job can't start.
import { JOB_LIMITS, type MissingInput } from '../model/mapreduce.ts';
import { byCode } from './coded.ts';

export const missingInputText = byCode<MissingInput>({
  'not-loaded': ({ name }) => `The text ${name} hasn’t been loaded.`,
  'too-large': ({ name, bytes }) => `The text ${name} has ${bytes} bytes and the limit is ${JOB_LIMITS.handed}.`,
  'other-text': ({ name, digest, wanted }) =>
    `This is a different text ${name}: its digest is ${digest} instead of ${wanted}.`,
  'code-not-run': () => 'Its map and reduce functions haven’t run on this input yet, and only you can start them.',
});
