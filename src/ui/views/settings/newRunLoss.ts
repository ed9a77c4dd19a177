// Says what "Start new run" takes out of the script's text.
import { linesByHand } from '../../../model/scenario/byHand.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { scenarioSourceText } from '../../../scenario/sourceText.ts';
import { t } from '../../../translations/translate.ts';
import { count, sentences } from '../../../wording/text/richText.ts';
import { selectHasHistory } from '../../script/scriptHistory.ts';
import { selectIsTextAhead, selectRunText } from '../../script/scriptText.ts';
import { selectUserCommands, withUserCommands } from '../../store/selectors.ts';
import type { PageState } from '../../store/store.ts';

/** Empty if the run of `next` loses nothing. */
export function newRunLossText(state: PageState, next: Scenario): string {
  const losses = sentences(
    selectIsTextAhead(state) &&
      scenarioSourceText(next) !== selectRunText(state) &&
      t`The text in the editor hasn’t run, so a new run drops your latest edits.`,
    droppedText(state, next),
  );
  return losses && sentences(losses, selectHasHistory(state) && t`Undo brings everything back.`);
}

function droppedText(state: PageState, next: Scenario): string | null {
  if (next.script.length < state.scenario.script.length) return t`A new run drops everything but the setup.`;
  const commands = selectUserCommands(state).length;
  const notes = linesByHand(withUserCommands(state)).length - linesByHand(next).length - commands;
  if (notes > 0) return t`A new run drops the commands and notes below “by hand” (${count(commands + notes, 'line')}).`;
  return commands > 0 ? t`A new run drops your ${count(commands, 'command')}.` : null;
}
