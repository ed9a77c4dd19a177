// Lets the reader choose what to measure, and which setting to vary.

import { type ReactNode, useMemo } from 'react';
import {
  MEASURE_SUBJECTS,
  type Recipe,
  type SubjectId,
  settingsToVary,
  VARIED_SETTINGS,
  type VariedSettingId,
  withLostMessages,
} from '../../../content/measureRecipes.ts';
import { t } from '../../../translations/translate.ts';
import { openRecipe } from '../../app/openChart.ts';
import { TextButton } from '../../widgets/Button.tsx';

export function RecipeForm({ recipe }: { readonly recipe: Recipe }) {
  const { setup, subject, setting } = recipe;
  const settings = useMemo(() => settingsToVary(setup, subject), [setup, subject]);
  const measure = (next: SubjectId) =>
    openRecipe({ setup, subject: next, setting: settingsToVary(setup, next)[0] ?? setting });
  return (
    <div className="chart-form">
      <label>
        <span>{t`Measure`}</span>
        <select className="field" value={subject} onChange={({ target }) => measure(target.value as SubjectId)}>
          {Object.entries(MEASURE_SUBJECTS).map(([id, { title }]) => (
            <option key={id} value={id}>
              {t(title)}
            </option>
          ))}
        </select>
      </label>
      <label>
        <span>{t`Vary`}</span>
        <select
          className="field"
          value={setting}
          onChange={({ target }) => openRecipe({ ...recipe, setting: target.value as VariedSettingId })}
        >
          {settings.map((id) => (
            <option key={id} value={id}>
              {t(VARIED_SETTINGS[id].label)}
            </option>
          ))}
        </select>
      </label>
    </div>
  );
}

/** Explains a chart of zeros, and offers a network on which there is something to see. */
export function NoElections({ recipe }: { readonly recipe: Recipe }): ReactNode {
  const lossy = withLostMessages(recipe);
  return (
    <p>
      {t`No run had a needless election.`}{' '}
      {lossy && <TextButton onClick={() => openRecipe(lossy)}>{t`Try it with lost messages`}</TextButton>}
    </p>
  );
}
