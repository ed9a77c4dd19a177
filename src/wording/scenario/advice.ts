// What the editor and the CLI say about the errors of a whole text. Here the parser can try out each suggestion.

import { type Correction, correctionOf, withWorkingSuggestions } from '../../scenario/correction.ts';
import type { ScenarioError } from '../../scenario/errors.ts';
import type { Ambiguity } from '../../scenario/readings/proposal.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';
import { ambiguityText } from './ambiguityText.ts';
import { syntaxErrorHint, syntaxErrorText } from './errors.ts';
import { missingMessagePhrase, missingPhraseHint, misusedWordText } from './missingPhrases.ts';

export interface Advice {
  readonly error: ScenarioError;
  readonly message: string;
  readonly correction: Correction | null;
}

/** Trying out corrections takes a while in a long text, so only the first errors get one. */
const CHARACTERS_TO_CORRECT = 50_000;

const EXAMPLE_START = '\n  ';

/** Returns the lines of the quick reference that fit a refused line. */
export type FindExamples = (line: string) => readonly string[];

/** Whether the parser hasn't understood a word, so that an example may help. */
export const mayNeedExamples = ({ code }: ScenarioError): boolean =>
  ['unexpected', 'unknown-process', 'bad-number', 'no-client'].includes(code);

/** The lines of `text` must end with LF. A message has a line for each of its examples. */
export function adviceOn(text: string, errors: readonly ScenarioError[], findExamples?: FindExamples): Advice[] {
  const lines = text.split('\n');
  return errors.map((found, i) => {
    const result = i * text.length < CHARACTERS_TO_CORRECT ? correctionOf(text, found) : null;
    const correction = result && 'label' in result ? result : null;
    const error = withWorkingSuggestions(text, found, correction);
    const message =
      result && 'code' in result
        ? choicesMessage(error, result)
        : messageOf(error, correction, lines[error.line - 1] ?? '', findExamples);
    return { error, correction, message };
  });
}

function choicesMessage(error: ScenarioError, ambiguity: Ambiguity): string {
  if (ambiguity.code === 'refused') return syntaxErrorText(ambiguity.problem);
  if (error.code === 'role-first') return ambiguityText(ambiguity);
  // The parser's own message for a singular would name other choices.
  const problem = error.code === 'singular' ? t`Which ${error.word}?` : syntaxErrorText(error);
  return sentences(problem, ambiguityText(ambiguity));
}

function messageOf(
  error: ScenarioError,
  correction: Correction | null,
  line: string,
  findExamples?: FindExamples,
): string {
  if (correction?.movedTo === 'script') return t`This line belongs to the script, which ends at “by hand”.`;
  if (error.code === 'bare-condition' && correction?.label.startsWith('timeout'))
    return t`A server has to win an election to lead. Let it time out first.`;
  // The typed words, such as `a follower`, may not work after `crash`.
  const stopped = error.code === 'stop-of-server' && /^crash ([^;#]+)$/.exec(correction?.label ?? '')?.[1];
  if (stopped) return syntaxErrorText({ ...error, found: stopped });
  // The parser's own message would advise the `any` that the correction has left out.
  if (error.code === 'singular' && correction && !error.aim && !/\bany\b/.test(correction.label))
    return t`“${error.word}” isn’t needed here.`;
  if (correction) return syntaxErrorText(error);
  const read = line.slice(0, error.column - 1);
  const rest = line.slice(error.column - 1);
  return (
    missingMessagePhrase(read, rest) ??
    misusedWordText(rest) ??
    sentences(
      syntaxErrorText(error),
      missingPhraseHint(line) ?? examplesText(error, line, findExamples) ?? syntaxErrorHint(error),
    )
  );
}

function examplesText(error: ScenarioError, line: string, findExamples?: FindExamples): string | null {
  if (!mayNeedExamples(error) || ('meant' in error && error.meant?.length)) return null;
  // If only the accepted words fit, as in an unfinished `crash`, the list of what may follow says more.
  if (syntaxErrorHint(error) && findExamples?.(line.slice(error.column - 1)).length === 0) return null;
  const examples = findExamples?.(line) ?? [];
  return examples.length === 0 ? null : [t`Similar examples:`, ...examples].join(EXAMPLE_START);
}

/** Takes a message apart into its sentences, and the line and explanation of each of its examples. */
export function splitExamples(message: string): { text: string; examples: { code: string; explanation: string }[] } {
  const [text = '', ...lines] = message.split(EXAMPLE_START);
  const examples = lines
    .map((line) => line.split('  # '))
    .map(([code = '', explanation = '']) => ({ code, explanation }));
  return { text, examples };
}

export function correctionText({ label, movedTo }: Correction): string {
  if (movedTo === 'script') return t`Move “${label}” above “by hand”`;
  return movedTo === 'setup' ? t`Move “${label}” to the setup` : t`Write “${label}”`;
}
