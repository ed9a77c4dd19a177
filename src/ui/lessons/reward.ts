// The reward for breaking a rule of Raft: what the reader did, what broke, and a link to the replay.
import { DEFAULT_LINK_VIEW, encodeLink, linkSource } from '../../links/link.ts';
import { withoutAuthorsComments } from '../../links/studentLink.ts';
import { ENGINE_VERSION } from '../../model/base/version.ts';
import { sortBySeverity } from '../../model/raft/invariants.ts';
import { type InvariantText, invariantById } from '../../wording/rules/invariants.ts';
import { commandText } from '../../wording/scenario/commandText.ts';
import { selectUserCommands } from '../store/selectors.ts';
import type { PageState } from '../store/store.ts';

export interface ViolationReward {
  /** The reader's commands for the goal, each as a sentence. */
  readonly moves: readonly string[];
  /** The most serious rule that is broken. */
  readonly broken: InvariantText;
  /** The URL fragment of the replay, including `#`. */
  readonly link: string;
}

/** Returns the reward for a goal that was just reached, or null if no invariant is violated. */
export function violationRewardOf(state: PageState): ViolationReward | null {
  const { world, scenario, preset, milestones } = state;
  const goal = world?.director.stop;
  const [worst] = sortBySeverity(world?.ghost.violations ?? []);
  const broken = worst && invariantById(worst.invariant);
  if (!world || !goal || !broken) return null;
  const userCommands = selectUserCommands(state).filter(({ tick }) => tick <= world.now);
  // The replay starts at the stop before the goal, whose text explains the bug.
  const start = milestones.findLast(({ kind, step }) => kind === 'stop' && step < goal.step) ?? goal;
  const link = encodeLink({
    engine: ENGINE_VERSION,
    ...linkSource({ ...withoutAuthorsComments(scenario), userCommands }, preset, world.job),
    cursor: { step: start.step, tick: start.at },
    view: DEFAULT_LINK_VIEW,
    fingerprint: null,
  });
  const moves = userCommands.filter(({ tick }) => tick >= goal.at).map(({ command }) => commandText(command));
  return { moves, broken, link: `#${link}` };
}
