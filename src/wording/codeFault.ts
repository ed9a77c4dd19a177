// Why JavaScript that the user has written gave no result.
import type { CodeFault, JobCodeProblem } from '../model/codeFault.ts';
import { byCode } from './coded.ts';
import { missingInputText } from './missingInput.ts';

/** With a `line`, the sentence names it. Only errors that the code throws have one. */
export function codeFaultText(fault: CodeFault, line: number | null = null): string {
  switch (fault.code) {
    case 'thrown': {
      const said = fault.said.replace(/\.+$/, ''); // Some errors have a full stop of their own.
      const error = fault.name === null ? said : `${fault.name}: ${said}`;
      return line === null ? `${error}.` : `${error} (line ${line}).`;
    }
    case 'ends-early':
      return line === null
        ? 'SyntaxError: the code ends too early, so a “}” may be missing.'
        : `SyntaxError: the code ends too early, so a “}” may be missing (line ${line}).`;
    case 'too-slow':
      return 'It takes too long.';
    case 'returned-function':
      return 'It returned a function instead of a value.';
    case 'returned-no-number':
      return `It returned ${fault.value}.`;
  }
}

/** For the code of an exercise that has failed in one of its cases. */
export function failedCallText(fault: CodeFault, line: number | null): string {
  return line === null
    ? `Your code failed: ${codeFaultText(fault)}`
    : `Your code failed in line ${line}: ${codeFaultText(fault)}`;
}

export function cannotRunText(fault: CodeFault): string {
  return `This code can’t run: ${codeFaultText(fault)}`;
}

const NOT_RUN = {
  code: (why: string) => `The code could not be run: ${why}`,
  map: (why: string) => `The map could not be run: ${why}`,
  reduce: (why: string) => `The reduce could not be run: ${why}`,
};

export const jobCodeText = byCode<JobCodeProblem>({
  'no-input': ({ missing }) => `The job cannot be run. ${missingInputText(missing)}`,
  'no-function': ({ name }) => `There is no function ${name} in the code.`,
  stopped: ({ part, fault }) => NOT_RUN[part](codeFaultText(fault)),
  'many-pairs': ({ count, most }) => `The maps emit ${count} pairs; at most ${most} are allowed.`,
  'much-text': ({ count, most }) => `The maps emit ${count} characters; at most ${most} are allowed.`,
  'no-answer': () => 'Your code took too long and was stopped.',
  'thread-failed': ({ said }) => `The sandbox stopped working (${said || 'unknown reason'}).`,
});
