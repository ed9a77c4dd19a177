// The legend below the log table.

import { mayLoseWrites } from '../../../model/raft/onDisk.ts';
import type { ServerNode } from '../../../model/world.ts';
import { later, t, type Untranslated, verbatim } from '../../../translations/translate.ts';
import { type EntryAppearance, EntrySample } from '../../figures/EntryFigure.tsx';
import './legend.css';

interface Props {
  readonly looks: readonly EntryAppearance[];
  /** The table shows a leader's matchIndex and nextIndex. */
  readonly led?: boolean;
  /** Cells may have a bare number, which is their term. */
  readonly hasTerms?: boolean;
  /** The servers have different entries at some index. */
  readonly hasConflicts?: boolean;
  /** A store is amber. */
  readonly isBehind?: boolean;
  /** The logs are inferred from a recording's messages. */
  readonly isImplied?: boolean;
}

const WORDS: Readonly<Record<EntryAppearance, Untranslated>> = {
  memory: later`in memory`,
  stored: later`stored [as state of an entry]`,
  committed: later`committed`,
  applied: later`applied`,
  skipped: later`skipped [as entry]`,
  failed: later`changed nothing [as entry]`,
};

/** Returns the usual states, and the rare ones that are `drawn`. */
export function legendLooks(
  servers: readonly ServerNode[],
  drawn: readonly EntryAppearance[],
): readonly EntryAppearance[] {
  const rare = (['skipped', 'failed'] as const).filter((look) => drawn.includes(look));
  const looks = ['stored', 'committed', 'applied', ...rare] as const;
  return servers.some(mayLoseWrites) ? ['memory', ...looks] : looks;
}

/** The legend is hidden from screen readers, because each cell's label says the same. */
export function Legend({ looks, led, hasTerms, hasConflicts, isBehind, isImplied }: Props) {
  return (
    <div className="log-legend" aria-hidden="true">
      {isImplied && <b>{t`Implied by the messages`}</b>}
      {looks.map((look) => (
        <span key={look}>
          <EntrySample look={look} term={0} /> {t(WORDS[look])}
        </span>
      ))}
      {led && (
        <>
          <span>
            <i className="match-index" /> {verbatim`matchIndex`}
          </span>
          <span>
            <i className="next-index" /> {verbatim`nextIndex`}
          </span>
        </>
      )}
      {hasConflicts && (
        <span>
          <b>≠</b> {t`servers have different entries`}
        </span>
      )}
      {isBehind && <b className="log-behind">{t`data is behind`}</b>}
      {hasTerms && !led && <span>{t`A cell’s number is its term`}</span>}
    </div>
  );
}
