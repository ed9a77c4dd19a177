// The scenario menu: a new cluster, a few featured scenarios, a search of all scenarios, and ways to create your own.

import { MenuButton, MenuItemRadio, MenuProvider, MenuSeparator } from '@ariakit/react';
import { type ReactNode, useRef } from 'react';
import { PRESETS } from '../../../content/presets/presets.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { ADD_SERVER_ACTION } from '../../actions/memberActions.ts';
import { DRAW_LOGS_ACTION, SETTINGS_ACTION, START_JOB_ACTION } from '../../actions/pageActions.ts';
import { ALL_SCENARIOS_ACTION, NEW_CLUSTER_ACTION, WRITE_SCENARIO_ACTION } from '../../actions/scenarioActions.ts';
import { loadPreset } from '../../app/loadPreset.ts';
import { selectIsPresenting, selectPreset } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';
import { ActionItem } from './ActionItem.tsx';

/** One or two scenarios of each main subject, simplest first. */
const FEATURED = [
  'first-election',
  'plain-raft',
  'leader-crash',
  'leader-in-minority',
  'replication',
  'figure-8',
  'snapshot-catch-up',
  'stale-read',
  'join-and-leave',
  'word-count',
].flatMap((id) => PRESETS.filter((preset) => preset.id === id));

/** Starts open, because the menu is loaded lazily on the first click. `children` is the button's content. */
export default function ScenarioMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const preset = usePage(selectPreset);
  const isPresenting = usePage(selectIsPresenting);
  const open = useRef<HTMLDivElement>(null);
  return (
    <MenuProvider defaultOpen defaultValues={{ preset: preset ?? '' }} values={{ preset: preset ?? '' }}>
      <MenuButton {...props} />
      <ButtonMenu
        className="scenario-menu more-below"
        aria-label={t`Scenarios`}
        {...(FEATURED.some(({ id }) => id === preset) && { initialFocus: open })}
      >
        {!isPresenting && (
          <>
            <ActionItem action={NEW_CLUSTER_ACTION} />
            <ActionItem action={SETTINGS_ACTION} />
            <ActionItem action={ADD_SERVER_ACTION} />
            <MenuSeparator className="menu-line" />
          </>
        )}
        {FEATURED.map(({ id, title, summary }) => (
          <MenuItemRadio
            key={id}
            ref={id === preset ? open : undefined}
            className="menu-item"
            name="preset"
            value={id}
            title={t(summary)}
            hideOnClick
            onClick={() => void loadPreset(id)}
          >
            {scenarioText(title)}
          </MenuItemRadio>
        ))}
        <ActionItem action={ALL_SCENARIOS_ACTION}>
          <span className="muted scenario-count">{PRESETS.length}</span>
        </ActionItem>
        {!isPresenting && (
          <>
            <MenuSeparator className="menu-line" />
            <ActionItem action={WRITE_SCENARIO_ACTION} />
            <ActionItem action={DRAW_LOGS_ACTION} />
            <ActionItem action={START_JOB_ACTION} />
          </>
        )}
      </ButtonMenu>
    </MenuProvider>
  );
}
