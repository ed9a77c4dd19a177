// Building blocks of quizzes: seeded random choices, questions and common script lines. Each quiz text is written in full and
// marked with `varying`, so that it can be translated.
import { fnvOfText } from '../../model/base/fnv1a.ts';
import { varying } from '../../translations/scenarioText.ts';

/** Makes random choices from a seed. `what` names a choice, so that a quiz's choices are independent. */
export interface QuizRandom {
  pick<T>(what: string, from: readonly T[]): T;
  /** Returns the server ids n1 to nN, shuffled. */
  servers(count: number): string[];
}

/**
 * Homework files and saved work name a quiz by its seed and a checksum of its text, so a released edition must keep its text for
 * every seed. To change a quiz, add an edition here, and make the change depend on it. Add new questions at the end, so that a
 * column of the grades means the same in all editions.
 */
export const QUIZ_EDITIONS = [1, 2] as const;

export type QuizEdition = (typeof QUIZ_EDITIONS)[number];

/** The pieces of a quiz's script: questions, and the scenario lines between them. */
export type QuizScript = readonly (string | QuizQuestion)[];

/** Builds a quiz scenario: its setup options and its script. */
export type Quiz = (
  random: QuizRandom,
  edition: QuizEdition,
) => { readonly setup: string; readonly script: QuizScript };

export function quizRandom(seed: number): QuizRandom {
  const draw = (what: string) => {
    const hash = fnvOfText(`${seed} ${what}`);
    return (hash ^ (hash >>> 15)) >>> 0;
  };
  return {
    pick: (what, from) => from[draw(what) % from.length] as (typeof from)[number],
    servers: (count) =>
      Array.from({ length: count }, (_, i) => `n${i + 1}`).sort(
        (a, b) => draw(`place of ${a}`) - draw(`place of ${b}`),
      ),
  };
}

/** The right choice, the condition by which the run proves it, and the reason. */
export type QuizAnswer = readonly [choice: string, condition: string, because: string];

export interface QuizQuestion {
  /** The id of the lesson that teaches the answer. */
  readonly lesson: string;
  /** What the picture draws, and what it highlights: the words of a `show` and of an `about` line. */
  readonly show: string;
  readonly about: string;
  readonly text: string;
  readonly choices: readonly string[];
  readonly answer: QuizAnswer;
}

/** Only the right choice has a condition, so the scenario fails if the run shows another answer. */
export function questionLines({ show, about, text, choices, answer }: QuizQuestion, edition: QuizEdition): string {
  const [right, condition, because] = answer;
  const lines = choices.map(
    (choice) => `  choice ${choice}\n${choice === right ? `    if ${condition}\n` : ''}    because ${because}\n`,
  );
  return `${edition < 2 ? '' : `show ${show}\n`}about ${about}\nquestion ${text} {\n${lines.join('')}}`;
}

export type Five = [string, string, string, string, string];

export const YES_NO: readonly string[] = [varying`Yes`, varying`No`];

/** Returns scenario lines that make this server the leader. It tries twice, because the others may have voted in its first term. */
export const electLines = (id: string): string =>
  `timeout ${id}\nwait 35\nif no leader { timeout ${id} }\nawait leader ${id}`;

/** Returns scenario lines that end all faults and elect `leader`, whose log must be up to date. */
export const repairLines = (leader: string): string => `heal\nrestart servers\n${electLines(leader)}\nwait 60`;

export const commaList = (ids: readonly string[]): string => ids.join(', ');

export const CAUGHT_UP_LINE = 'await followers.lastIndex = leader.lastIndex';
