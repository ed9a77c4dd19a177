// Error messages for JavaScript that the user wrote.
import type { CodeFault, JobCodeProblem } from '../../model/problems/codeFault.ts';
import { t } from '../../translations/translate.ts';
import { missingInputText } from '../jobs/missingInput.ts';
import { sentences } from '../text/richText.ts';
import { formatterByCode } from '../text/textsByCode.ts';

/** QuickJS's error message for `console.log`. */
const NO_CONSOLE = /^'console' is not defined$/;

/** The message includes `line` if it is given. Only errors that the code throws have a line. */
export function codeFaultText(fault: CodeFault, line: number | null = null): string {
  switch (fault.code) {
    case 'thrown': {
      const message = fault.said.replace(/\.+$/, ''); // Some error messages already end with a full stop.
      const error = fault.name === null ? message : `${fault.name}: ${message}`;
      return sentences(
        line === null ? t`${error}.` : t`${error} (line ${line}).`,
        NO_CONSOLE.test(fault.said) && t`Code can’t print here. To see a value, write “throw JSON.stringify(value)”.`,
      );
    }
    case 'ends-early':
      return line === null
        ? t`SyntaxError: the code ends too early, so a “}” may be missing.`
        : t`SyntaxError: the code ends too early, so a “}” may be missing (line ${line}).`;
    case 'too-slow':
      return t`It takes too long.`;
    case 'returned-function':
      return t`It returned a function instead of a value.`;
    case 'returned-no-number':
      return t`It returned ${fault.value}.`;
  }
}

/** The message for an exercise whose code failed in a test case. */
export function exerciseFailureText(fault: CodeFault, line: number | null): string {
  return line === null
    ? t`Your code failed: ${codeFaultText(fault)}`
    : t`Your code failed in line ${line}: ${codeFaultText(fault)}`;
}

export function cannotRunText(fault: CodeFault): string {
  return t`This code can’t run: ${codeFaultText(fault)}`;
}

const NOT_RUN = {
  code: (why: string) => t`The code could not be run: ${why}`,
  map: (why: string) => t`The map could not be run: ${why}`,
  reduce: (why: string) => t`The reduce could not be run: ${why}`,
};

export const jobCodeProblemText = formatterByCode<JobCodeProblem>({
  'no-input': ({ missing }) => sentences(t`The job cannot be run.`, missingInputText(missing)),
  'no-function': ({ name }) => t`There is no function ${name} in the code.`,
  stopped: ({ part, fault }) => NOT_RUN[part](codeFaultText(fault)),
  'many-pairs': ({ count, most: max }) => t`The maps emit at least ${count} pairs; at most ${max} are allowed.`,
  'much-text': ({ count, most: max }) => t`The maps emit at least ${count} characters; at most ${max} are allowed.`,
  'no-answer': () => t`Your code took too long and was stopped.`,
  'thread-failed': ({ said: message }) => t`The sandbox stopped working (${message || t`unknown reason`}).`,
});
