// Shared parts of the inspector's panels: header, sections, and lists of labelled values ("facts"). A changed value shows as `5 →
// 6`.
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { inspectSelection } from '../../actions/inspect.ts';
import { translateAttribute } from '../../browser/translateAttribute.ts';
import { Button } from '../../widgets/Button.tsx';

/** Fields with short values, which are shown two per line. */
const SHORT_FIELDS: readonly string[] = ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied'];

/** Shows labelled values. `before` holds the same facts before the last step, to highlight changes. */
export function FactList({
  facts,
  before = null,
  markOf,
}: {
  readonly facts: readonly Fact[];
  readonly before?: readonly Fact[] | null;
  /** Returns what stands before a fact's label. */
  readonly markOf?: (label: string) => ReactNode;
}) {
  if (facts.length === 0) return null;
  return (
    <dl className="facts">
      {withPreviousValues(facts, before).map(({ label, parts, about }) => (
        <div key={label} className={SHORT_FIELDS.includes(label) ? 'fact short' : 'fact'}>
          <dt translate={translateAttribute(label)} title={about ?? undefined}>
            {markOf?.(label)}
            {label}
          </dt>
          <dd>
            {parts.map((part) => (
              <PartValue key={part.name ?? ''} part={part} />
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

export function PartValue({ part: { name, text, was } }: { readonly part: FactValue }) {
  return (
    <span className="part" translate={translateAttribute(text)}>
      {name === null ? null : <span className="part-name">{name} </span>}
      {was === null ? (
        text
      ) : (
        <span className="changed">
          <span className="unseen">{t`was [as old value]`} </span>
          <span className="was">{was}</span>
          <span className="arrow" aria-hidden="true">
            →
          </span>
          <span className="unseen"> {t`is now [as new value]`} </span>
          {text}
        </span>
      )}
    </span>
  );
}

export function PanelHeader({
  mark = null,
  name,
  phrase,
}: {
  readonly mark?: ReactNode;
  readonly name: string;
  readonly phrase: string;
}) {
  return (
    <header className="inspector-head">
      {mark}
      <div className="inspector-name">
        <h2 translate={translateAttribute(name)}>{name}</h2>
        <p>{phrase}</p>
      </div>
      <ClearSelectionButton />
    </header>
  );
}

/** Clears the selection. On a phone, this returns to the previous view. */
export function ClearSelectionButton() {
  return (
    <Button
      className="small bare icon"
      aria-label={t`Clear the selection`}
      title={t`Clear the selection  Esc`}
      onClick={() => inspectSelection(null)}
    >
      <X aria-hidden="true" />
    </Button>
  );
}

export function PanelSection({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section className="inspector-part">
      <h3 className="heading">{title}</h3>
      {children}
    </section>
  );
}

/** One value of a fact. If the fact has several values, `name` identifies each, such as `n3` in nextIndex. */
interface FactValue {
  readonly name: string | null;
  readonly text: string;
  /** The value before the last step; null if unchanged. */
  readonly was: string | null;
}

/** One labelled row in the inspector, such as `currentTerm 3`. The label is unique within its list. */
export interface Fact {
  readonly label: string;
  readonly parts: readonly FactValue[];
  /** The tooltip that explains the field. */
  readonly about: string | null;
}

/** Creates an inspector row with a label, one value and an optional tooltip. */
export function fact(label: string, text: string | number, about: string | null = null): Fact {
  return { label, parts: [{ name: null, text: String(text), was: null }], about };
}

export function multiValueFact(
  label: string,
  parts: readonly (readonly [string, string | number])[],
  about: string | null = null,
): Fact {
  return { label, parts: parts.map(([name, text]) => ({ name, text: String(text), was: null })), about };
}

/** Adds each value from before the last step. A new fact, such as a new leader's nextIndex, counts as unchanged. */
export function withPreviousValues(facts: readonly Fact[], before: readonly Fact[] | null): readonly Fact[] {
  if (!before || before === facts) return facts;
  return facts.map((now) => {
    const then = before.find((old) => old.label === now.label);
    if (!then) return now;
    const parts = now.parts.map((part) => {
      const old = then.parts.find((other) => other.name === part.name);
      return old && old.text !== part.text ? { ...part, was: old.text } : part;
    });
    return { ...now, parts };
  });
}
