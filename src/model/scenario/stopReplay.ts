// The result of replaying a student's moves in a lesson, up to one question or goal.

export type StopReplay =
  /** `right` is the 0-based index of the choice that is right in this run. */
  | { readonly kind: 'answered'; readonly right: number }
  | { readonly kind: 'reached' }
  /** The run didn't reach the goal, or didn't get to the question's answer. */
  | { readonly kind: 'missed' }
  /** A move came while no goal was open, or the open goal doesn't allow it. `move` is its index among the user commands. */
  | { readonly kind: 'not-allowed'; readonly move: number }
  | { readonly kind: 'too-slow' };
