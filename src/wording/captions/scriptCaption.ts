// Says which of a scenario's own captions is shown.
import type { Tick } from '../../model/base/ids.ts';
import { currentBlock, type Director, isAsWritten } from '../../model/scenario/director.ts';
import type { ScriptAction, Statement } from '../../model/scenario/scenario.ts';
import type { World } from '../../model/world.ts';
import { scenarioText } from '../../translations/scenarioText.ts';

/**
 * Returns the scenario's own caption, translated, or null if `worldCaption` should be shown instead. The caption ends with the
 * script, its first failed line or the user's first command, and is hidden at a step that violates an invariant.
 */
export function scriptCaption({ director, ghost, now, script, step }: World): string | null {
  if (director.ended && now > director.lineAt) return null;
  if (isNextCaptionDue(director, script, now)) return null;
  const isNews = ghost.violations.at(-1)?.step === step;
  return !isAsWritten(director) || isNews || director.caption === null ? null : scenarioText(director.caption);
}

/** Returns the statements that have not run yet in the script's current block. */
export const remainingLines = ({ frames }: Director, script: readonly Statement[]): readonly Statement[] =>
  currentBlock(script, frames).slice(frames.at(-1)?.offset ?? script.length);

/** Script actions that take no virtual time. */
const INSTANT_ACTIONS: readonly ScriptAction['do'][] = ['command', 'expect', 'always', 'let'];

/**
 * Whether the script reaches its next caption without time passing. The current caption is then outdated, even for a user who
 * steps through the lines between the two.
 */
function isNextCaptionDue(director: Director, script: readonly Statement[], now: Tick): boolean {
  if (director.wakeAt > now) return false;
  const coming = remainingLines(director, script);
  const next = coming.findIndex(({ action }) => !INSTANT_ACTIONS.includes(action.do));
  return coming[next]?.action.do === 'note' && coming.slice(1, next + 1).every(({ when }) => when === null);
}
