// `npm run links`: records today's texts of presets and lessons, so that links to them outlast the next edit.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LESSONS } from '../../src/content/lessons/lessons.ts';
import { PRESETS } from '../../src/content/presets/presets.ts';
import { LINKED_TEXTS } from '../../src/links/linkedTexts.ts';
import { addTexts } from './addTexts.ts';

const FILE = 'src/links/linkedTexts.json';

const HOW_TO_ANSWER = `Old links lead to these stops. Say of each which stop has its subject now, in any lesson, or that it’s gone:
  npm run links -- terms:2=terms:3 terms:4=split-votes:1 terms:5=gone`;

const result = addTexts(LINKED_TEXTS, [...PRESETS, ...LESSONS], process.argv.slice(2));
if (result.ok) {
  writeFileSync(join(import.meta.dirname, '..', FILE), `${JSON.stringify(result.linked, null, 2)}\n`);
  const added = result.added.length > 0 ? `Recorded ${result.added.join(', ')}. Commit ${FILE}.` : null;
  process.stdout.write(`${added ?? 'Every text is recorded already.'}\n`);
} else {
  const { problems, questions } = result;
  const asked = questions.length > 0 ? [...questions, '', HOW_TO_ANSWER] : [];
  process.stderr.write(`${[...problems, ...asked, 'Nothing was recorded.'].join('\n')}\n`);
  process.exitCode = 1;
}
