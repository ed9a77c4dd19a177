// `npm run -s ask`: answers questions about drawn logs (docs/learn/drawn-logs.md).
import { answerDrawing } from '../engine/drawing/answer.ts';
import { replayDrawing } from '../export/drawingScenario.ts';
import { printableJson, printableLines } from '../files/printable.ts';
import { t } from '../translations/translate.ts';
import { readingNotes } from '../wording/drawing/drawingError.ts';
import { impossibleText } from '../wording/drawing/impossible.ts';
import { askCommand, readAskArguments } from './ask/askArguments.ts';
import { answerLines, answersJson, warningsAbout } from './ask/askReport.ts';
import { runTranslatedProgram } from './shell/language.ts';

function main(words: readonly string[]): number {
  const { reading, json, show } = readAskArguments(words);
  const { drawing } = reading;
  const warnings = warningsAbout(reading);
  // The warning already quotes what is left out.
  const notes = [...warnings.map(({ message }) => message), ...readingNotes({ ...reading, leftOut: [] })];
  const leftOut = reading.leftOut.map(({ text }) => text);
  const answers = answerDrawing(drawing);
  const replay = replayDrawing(drawing, show ?? { kind: 'history' });
  if (notes.length > 0 && (json || show !== null)) console.error(printableLines(notes.join('\n')));
  if (json) console.log(printableJson(answersJson(drawing, answers, replay, leftOut, warnings)));
  else if (show === null) console.log(printableLines(answerLines(drawing, answers, notes).join('\n')));
  else if (replay) console.log(printableLines(replay.text.trimEnd()));
  else if (answers.impossible) console.error(printableLines(impossibleText(drawing, answers.impossible)));
  else console.error(t`There is no such replay. Without --show, the answers say what can happen.`);
  return show !== null && !replay ? 1 : 0;
}

await runTranslatedProgram(askCommand, main);
