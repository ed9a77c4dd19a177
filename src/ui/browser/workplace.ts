// Where the user is working: in the run, or in one of the editors. `widgets/editor/editorLetters.ts` has the rule.

export type Workplace = 'run' | 'script' | 'lesson' | 'exercise';

let current: Workplace = 'run';

export const workplace = (): Workplace => current;

/** Call it where the user opens or fills an editor. Presses in the page need no call. */
export function workIn(place: Workplace): void {
  current = place;
}
