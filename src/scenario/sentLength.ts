// Measures a scenario's text for the limit on its size. An old text that the migration has rewritten counts as it was
// sent.
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';

/** Ends a rewritten line, followed by the sender's words. */
export const WAS_COMMENT = '  # was: ';

/** The migration can add a side to a partition for each of 50 servers, and never makes a line longer than that. */
export const MAX_REWRITTEN_CHARS = 50 * SCENARIO_LIMITS.text;

const REWRITTEN = new RegExp(`^(?:.*${WAS_COMMENT}|# raft-playground: .{0,40}\n)`, 'gm');

export const sentLength = (text: string): number =>
  text.length <= SCENARIO_LIMITS.text || text.length > MAX_REWRITTEN_CHARS
    ? text.length
    : text.replace(REWRITTEN, '').length;
