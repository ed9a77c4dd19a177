// What a screen reader hears of a line that has run. The margin's marks won't do, because ✓ and ✗ may have no sound.

import { t } from '../../translations/translate.ts';
import type { LineVisit } from '../../wire/lines.ts';
import { remarkText } from '../../wording/scenario/remarkText.ts';
import { vacuityText } from '../../wording/scenario/vacuityText.ts';
import { joinWithCommas, secondsText, sentences, withFullStop } from '../../wording/text/richText.ts';
import type { FinishedCheck } from './checker.ts';
import { breachText, hitsText } from './effectText.ts';
import { lateText, reasonText } from './marks.ts';

export function visitText(check: FinishedCheck, visit: LineVisit): string {
  const { line, round } = visit;
  const result = check.run.lines.find((one) => one.line === line);
  const { late, breach, vacuous, remark } = result ?? {};
  const written = check.text.split('\n')[line - 1]?.trim() ?? '';
  return sentences(
    withFullStop(joinWithCommas(t`Line ${line}`, written)),
    round && roundText(round.nth, round.all),
    resultText(visit),
    valueText(visit, written),
    reasonText(check, visit),
    remark && (round?.nth ?? 1) === 1 && remarkText(remark),
    result && (round?.nth ?? 1) === 1 && hitsText(result),
    vacuous && round?.nth === round?.all && vacuityText(vacuous),
    late && lateText(late),
    breach && breachText(breach),
  );
}

const roundText = (round: number, rounds: number): string => t`Round ${round} of ${rounds}.`;

function resultText({ outcome, at }: LineVisit): string {
  const seconds = secondsText(at);
  switch (outcome.kind) {
    case 'done':
      return t`Done at ${seconds} seconds.`;
    case 'passed':
      return t`It passes at ${seconds} seconds.`;
    case 'failed':
    case 'spoiled':
      return t`It fails at ${seconds} seconds.`;
    case 'ignored':
      return t`It has no effect at ${seconds} seconds.`;
    case 'skipped':
    case 'silenced':
      return t`It’s skipped at ${seconds} seconds.`;
  }
}

/** Gives the number or the processes that the line has found, unless it names them itself. */
function valueText({ outcome }: LineVisit, written: string): string {
  if ('value' in outcome && outcome.value !== undefined) return t`The value is ${outcome.value}.`;
  const words = written.replace(/#.*/, '').split(/\W+/);
  const nodes = ('nodes' in outcome && outcome.nodes) || [];
  const names = joinWithCommas(...nodes);
  return nodes.every((id) => words.includes(id)) ? '' : t`It refers to ${names}.`;
}
