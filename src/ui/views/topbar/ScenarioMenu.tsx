// The scenario menu: a few featured scenarios, a search of all scenarios, and ways to create your own.

import { MenuButton, MenuItem, MenuItemRadio, MenuProvider, MenuSeparator } from '@ariakit/react';
import { Search } from 'lucide-react';
import { type ReactNode, useRef } from 'react';
import { PRESETS } from '../../../content/presets/presets.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { runAction } from '../../actions/action.ts';
import { ADD_SERVER_ACTION } from '../../actions/memberActions.ts';
import { DRAW_LOGS_ACTION } from '../../actions/pageActions.ts';
import { loadPreset } from '../../app/loadPreset.ts';
import { openDefaultRun } from '../../app/openDefaultRun.ts';
import { selectIsPresenting, selectPreset } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openDialog, writeScript } from '../../store/view.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';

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
  const whyNoServer = usePage((state) => ADD_SERVER_ACTION.unavailable?.(state) ?? null);
  const open = useRef<HTMLDivElement>(null);
  return (
    <MenuProvider defaultOpen defaultValues={{ preset: preset ?? '' }} values={{ preset: preset ?? '' }}>
      <MenuButton {...props} />
      <ButtonMenu
        className="scenario-menu more-below"
        aria-label={t`Scenarios`}
        {...(FEATURED.some(({ id }) => id === preset) && { initialFocus: open })}
      >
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
        <MenuItem className="menu-item" onClick={() => openDialog('scenarios')}>
          {t`Search all ${PRESETS.length} scenarios…`}
          <Search aria-hidden />
        </MenuItem>
        {isPresenting ? null : (
          <>
            <MenuSeparator className="menu-line" />
            <MenuItem
              className="menu-item"
              disabled={whyNoServer !== null}
              accessibleWhenDisabled
              title={whyNoServer ?? undefined}
              onClick={() => void runAction(ADD_SERVER_ACTION)}
            >
              {t(ADD_SERVER_ACTION.label)}
            </MenuItem>
            <MenuItem className="menu-item" onClick={() => void runAction(DRAW_LOGS_ACTION)}>
              {t(DRAW_LOGS_ACTION.label)}
            </MenuItem>
            <MenuItem
              className="menu-item"
              onClick={() => void openDefaultRun('play')}
            >{t`Start a quiet cluster`}</MenuItem>
            <MenuItem className="menu-item" onClick={() => openDialog('settings')}>{t`Set up a cluster…`}</MenuItem>
            <MenuItem className="menu-item" onClick={() => openDialog('job')}>{t`Start a MapReduce job…`}</MenuItem>
            <MenuItem className="menu-item" onClick={writeScript}>{t`Write or open a scenario…`}</MenuItem>
          </>
        )}
      </ButtonMenu>
    </MenuProvider>
  );
}
