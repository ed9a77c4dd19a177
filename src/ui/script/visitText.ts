// What a screen reader hears of a line that has run. The margin's marks won't do, because ✓ and ✗ may have no sound.
import { t } from '../../translations/translate.ts';
import type { LineVisit } from '../../wire/lines.ts';
import { joinWithCommas, secondsText, sentences, withFullStop } from '../../wording/text/richText.ts';
import type { FinishedCheck } from './checker.ts';
import { lateText, reasonText } from './marks.ts';

export function visitText(check: FinishedCheck, visit: LineVisit): string {
  const { line } = visit;
  const { count: rounds = 1, late } = check.run.lines.find((one) => one.line === line) ?? {};
  const round = check.run.visits.filter((one) => one.line === line).indexOf(visit) + 1;
  const written = check.text.split('\n')[line - 1]?.trim() ?? '';
  // An `always` has a further visit when it fails, which is no round.
  const isAlways = 'problem' in visit.outcome && visit.outcome.problem.code === 'always';
  return sentences(
    withFullStop(joinWithCommas(t`Line ${line}`, written)),
    rounds > 1 && round > 0 && !isAlways && t`Round ${round} of ${rounds}.`,
    resultText(visit),
    valueText(visit, written),
    reasonText(check, visit),
    late && lateText(late),
  );
}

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
