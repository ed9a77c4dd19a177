// What the tests are written with: numbers drawn from a seed, questions, and lines that many scripts need.
// Each text of a test is written in full, and marked with `varying`, so that it can be translated.
import { varying } from '../../translations/scenarioText.ts';

/** Draws from the seed. `what` tells the draws of a test apart. */
export interface Lot {
  one<T>(what: string, from: readonly T[]): T;
  /** The servers n1 to nN in another order. */
  servers(count: number): string[];
}

/** A test: its setup words, and its script in pieces. */
export type Quiz = (lot: Lot) => { readonly setup: string; readonly script: readonly string[] };

export function lotOf(seed: number): Lot {
  const draw = (what: string) => {
    let hash = 0x811c9dc5; // FNV-1a
    for (const letter of `${seed} ${what}`) hash = Math.imul(hash ^ letter.charCodeAt(0), 0x01000193);
    return (hash ^ (hash >>> 15)) >>> 0;
  };
  return {
    one: (what, from) => from[draw(what) % from.length] as (typeof from)[number],
    servers: (count) =>
      Array.from({ length: count }, (_, i) => `n${i + 1}`).sort(
        (a, b) => draw(`place of ${a}`) - draw(`place of ${b}`),
      ),
  };
}

/** The right choice, the condition by which the run proves it, and the reason. */
export type Answer = readonly [choice: string, condition: string, because: string];

/**
 * A reason is written for one answer. So only that choice has a condition: if the run shows another answer, the scenario fails.
 * `about`: what the picture points at.
 */
export function question(about: string, text: string, choices: readonly string[], answer: Answer): string {
  const [right, condition, because] = answer;
  const lines = choices.map(
    (choice) => `  choice ${choice}\n${choice === right ? `    if ${condition}\n` : ''}    because ${because}\n`,
  );
  return `about ${about}\nquestion ${text} {\n${lines.join('')}}`;
}

export const YES_NO: readonly string[] = [varying`Yes`, varying`No`];

/** This server wins. The others may have voted for somebody else in its first term. */
export const elected = (id: string): string =>
  `timeout ${id}\nwait 35\nif no leader { timeout ${id} }\nawait leader ${id}`;

/** Everything works again, and this server leads. Its log must be as new as any. */
export const repaired = (leader: string): string => `heal\nrestart servers\n${elected(leader)}\nwait 60`;

export const list = (ids: readonly string[]): string => ids.join(', ');
