// The help dialog: what Raft is, what the symbols mean, the gestures, and the keyboard shortcuts.

import { version } from '../../../../package.json';
import { later, t } from '../../../translations/translate.ts';
import type { ActionGroup } from '../../actions/action.ts';
import { ACTION_GROUP_TITLES, ACTIONS, shortcutOf } from '../../actions/registry.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import { openArea } from '../../app/areas.ts';
import { selectHasCharacterKeys } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { openDialog, writeScript } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { RAFT_IN_FIVE_LINES } from './legendData.ts';
import { noticesUrl } from './noticesUrl.ts';
import { SymbolLegend } from './SymbolLegend.tsx';
import './help.css';

const GESTURES = [
  [
    later`Point at a server or a link, or tap it`,
    later`Shows a button that crashes or restarts the server, or cuts or restores the link.`,
  ],
  [later`Right-click or long press`, later`Opens the menu of a server, a message or a link.`],
  [later`Draw a line through the cluster`, later`Splits the network along the line.`],
  [later`Draw a loop around servers`, later`Cuts them off from the others.`],
  [
    later`Drag from one server to another`,
    later`Cuts that direction. A second drag cuts the other one, and a third restores both.`,
  ],
] as const;

export default function Help() {
  const hasCharacterKeys = usePage(selectHasCharacterKeys);
  return (
    <Dialog title={t`Help`} className="help" onClose={() => openDialog(null)}>
      <p className="help-intro">{t`This page runs a Raft cluster in your browser. Play it, step through it, or drag the timeline to go back. Select a server or a message to see its details and change what happens. If you change something in the past, the old course of the run stays as a branch.`}</p>
      <p className="help-intro">
        {t`You can also write your own scenario.`}{' '}
        <Button className="small" onClick={writeScenario}>{t`Open the editor`}</Button>
      </p>
      <div className="help-columns">
        <div>
          <section>
            <h3 className="heading">{t`Raft in five sentences`}</h3>
            <ol className="help-raft">
              {RAFT_IN_FIVE_LINES.map((line) => (
                <li key={t(line)}>{t(line)}</li>
              ))}
            </ol>
          </section>
          <SymbolLegend />
        </div>
        <div>
          <section>
            <h3 className="heading">{t`Gestures`}</h3>
            <dl className="help-gestures">
              {GESTURES.map(([gesture, effect]) => (
                <div key={t(gesture)}>
                  <dt>{t(gesture)}</dt>
                  <dd>{t(effect)}</dd>
                </div>
              ))}
            </dl>
          </section>
          <section>
            <h3 className="heading">{t`Keyboard`}</h3>
            <label className="help-switch">
              <input
                type="checkbox"
                checked={hasCharacterKeys}
                onChange={({ target }) => pageStore.setState({ hasCharacterKeys: target.checked })}
              />
              <span>{t`Use single-key shortcuts, such as K and ?`}</span>
            </label>
            {pageStore.getState().isEditorInSight && (
              <p>{t`While an editor is in sight, K is the only letter that is a shortcut. After a character that isn’t one, typing outside the text does nothing until you click or press Esc.`}</p>
            )}
          </section>
          {[...keysIn(pageStore.getState())].map(([group, rows]) => (
            <section key={group} className="help-keyboard">
              <h3 className="heading">{t(ACTION_GROUP_TITLES[group])}</h3>
              <dl className="help-keys">
                {rows.map(({ key, label }) => (
                  <KeyRow key={key} shown={shortcutText(key)} label={label} />
                ))}
              </dl>
            </section>
          ))}
        </div>
      </div>
      <p className="help-version">
        {t`Raft Playground, version ${version}`}
        {' · '}
        <a className="text-button" href={noticesUrl()} target="_blank" rel="noreferrer">{t`Licences`}</a>
      </p>
    </Dialog>
  );
}

function writeScenario(): void {
  openDialog(null);
  void openArea('play').then(writeScript);
}

function keysIn(state: PageState) {
  const groups = new Map<ActionGroup, { readonly key: string; readonly label: string }[]>();
  for (const action of ACTIONS) {
    const key = shortcutOf(action, state);
    if (key !== undefined)
      groups.set(action.group, [...(groups.get(action.group) ?? []), { key, label: t(action.label) }]);
  }
  return groups;
}

function KeyRow({ shown, label }: { readonly shown: string; readonly label: string }) {
  return (
    <>
      <dt>
        <kbd>{shown}</kbd>
      </dt>
      <dd>{label}</dd>
    </>
  );
}
