// Finds the lines from before engine 10 that no line of today repeats exactly. A run with one may differ from its
// sender's.
import type { Command, Selector, SelectorList } from '../model/scenario/command.ts';
import { baseSelector, commandSelections, isOneProcess, isShare, listIds } from '../model/scenario/commandTargets.ts';
import { listDraws } from '../model/scenario/countedCheck.ts';
import { listPhrases } from '../scenario/parse.ts';
import type { Phrase } from '../scenario/reader.ts';

/** Marks a lesson from which the migration has removed such a line. */
export const INEXACT_LINE = '# raft-playground: its run may have changed';

export function hasInexactLine(text: string): boolean {
  const phrases = listPhrases(text);
  const variables = listVariables(phrases, text);
  const isInexact = (phrase: Phrase): boolean => {
    if (phrase.kind === 'command') return isInexactCommand(phrase.command, variables);
    if (phrase.kind === 'selection') return phrase.selection.some((selector) => drawsFrom(selector, 'all'));
    // A check drew its servers, and `answer all` was false. The result of an `expect` doesn't steer the run.
    if (phrase.kind !== 'check' || /\bexpect\s*$/i.test(textBefore(phrase, text))) return false;
    return listDraws(phrase.condition).length > 0 || /\banswer\s+all\b/i.test(text.slice(phrase.start, phrase.end));
  };
  return text.includes(`\n${INEXACT_LINE}`) || phrases.some(isInexact);
}

const drawsFrom = (selector: Selector, kind: Selector['kind']): boolean =>
  selector.kind === 'any' && baseSelector(selector).kind === kind;

function isInexactCommand(command: Command, variables: Variables): boolean {
  if (command.type === 'call') {
    // Only the first of several clients sent the request.
    const { clerk } = command;
    const stored = clerk.kind === 'name' ? (variables.get(clerk.name) ?? []) : [];
    const isKnown = stored.length === 1 && stored[0]?.every(({ kind }) => kind === 'id' || kind === 'clerks');
    return (clerk.kind === 'any' && clerk.count > 1) || (!isKnown && !stored.every(isOneProcess));
  }
  const { all } = commandSelections(command);
  if (command.type !== 'partition') return all.flat().some((selector) => drawsFrom(selector, 'rest'));
  // A majority could take a server that a later side names.
  const drawn = all.findIndex((side) =>
    side.some((selector) => isShare(selector.kind === 'any' ? selector.of : selector)),
  );
  return drawn >= 0 && all.slice(drawn + 1).some((side) => listIds(side).length > 0);
}

export const textBefore = ({ start }: Phrase, text: string): string => text.slice(Math.max(0, start - 60), start);

/** The selections that `let` lines store in each variable. */
export type Variables = ReadonlyMap<string, readonly SelectorList[]>;

export function listVariables(phrases: readonly Phrase[], text: string): Variables {
  const variables = new Map<string, SelectorList[]>();
  for (const phrase of phrases) {
    if (phrase.kind !== 'selection') continue;
    const name = /\blet\s+(\w+)\s*=\s*$/i.exec(textBefore(phrase, text))?.[1];
    if (name) variables.set(name, [...(variables.get(name) ?? []), phrase.selection]);
  }
  return variables;
}
