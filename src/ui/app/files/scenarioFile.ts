// Reads scenario files that the user chooses in the editor or drops on the page.

import { decodeText } from '../../../files/decodeText.ts';
import { SCENARIO_LIMITS } from '../../../model/scenario/setup.ts';
import { SYNTAX_LIMITS } from '../../../scenario/bounds.ts';
import { parse } from '../../../scenario/parse.ts';
import { t } from '../../../translations/translate.ts';
import { encodingProblemText } from '../../../wording/problems/encoding.ts';
import { exactSizeText } from '../../../wording/text/amounts.ts';
import { notify } from '../../session/notices.ts';
import { pageStore } from '../../store/store.ts';
import { openArea } from '../areas.ts';
import { openAsDraft } from '../work/replacedDraft.ts';

/** The file's text, or why it is refused, as a sentence. */
export async function readScenarioFile(file: File): Promise<{ readonly text: string } | { readonly refusal: string }> {
  const { name, size } = file;
  if (size > SYNTAX_LIMITS.fileBytes) {
    return {
      refusal: t`${name} has ${exactSizeText(size)}. A scenario has at most ${SCENARIO_LIMITS.text} characters: open a smaller file.`,
    };
  }
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()));
  return decoded.ok
    ? { text: decoded.text }
    : { refusal: t`${name}, line ${decoded.line}: ${encodingProblemText(decoded)}` };
}

/** Whether a file is a scenario: its name ends in `.raft`, or its text parses as a scenario. */
export async function isScenarioFile(file: File): Promise<boolean> {
  if (/\.raft$/i.test(file.name)) return true;
  const read = await readScenarioFile(file);
  return 'text' in read && parse(read.text).ok;
}

/** Opens the file in the editor. A notice offers to restore the previous draft. */
export async function openScenarioFile(file: File): Promise<void> {
  const read = await readScenarioFile(file);
  if ('refusal' in read)
    return notify(pageStore, {
      tone: 'warning',
      title: t`This scenario can’t be read`,
      detail: read.refusal,
      action: null,
    });
  await openArea('play');
  openAsDraft(read.text, t`The file has replaced your draft`);
}
