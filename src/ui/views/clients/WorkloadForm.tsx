// Starts and stops a generated workload, in which every clerk sends one request after another.
import { type FormEvent, useId, useState } from 'react';
import type { Workload } from '../../../model/scenario/command.ts';
import { clerksOf, hasActiveWorkload, type World } from '../../../model/world.ts';
import { DEFAULT_WORKLOAD, SYNTAX_LIMITS } from '../../../scenario/bounds.ts';
import { later, t, type Untranslated } from '../../../translations/translate.ts';
import { count } from '../../../wording/text/richText.ts';
import { session } from '../../app/pageSession.ts';
import { Button } from '../../widgets/Button.tsx';
import { rich } from '../../widgets/Rich.tsx';
import { callStats } from './RequestTable.tsx';

const LABELS: Readonly<Record<keyof WorkloadDraft, Untranslated>> = {
  keys: later`keys [as their number]`,
  gapMin: later`shortest pause in ms`,
  gapMax: later`longest pause in ms`,
  get: later`share of get`,
  put: later`share of put`,
  append: later`share of append`,
  cas: later`share of cas`,
};

/** Shows the start/stop button, the request statistics and, when expanded, the workload's settings. */
export function WorkloadForm({ world }: { readonly world: World }) {
  const [draft, setDraft] = useState<WorkloadDraft>(DEFAULT_WORKLOAD_DRAFT);
  const [open, setOpen] = useState(false);
  const errorId = useId();
  const clerks = clerksOf(world);
  const isLoaded = clerks.some((clerk) => hasActiveWorkload(clerk, world.now));
  const load = parseWorkloadDraft(draft);
  const error = typeof load === 'string' ? load : null;
  if (clerks.length === 0) return null;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (isLoaded) void session.perform({ type: 'workload', clerks: [{ kind: 'clerks' }], load: null });
    else if (typeof load !== 'string') void session.perform({ type: 'workload', clerks: [{ kind: 'clerks' }], load });
  };

  const input = (id: keyof WorkloadDraft) => (
    <input
      className="field number"
      inputMode="numeric"
      aria-label={t(LABELS[id])}
      aria-describedby={errorId}
      value={draft[id]}
      onChange={(e) => setDraft({ ...draft, [id]: e.target.value })}
    />
  );
  const [keys, gapMin, gapMax] = [input('keys'), input('gapMin'), input('gapMax')];
  const [get, put, append, cas] = [input('get'), input('put'), input('append'), input('cas')];

  return (
    <form className="load-form" aria-label={t`Load [as requests]`} onSubmit={submit} noValidate>
      <Button type="submit" aria-disabled={!isLoaded && error !== null} aria-pressed={isLoaded}>
        {isLoaded ? t`Stop load` : t`Start load`}
      </Button>
      <Button className="bare" aria-expanded={open} onClick={() => setOpen(!open)}>
        {open ? t`Done [as button]` : t`Adjust`}
      </Button>
      <Stats world={world} />
      {open ? (
        <p className="load-fields">
          {rich`${keys} keys, every ${gapMin} to ${gapMax} ms; shares: get ${get} put ${put} append ${append} cas ${cas}`}
        </p>
      ) : null}
      <p id={errorId} className="call-message" role="status">
        {open && error ? error : ''}
      </p>
    </form>
  );
}

function Stats({ world }: { readonly world: World }) {
  const { calls, answered, median } = callStats(world);
  if (calls === 0) return null;
  const total = world.operations.size;
  const share =
    calls === total
      ? t`${answered} of ${count(calls, 'request')} answered`
      : t`${answered} of the last ${calls} requests answered`;
  return (
    <p className="load-figures number" title={total > calls ? t`Of the last ${calls} requests` : undefined}>
      {median === null ? share : t`${share}, median ${median} ms`}
    </p>
  );
}

/** The form's values, as typed. */
interface WorkloadDraft {
  readonly keys: string;
  readonly gapMin: string;
  readonly gapMax: string;
  readonly get: string;
  readonly put: string;
  readonly append: string;
  readonly cas: string;
}

/** The same defaults as a scenario's `workload` command without options. */
export const DEFAULT_WORKLOAD_DRAFT: WorkloadDraft = {
  keys: String(DEFAULT_WORKLOAD.keys),
  gapMin: String(DEFAULT_WORKLOAD.gap[0]),
  gapMax: String(DEFAULT_WORKLOAD.gap[1]),
  get: String(DEFAULT_WORKLOAD.mix.get),
  put: String(DEFAULT_WORKLOAD.mix.put),
  append: String(DEFAULT_WORKLOAD.mix.append),
  cas: String(DEFAULT_WORKLOAD.mix.cas),
};

/** Turns the form's values into a workload, or returns the first error message. */
export function parseWorkloadDraft(draft: WorkloadDraft): Workload | string {
  const whole = (text: string) => (/^\d{1,9}$/.test(text.trim()) ? Number(text) : Number.NaN);
  const keys = whole(draft.keys);
  const gap = [whole(draft.gapMin), whole(draft.gapMax)] as const;
  const mix = { get: whole(draft.get), put: whole(draft.put), append: whole(draft.append), cas: whole(draft.cas) };
  const shares = Object.values(mix);
  if (!(keys >= SYNTAX_LIMITS.keys[0] && keys <= SYNTAX_LIMITS.keys[1]))
    return t`Keys: enter a whole number from ${SYNTAX_LIMITS.keys[0]} to ${SYNTAX_LIMITS.keys[1]}.`;
  if (!gap.every(Number.isInteger)) return t`Pause: enter whole milliseconds.`;
  if (gap[0] > gap[1]) return t`Pause: the first number must not be larger than the second.`;
  if (!shares.every((share) => share <= SYNTAX_LIMITS.share[1]))
    return t`Shares: enter whole numbers from 0 to ${SYNTAX_LIMITS.share[1]}.`;
  if (shares.every((share) => share === 0)) return t`Shares: at least one must be greater than 0.`;
  return { keys, gap, mix, until: null };
}
