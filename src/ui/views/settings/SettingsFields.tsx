// Renders a form field for each setup option in model/scenario/setup.ts. The labels are in wording/scenario/setupOptions.ts.
import { createContext, useContext, useId, useState } from 'react';
import { SETUP_OPTIONS, type SetupField } from '../../../model/scenario/setup.ts';
import type { SetupOption } from '../../../model/scenario/setupOption.ts';
import { t } from '../../../translations/translate.ts';
import { OPTION_NAMES } from '../../../wording/scenario/optionNames.ts';
import { SETUP_OPTION_TEXTS, SETUP_SECTIONS, type SetupOptionText } from '../../../wording/scenario/setupOptions.ts';
import { SeedButton } from '../../widgets/SeedButton.tsx';
import type { SettingsDraft, SettingsErrors } from './draft.ts';
import { RARE_FIELDS } from './rareFields.ts';

/** The form state that all fields share. */
export interface SettingsForm {
  readonly draft: SettingsDraft;
  readonly errors: SettingsErrors;
  readonly set: (change: Partial<SettingsDraft>) => void;
}

export const SettingsFormContext = createContext<SettingsForm | null>(null);

export function useSettingsForm(): SettingsForm {
  const form = useContext(SettingsFormContext);
  if (!form) throw new Error('A row of the settings stands outside the form.');
  return form;
}

/** Shows the fields under the headings of their sections. */
export function SettingsFields({ fields }: { readonly fields: readonly SetupField[] }) {
  return (
    <div className="settings-groups">
      {SETUP_SECTIONS.map((section) => {
        const own = fields.filter((field) => SETUP_OPTION_TEXTS[field].section === section);
        // Options that depend on another option come last.
        const sorted = [...own.filter((field) => !needsOther(field)), ...own.filter(needsOther)];
        return own.length === 0 ? null : (
          <section key={t(section)}>
            <h3 className="heading">{t(section)}</h3>
            {sorted.map((field) => (
              <Field key={field} field={field} />
            ))}
          </section>
        );
      })}
    </div>
  );
}

const needsOther = (field: SetupField): boolean => 'needs' in SETUP_OPTIONS[field];

/** The rare fields. They are open if the run uses one of them, and while one has an error. */
export function MoreFields({ isInUse }: { readonly isInUse: boolean }) {
  const { errors } = useSettingsForm();
  const [isOpen, setOpen] = useState(isInUse);
  const hasError = RARE_FIELDS.some((field) => errors[field] !== undefined);
  return (
    <details
      className="settings-more"
      open={isOpen || hasError}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{t`More`}</summary>
      <SettingsFields fields={RARE_FIELDS} />
    </details>
  );
}

function Field({ field }: { readonly field: SetupField }) {
  const { draft, set } = useSettingsForm();
  const { kind } = SETUP_OPTIONS[field];
  const value = draft[field];
  if (kind === 'order') return <OrderField field={field} value={value as boolean | string} />;
  if (typeof value === 'boolean') {
    return (
      <label className="setting-check">
        <input
          type="checkbox"
          name={field}
          checked={value}
          onChange={(change) => set({ [field]: change.target.checked })}
        />
        {t(SETUP_OPTION_TEXTS[field].label)}
      </label>
    );
  }
  if (kind === 'choice') return <ChoiceField field={field} value={String(value)} />;
  return <NumberField field={field} values={typeof value === 'string' ? [value] : value} />;
}

/** A checkbox with an optional list of servers. An empty list means n1, n2, n3 and so on. */
function OrderField({ field, value }: { readonly field: SetupField; readonly value: boolean | string }) {
  const { errors, set } = useSettingsForm();
  const { label, hint }: SetupOptionText = SETUP_OPTION_TEXTS[field];
  const id = useId();
  const error = errors[field];
  return (
    <div>
      <label className="setting-check">
        <input
          type="checkbox"
          name={field}
          checked={value !== false}
          onChange={(change) => set({ [field]: change.target.checked })}
        />
        {t(label)}
      </label>
      {value === false ? null : (
        <div className="setting">
          <label htmlFor={id}>{t`Order [as of priorities]`}</label>
          <input
            id={id}
            className="field"
            autoComplete="off"
            spellCheck={false}
            placeholder="n1, n2, n3…"
            aria-invalid={error !== undefined}
            aria-describedby={`${id}-hint`}
            value={value === true ? '' : value}
            onChange={({ target }) => set({ [field]: target.value === '' ? true : target.value })}
          />
          <p id={`${id}-hint`} className={error ? 'setting-error' : 'setting-hint'}>
            {error ?? (hint && t(hint))}
          </p>
        </div>
      )}
    </div>
  );
}

function ChoiceField({ field, value }: { readonly field: SetupField; readonly value: string }) {
  const { draft, set } = useSettingsForm();
  const { label, choices = {} }: SetupOptionText = SETUP_OPTION_TEXTS[field];
  const hint = choices[value]?.hint;
  const id = useId();
  return (
    <div className="setting">
      <label htmlFor={id}>{t(label)}</label>
      <select
        name={field}
        id={id}
        className="field"
        value={value}
        disabled={!hasEffect(field, draft)}
        onChange={(change) => set({ [field]: change.target.value })}
      >
        {Object.entries(choices).map(([choice, { label }]) => (
          <option key={choice} value={choice}>
            {t(label)}
          </option>
        ))}
      </select>
      <p className="setting-hint">{hint && t(hint)}</p>
    </div>
  );
}

/** A field for one number, or two fields for a range. */
function NumberField({ field, values }: { readonly field: SetupField; readonly values: readonly string[] }) {
  const { draft, errors, set } = useSettingsForm();
  const { label, hint: ownHint }: SetupOptionText = SETUP_OPTION_TEXTS[field];
  const { unit } = OPTION_NAMES[field];
  const id = useId();
  const error = errors[field];
  const hint =
    field === 'servers' && isSharded(draft) ? t`In each group. Odd numbers are best.` : ownHint && t(ownHint);
  return (
    <div className="setting">
      <label htmlFor={id} title={hint}>
        {t(label)}
      </label>
      <div className="setting-fields">
        {values.map((value, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the ends of a range are told apart by their order alone
          <span key={i} className="setting-field">
            {i === 0 ? null : <span className="muted">{t`to [as in a range]`}</span>}
            <input
              id={i === 0 ? id : undefined}
              name={field}
              className={field === 'seed' ? 'field number wide' : 'field number'}
              inputMode="decimal"
              autoComplete="off"
              aria-label={i === 0 ? undefined : t`${t(label)}, at most`}
              aria-invalid={error !== undefined}
              aria-describedby={`${id}-hint`}
              disabled={!hasEffect(field, draft)}
              value={value}
              onChange={({ target }) =>
                set({ [field]: values.length === 1 ? target.value : values.with(i, target.value) })
              }
            />
          </span>
        ))}
        {unit ? <span className="muted">{t(unit)}</span> : null}
        {field === 'seed' ? <SeedButton draw={(seed) => set({ seed })} /> : null}
      </div>
      <p id={`${id}-hint`} className={error ? 'setting-error' : 'setting-hint'}>
        {error ?? hint}
      </p>
    </div>
  );
}

const isSharded = ({ shards }: SettingsDraft) => shards.trim() !== '0';

function hasEffect(field: SetupField, draft: SettingsDraft): boolean {
  const { needs }: SetupOption = SETUP_OPTIONS[field];
  if (needs === undefined) return true;
  return needs === 'plain network' ? draft.network === 'plain' : isSharded(draft) === (needs === 'shards');
}
