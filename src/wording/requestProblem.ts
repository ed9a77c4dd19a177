// Why the engine didn't carry out a request, in sentences.
import type { RequestProblem } from '../model/requestProblem.ts';
import { byCode } from './coded.ts';
import { mismatchText } from './mismatch.ts';
import { noMilestoneText } from './noMilestone.ts';
import { problemText } from './recordingFile.ts';
import { refusalText } from './refusal.ts';
import { secondsText, sentences } from './richText.ts';

export const requestProblemText = byCode<RequestProblem>({
  'no-scenario': () => 'No scenario is loaded yet. Load one first.',
  'not-a-recording': () => 'Only a recording can be continued.',
  'no-recording': () => 'No recording is open.',
  'no-file': () => 'No file has been read.',
  'no-goal': () => 'No goal is open here.',
  'nothing-to-undo': () => 'There is nothing to undo on this branch.',
  'nothing-to-redo': () => 'There is nothing to redo.',
  'no-such-branch': () => 'That branch no longer exists.',
  refused: ({ refusal }) => refusalText(refusal),
  'no-milestone': ({ kinds, forward, horizon, servers, shards }) =>
    noMilestoneText(kinds, forward, horizon, { servers, shards }),
  'line-does-not-apply': ({ horizon }) => `This line of Figure 2 doesn’t apply in the next ${horizon / 1000} s.`,
  'never-true': ({ limit, mismatch }) =>
    mismatch === null
      ? `This is already true, and it doesn’t become true again before ${secondsText(limit)} s.`
      : sentences(`This still isn’t true at ${secondsText(limit)} s.`, mismatchText(mismatch)),
  'unreadable-file': ({ name, problem }) => problemText(name, problem),
  'not-loaded': () => 'This part of the page couldn’t be loaded. Check your connection, and try again.',
  'engine-bug': ({ error }) => `The engine made a mistake (${error}). Load the scenario again to continue.`,
});
