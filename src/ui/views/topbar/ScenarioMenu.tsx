// The menu of scenarios: the presets by chapter, each with the sentence that says what it shows.
import { MenuButton, MenuGroup, MenuGroupLabel, MenuItem, MenuItemRadio, MenuProvider } from '@ariakit/react';
import { type ReactNode, useRef } from 'react';
import { PRESETS } from '../../../content/presets/presets.ts';
import { loadPreset } from '../../app/openPage.ts';
import { selectIsPresenting, selectPreset } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openDialog, openTab } from '../../store/view.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';

const CHAPTERS = [...new Set(PRESETS.map((preset) => preset.chapter))];

/** The button and its menu, open at once: it is loaded when it is first asked for. `children` is the button's look. */
export default function ScenarioMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const preset = usePage(selectPreset);
  const isPresenting = usePage(selectIsPresenting);
  const open = useRef<HTMLDivElement>(null);
  return (
    <MenuProvider defaultOpen defaultValues={{ preset: preset ?? '' }} values={{ preset: preset ?? '' }}>
      <MenuButton {...props} />
      <ButtonMenu
        className="scenario-menu more-below"
        aria-label="Scenarios"
        {...(preset === null ? {} : { initialFocus: open })}
      >
        <div className="scenario-chapters">
          {CHAPTERS.map((chapter) => (
            <MenuGroup key={chapter}>
              <MenuGroupLabel className="heading menu-heading">{chapter}</MenuGroupLabel>
              {PRESETS.filter((one) => one.chapter === chapter).map((one) => (
                <MenuItemRadio
                  key={one.id}
                  ref={one.id === preset ? open : undefined}
                  className="menu-item"
                  name="preset"
                  value={one.id}
                  hideOnClick
                  onClick={() => void loadPreset(one.id)}
                >
                  <h3>{one.title}</h3>
                  <p>{one.summary}</p>
                </MenuItemRadio>
              ))}
            </MenuGroup>
          ))}
          {isPresenting ? null : (
            <MenuGroup>
              <MenuGroupLabel className="heading menu-heading">Your own</MenuGroupLabel>
              <MenuItem className="menu-item" onClick={() => openDialog('settings')}>
                <h3>Set up a cluster…</h3>
                <p>Choose the servers, the network and the bugs.</p>
              </MenuItem>
              <MenuItem className="menu-item" onClick={() => openDialog('job')}>
                <h3>Start a MapReduce job…</h3>
                <p>Count the words of your own text, or write map and reduce.</p>
              </MenuItem>
              <MenuItem className="menu-item" onClick={() => openTab('scenario')}>
                <h3>Write or open a scenario…</h3>
                <p>Use your own text or file.</p>
              </MenuItem>
            </MenuGroup>
          )}
        </div>
      </ButtonMenu>
    </MenuProvider>
  );
}
