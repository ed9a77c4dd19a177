// Parses the text of a breakpoint: phrases, joined by `and`, `or`, `not` and brackets. See "Breakpoints" in docs/reference/scenario.md.
import { BREAKPOINT_LIMITS, type Trigger } from '../model/scenario/breakpoint.ts';
import { serverIds } from '../model/scenario/processes.ts';
import { readCondition } from './conditions.ts';
import type { ScenarioError } from './errors.ts';
import { readAlone } from './parse.ts';
import { expectedKeywords, ParseError } from './reader.ts';
import { hasOwnReading, type PhraseContext, readPhrase, type TriggerContext } from './triggerPhrases.ts';
import { conditionTrigger, listTriggerDraws } from './triggerSelectors.ts';
import { endOf, errorAtWord, splitWords, type TypedWord, unexpectedWord } from './typedWords.ts';

/** `text` is how the list of breakpoints writes it. */
export type TriggerResult =
  | { readonly ok: true; readonly trigger: Trigger; readonly text: string }
  | { readonly ok: false; readonly error: ScenarioError };

export function parseTrigger(typed: string, context: TriggerContext): TriggerResult {
  const { setup } = context;
  const most = BREAKPOINT_LIMITS.text;
  if (typed.length > most)
    return {
      ok: false,
      error: { code: 'long-condition', most, line: 1, column: most + 1, length: typed.length - most },
    };
  const line = typed.replace(/\s/g, ' ');
  // A condition of the scenario language keeps its meaning, even if a key in it is called `and`.
  const plain = readAlone(line, setup, readCondition);
  const words = splitWords(line);
  try {
    // A script simplifies `not no violation` to `violation`, which as a breakpoint would stop at every violation.
    const isPlain = plain.ok && !hasOwnReading(words) && (words[0]?.key !== 'not' || plain.value.kind === 'not');
    const trigger = isPlain ? conditionTrigger(plain.value, setup) : readForEachServer(words, context);
    const [random] = listTriggerDraws(trigger);
    if (random) {
      const word = words.findLast(({ key }) => key.startsWith(random.kind)) ?? endOf(words);
      throw errorAtWord(word, { code: 'random-breakpoint', found: random.kind });
    }
    return { ok: true, trigger, text: clickedText(trigger) ?? line.trim() };
  } catch (problem) {
    if (problem instanceof ParseError) return { ok: false, error: problem.error };
    throw problem;
  }
}

/** Returns the text that a click gives this trigger, so that typing it sets the same breakpoint. */
function clickedText(trigger: Trigger): string | null {
  if (trigger.kind === 'line') return `line ${trigger.line}`;
  return trigger.kind === 'changes' && trigger.node.kind === 'id'
    ? `${trigger.node.id}.${trigger.field} changes`
    : null;
}

/** Phrases that name no server are about any one server: `term > 2 and role = leader`. */
function readForEachServer(words: readonly TypedWord[], scenario: TriggerContext): Trigger {
  const [first = 'n1', ...others] = serverIds(scenario.setup);
  let isAboutAnyServer = false;
  const readFor = (id: string) => {
    const anyServer = () => {
      isAboutAnyServer = true;
      return id;
    };
    return readExpression(words, { ...scenario, anyServer });
  };
  const trigger = readFor(first);
  return isAboutAnyServer ? { kind: 'or', parts: [trigger, ...others.map(readFor)] } : trigger;
}

/** `not` binds most tightly, then `and`, then `or`. */
function readExpression(words: readonly TypedWord[], context: PhraseContext): Trigger {
  let at = 0;
  const next = () => words[at] ?? endOf(words);
  const accept = (key: string) => next().key === key && ++at > 0;

  function readJoined(kind: 'and' | 'or', readPart: () => Trigger): Trigger {
    const first = readPart();
    const parts = [first];
    while (accept(kind)) parts.push(readPart());
    return parts.length === 1 ? first : { kind, parts };
  }
  const readOr = (): Trigger => readJoined('or', () => readJoined('and', readOperand));

  function readOperand(): Trigger {
    // `not linearizable` is a condition of its own: both are false if the check gives up.
    if (words[at + 1]?.key !== 'linearizable' && accept('not')) return { kind: 'not', part: readOperand() };
    if (accept('(')) {
      const inner = readOr();
      if (!accept(')')) throw unexpectedWord(next(), expectedKeywords([')']));
      return inner;
    }
    const start = at;
    while (!['and', 'or', ')', ''].includes(next().key)) at++;
    if (at === start) throw unexpectedWord(next(), 'condition');
    return readPhrase(words.slice(start, at), context);
  }

  const trigger = readOr();
  if (at < words.length) throw unexpectedWord(next(), 'end-of-text');
  return trigger;
}
