// The cluster settings dialog. Changes start a new run or, where possible, apply to the current run.

import { useEffect, useState } from 'react';
import { isCheck } from '../../../model/scenario/byHand.ts';
import { runningSetup } from '../../../model/scenario/runningSetup.ts';
import { DEFAULT_SETUP, type Setup, type SetupField } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import { andList, count, sentences } from '../../../wording/text/richText.ts';
import { session } from '../../app/pageSession.ts';
import { selectHasHistory } from '../../script/scriptHistory.ts';
import { selectAnnotations, selectScenario, selectUserCommands, selectWorld } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button, TextButton } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { useKeptState } from '../../widgets/useKeptState.ts';
import { ActiveBugs, BugPicker } from './Bugs.tsx';
import { changesNeedingNewRun, scenarioWithSetup, setupChangeCommands, withoutScriptChanges } from './changes.ts';
import { parseSettingsDraft, type SettingsDraft, settingsDraftOf, withBug, withSettingsChange } from './draft.ts';
import { newRunLossText } from './newRunLoss.ts';
import { COMMON_FIELDS, usesRareFields } from './rareFields.ts';
import { MoreFields, SettingsFields, SettingsFormContext, useSettingsForm } from './SettingsFields.tsx';
import { setupWarnings } from './warnings.ts';
import './settings.css';

export default function Settings() {
  const world = usePage(selectWorld);
  const [running] = useState<Setup>(() => (world ? runningSetup(world) : DEFAULT_SETUP));
  const [edited, setDraft] = useKeptState<SettingsDraft>(`settings:${JSON.stringify(running)}`);
  const [isResumed] = useState(edited !== null);
  const draft = edited ?? settingsDraftOf(running);
  const [withScript, setWithScript] = useState(true);
  const sought = useSoughtField();
  const read = parseSettingsDraft(draft);
  const close = () => openDialog(null);
  const form = {
    draft,
    errors: read.ok ? {} : read.errors,
    set: (change: Partial<SettingsDraft>) => setDraft(withSettingsChange(draft, change)),
  };
  return (
    <Dialog
      title={t`Set up the cluster`}
      className="settings"
      onClose={close}
      foot={
        <Foot
          running={running}
          next={read.ok ? read.setup : null}
          withScript={withScript}
          setWithScript={setWithScript}
          close={() => {
            setDraft(null);
            close();
          }}
        />
      }
    >
      <SettingsFormContext value={form}>
        {isResumed && edited && (
          <p className="muted">
            <span>{t`These changes aren’t applied yet.`}</span>{' '}
            <TextButton onClick={() => setDraft(null)}>{t`Discard`}</TextButton>
          </p>
        )}
        <SettingsFields fields={COMMON_FIELDS} />
        <Bugs setup={read.ok ? read.setup : running} />
        <MoreFields isInUse={usesRareFields(running) || (sought !== null && !COMMON_FIELDS.includes(sought))} />
        {read.ok ? <Warnings setup={read.setup} /> : null}
      </SettingsFormContext>
    </Dialog>
  );
}

/** Returns the setting that the search has found, and gives it the focus. */
function useSoughtField(): SetupField | null {
  const [{ sought }] = useState(pageStore.getState);
  const field = sought && 'setting' in sought ? sought.setting : null;
  useEffect(() => {
    if (field === null) return;
    pageStore.setState({ sought: null });
    document.querySelector<HTMLElement>(`.settings [name=${field}]`)?.focus();
  }, [field]);
  return field;
}

function Bugs({ setup }: { readonly setup: Setup }) {
  const { draft, set } = useSettingsForm();
  const [isPicking, setPicking] = useState(false);
  const add = ({ bug, node }: Setup['bugs'][number]) => {
    set({ bugs: withBug(draft.bugs, bug, node) });
    setPicking(false);
  };
  return (
    <section className="settings-bugs">
      <h3 className="heading">{t`Bugs`}</h3>
      <ActiveBugs bugs={draft.bugs} onRemove={({ bug }) => set({ bugs: withBug(draft.bugs, bug, '') })} />
      <Button aria-expanded={isPicking} onClick={() => setPicking(!isPicking)}>{t`Add a bug…`}</Button>
      {isPicking && <BugPicker setup={setup} onAdd={add} />}
    </section>
  );
}

function Warnings({ setup }: { readonly setup: Setup }) {
  const warnings = setupWarnings(setup);
  if (warnings.length === 0) return null;
  return (
    <ul className="warnings" role="status" aria-label={t`Warnings`}>
      {warnings.map(({ id, text }) => (
        <li key={id}>{text}</li>
      ))}
    </ul>
  );
}

/** A checkbox for keeping the script. Hidden if the scenario has no script. */
function ScriptChoice({
  withScript,
  onChange,
}: {
  readonly withScript: boolean;
  readonly onChange: (on: boolean) => void;
}) {
  const { script } = usePage(selectScenario);
  if (script.length === 0) return null;
  return (
    <label className="setting-check">
      <input type="checkbox" checked={withScript} onChange={(change) => onChange(change.target.checked)} />
      {t`Keep the script (${count(script.length, 'line')})`}
    </label>
  );
}

function Foot(props: {
  readonly running: Setup;
  readonly next: Setup | null;
  readonly withScript: boolean;
  readonly setWithScript: (on: boolean) => void;
  readonly close: () => void;
}) {
  const { running, next, withScript, setWithScript, close } = props;
  const scenario = usePage(selectScenario);
  const userCommands = usePage(selectUserCommands);
  const hasHistory = usePage(selectHasHistory);
  const checks = usePage(selectAnnotations).filter(isCheck);
  const isScripts = withScript && userCommands.length === 0;
  const again =
    next &&
    scenarioWithSetup(
      { ...scenario, annotations: checks },
      isScripts ? withoutScriptChanges(scenario.setup, running, next) : next,
      withScript,
    );
  const newRunOptions = next ? changesNeedingNewRun(running, next) : [];
  const commands = next ? setupChangeCommands(running, next) : [];

  // Not a selector, which would print the scenario in every frame. The text can't change behind the dialog.
  const loss = again?.ok && newRunLossText(pageStore.getState(), again.scenario);
  const misfit = again && !again.ok ? again.reason : null;
  const newRunBlocker = !next
    ? t`Some values aren’t valid.`
    : misfit === null
      ? null
      : t`The script doesn’t fit these settings: ${misfit}`;
  const applyBlocker = !next
    ? t`Some values aren’t valid.`
    : newRunOptions.length > 0
      ? t`To change the ${andList(newRunOptions)}, start a new run.`
      : commands.length === 0
        ? t`You haven’t changed anything.`
        : null;

  const start = () => {
    if (!again?.ok) return;
    close();
    void session.load(again.scenario, { autoplay: true, ...(hasHistory && { texts: 'same' }) });
  };
  const change = async () => {
    if (applyBlocker !== null) return;
    close();
    await session.performAll(commands);
  };
  return (
    <>
      <ScriptChoice withScript={withScript} onChange={setWithScript} />
      <p className="settings-message" role="status">
        {newRunBlocker ?? sentences(newRunOptions.length > 0 && applyBlocker, loss)}
      </p>
      <Button
        aria-disabled={applyBlocker !== null}
        title={applyBlocker ?? t`Changes the settings without a restart. You can undo it`}
        onClick={() => void change()}
      >{t`Apply to this run`}</Button>
      <Button
        className="solid"
        aria-disabled={newRunBlocker !== null}
        title={newRunBlocker ?? undefined}
        onClick={start}
      >{t`Start new run`}</Button>
    </>
  );
}
