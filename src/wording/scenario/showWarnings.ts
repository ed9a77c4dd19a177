// Warns of the parts of a lesson's `show` lines that its picture leaves out.
import { isStopAction, type Statement } from '../../model/scenario/scenario.ts';
import { type LeftOutPart, leftOutParts } from '../../model/scenario/shownPart.ts';
import { partsOfStops } from '../../model/scenario/stopParts.ts';
import { t } from '../../translations/translate.ts';
import { andList, sentences } from '../text/richText.ts';

interface ShowWarning {
  /** The line of the stop. */
  readonly line: number;
  readonly text: string;
}

/** Stops that share a `show` line share its warning too. */
export function showWarnings(script: readonly Statement[]): readonly ShowWarning[] {
  const stops = script.flatMap(({ line, action }) => (isStopAction(action) ? [{ line, action }] : []));
  const texts = partsOfStops(stops.map(({ action }) => action)).map((parts) => warningText(leftOutParts(parts)));
  return stops.flatMap(({ line, action }, i) => {
    const text = texts[i];
    return text && (action.show || text !== texts[i - 1]) ? [{ line, text }] : [];
  });
}

function warningText(leftOut: readonly LeftOutPart[]): string {
  const [first] = leftOut;
  if (!first) return '';
  const quoted = (parts: readonly string[]): string => andList(parts.map((part) => `“${part}”`));
  const parts = quoted(leftOut.map(({ part }) => part));
  return first.code === 'no-view'
    ? t`This picture can’t draw ${parts}. Add “servers” to its “show” line.`
    : sentences(
        t`Beside the logs, this picture has room for ${quoted(first.drawn)}, but not for ${parts}.`,
        t`Show the rest at another stop.`,
      );
}
