// Says whether the history is linearizable, and which calls conflict.
import { Check, CircleQuestionMark, TriangleAlert } from 'lucide-react';
import { at } from '../../../model/base/list.ts';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import type { LinearizabilityResult } from '../../../wire/protocol.ts';
import { haveAllGroupsLeft } from '../../../wording/shards/shardSummary.ts';
import { sentences } from '../../../wording/text/richText.ts';
import { session } from '../../app/pageSession.ts';
import { barText, callText } from '../../figures/callTexts.ts';
import { usePage } from '../../store/store.ts';
import { setSelection } from '../../store/view.ts';
import { linearizabilityText } from './text.ts';

interface VerdictProps {
  readonly judgement: LinearizabilityResult | null;
  /** The operations that the verdict is about. */
  readonly operations: World['operations'];
  readonly isPlaying: boolean;
}

/** Says whether the history is linearizable. If not, shows buttons that lead to the conflicting calls. */
export function Verdict({ judgement, operations, isPlaying }: VerdictProps) {
  const verdict = judgement?.verdict;
  const isEmptied = usePage(({ world }) => world !== null && world.setup.shards > 0 && haveAllGroupsLeft(world));
  return (
    <div className="history-chart-verdict" data-verdict={verdict ?? 'none'}>
      {verdict === 'linearizable' ? (
        <Check aria-hidden="true" />
      ) : verdict === 'illegal' ? (
        <TriangleAlert aria-hidden="true" />
      ) : (
        <CircleQuestionMark aria-hidden="true" />
      )}
      <p>
        {sentences(
          linearizabilityText(judgement, operations, isPlaying),
          verdict === 'illegal' && isEmptied && t`All data was lost when the last group left.`,
        )}
      </p>
      {judgement?.verdict === 'illegal' ? (
        <>
          <button
            type="button"
            className="button small"
            onClick={() => showConflict(judgement.piece, judgement.at)}
          >{t`Go to the first error`}</button>
          <ConflictingCalls offsets={judgement.piece} operations={operations} />
        </>
      ) : null}
    </div>
  );
}

const MAX_CONFLICT_BUTTONS = 5;

/** Shows a button for each of the last conflicting calls, because their bars may be scrolled out of view. */
function ConflictingCalls({
  offsets,
  operations,
}: {
  readonly offsets: readonly number[];
  readonly operations: World['operations'];
}) {
  const calls = offsets
    .toSorted((a, b) => a - b)
    .flatMap((offset) => {
      const operation = at(operations, offset);
      return operation ? [{ offset, operation }] : [];
    });
  return (
    <span className="history-chart-piece">
      {calls.slice(-MAX_CONFLICT_BUTTONS).map(({ offset, operation }) => (
        <button
          key={offset}
          type="button"
          className="button small quiet"
          aria-label={t`Go to ${callText(operation)} [as request]`}
          title={callText(operation)}
          onClick={() => setSelection({ kind: 'operation', offset })}
        >
          {barText(operation).op}
          {barText(operation).answer}
        </button>
      ))}
    </span>
  );
}

/** Seeks to the step at which the history stopped being linearizable, and selects the last conflicting call. */
function showConflict(piece: readonly number[], step: number): void {
  const offset = Math.max(...piece);
  void session.seek({ step }).then(() => setSelection({ kind: 'operation', offset }));
}
