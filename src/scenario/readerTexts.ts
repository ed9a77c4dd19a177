// The texts that a scenario shows to its reader.
import type { Scenario, ScriptAction } from '../model/scenario/scenario.ts';
import { allActions } from '../model/scenario/walkScript.ts';

export function textsOfAction(action: ScriptAction): readonly string[] {
  if (action.do === 'question') return [action.text, ...action.choices.flatMap(({ text, because }) => [text, because])];
  if (action.do === 'goal') {
    const { remarks = [], because } = action.puzzle ?? {};
    return [action.text, ...action.hints, action.button ?? '', ...remarks.map(({ text }) => text), because ?? ''];
  }
  return action.do === 'stop' || action.do === 'note' ? [action.text] : [];
}

export const hasWords = (text: string): boolean => /\p{L}{2}/u.test(text);

const labelsOf = (action: ScriptAction): readonly string[] =>
  ('about' in action && action.about?.kind === 'nodes' && action.about.labels) || [];

export const textsOfScenario = ({ title, script }: Scenario): string[] =>
  [title, ...allActions(script).flatMap((action) => [...labelsOf(action), ...textsOfAction(action)])].filter(hasWords);

export const choicesIn = ({ script }: Scenario): { choice: string; question: string }[] =>
  allActions(script).flatMap((action) =>
    action.do === 'question' ? action.choices.map(({ text }) => ({ choice: text, question: action.text })) : [],
  );
