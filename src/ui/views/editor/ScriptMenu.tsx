// The menu of the Script tab: what is done with the text as a whole.

import { MenuButton, MenuItem, MenuProvider, MenuSeparator, useMenuStore } from '@ariakit/react';
import { Ellipsis } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { t, verbatim } from '../../../translations/translate.ts';
import { translateScenario } from '../../../wording/scenario/translateScenario.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import { openScenarioFile } from '../../app/files/scenarioFile.ts';
import { openLessonEditor } from '../../app/openLessonEditor.ts';
import { openAsDraft } from '../../app/work/replacedDraft.ts';
import { useFilePicker } from '../../browser/useFilePicker.ts';
import { selectIsSourceHidden } from '../../lessons/hiddenSource.ts';
import { selectIsTextAhead, selectRunText } from '../../script/scriptText.ts';
import { notify } from '../../session/notices.ts';
import { selectSoughtInScript } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { nextHistory } from '../../store/texts.ts';
import { writeScript } from '../../store/view.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';
import { copyText } from '../../widgets/copy.ts';

interface Props {
  readonly text: string;
  readonly onEdit: (text: string) => void;
  /** Null while the text can't be tried. */
  readonly onTrySeeds: (() => void) | null;
}

const NEW_SCRIPT = verbatim`raft 1
nodes 3

await leader
call c1 put x 1
await answered
`;

export function ScriptMenu({ text, onEdit, onTrySeeds }: Props): ReactNode {
  // No `accept` option: an iPhone would disable .raft files, because it doesn't know the extension.
  const [fileField, chooseFile] = useFilePicker(openScenarioFile);
  const isTextAhead = usePage(selectIsTextAhead);
  const menu = useMenuStore({ placement: 'bottom-end' });
  const isSought = usePage(selectSoughtInScript) === 'menu';
  useEffect(() => {
    if (!isSought) return;
    menu.setAutoFocusOnShow(true);
    menu.setInitialFocus('first');
    menu.show();
    pageStore.setState({ sought: null });
  }, [isSought, menu]);
  const item = (label: string, run: (() => unknown) | null): ReactNode => (
    <MenuItem className="menu-item" disabled={run === null} onClick={() => void run?.()}>
      {label}
    </MenuItem>
  );
  return (
    <MenuProvider store={menu}>
      {fileField}
      <MenuButton className="button bare small icon" aria-label={t`Open, save and more`} title={t`Open, save and more`}>
        <Ellipsis aria-hidden />
      </MenuButton>
      <ButtonMenu className="more-below" unmountOnHide>
        {item(t`New script`, startNewScript)}
        {item(t`Open a file…`, chooseFile)}
        {item(t`Save as a file`, () => downloadFile('scenario.raft', text))}
        {item(t`Copy the text`, () => copy(text))}
        <MenuSeparator className="menu-line" />
        {item(t`Try 100 seeds`, onTrySeeds)}
        {item(t`Edit as a lesson`, () => openLessonEditor(translateScenario(text)))}
        {isTextAhead && item(t`Go back to the text that ran`, () => revert(onEdit))}
      </ButtonMenu>
    </MenuProvider>
  );
}

function startNewScript(): void {
  openAsDraft(NEW_SCRIPT, t`This text is your draft now`);
  writeScript();
}

function revert(onEdit: Props['onEdit']): void {
  const state = pageStore.getState();
  if (selectIsSourceHidden(state)) pageStore.setState({ texts: nextHistory(state.texts) });
  else onEdit(selectRunText(state));
}

async function copy(text: string): Promise<void> {
  const title = (await copyText(text)) ? t`Copied` : t`The browser didn’t allow it. Select the text, and copy it.`;
  notify(pageStore, { tone: 'info', title, detail: '', action: null });
}
