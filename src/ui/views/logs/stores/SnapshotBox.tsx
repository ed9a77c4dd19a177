// A snapshot with as much of its contents as fits, like Figure 12 of the paper. A click opens it.
import type { ButtonHTMLAttributes, ReactNode } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { t } from '../../../../translations/translate.ts';
import { count, joinWithCommas } from '../../../../wording/text/richText.ts';
import { inspectSelection } from '../../../actions/inspect.ts';
import { fittingPairs, lettersOf, PAIR_GAP } from '../../../figures/valueTexts.ts';
import { CODE_LETTER_EM, textWidth } from '../../../theme/textWidth.ts';
import type { RowSnapshot } from '../serverRow.ts';
import './snapshot.css';

interface Props extends ButtonHTMLAttributes<HTMLButtonElement> {
  readonly node: NodeId;
  readonly snapshot: RowSnapshot;
  /** The box's width, in em. */
  readonly room: number;
  /** The words for the box, longest first. The contents get the room that the last one leaves. */
  readonly labels: readonly string[];
  /** The contents have a line of their own. */
  readonly isTall?: boolean;
}

/** The box's padding and border (snapshot.css). */
const PADDING_EM = 1.1;

export function SnapshotBox({ node, snapshot, room, labels, isTall, ...attributes }: Props): ReactNode {
  const { index, data, appended } = snapshot;
  const lettersBeside = (label: string): number => (room - PADDING_EM - textWidth(label, 1)) / CODE_LETTER_EM;
  const shortest = labels.at(-1) ?? '';
  const pairs = data
    ? fittingPairs(data, isTall ? lettersBeside('') : lettersBeside(shortest) - PAIR_GAP, appended)
    : [];
  const used = isTall ? 0 : pairs.reduce((sum, pair) => sum + lettersOf(pair) + PAIR_GAP, 0);
  const name = joinWithCommas(t`snapshot through ${index}`, data !== null && count(Object.keys(data).length, 'key'));
  return (
    <button
      type="button"
      className={isTall ? 'snapshot-box stacked' : 'snapshot-box'}
      aria-label={name}
      title={name}
      onClick={() => inspectSelection({ kind: 'snapshot', node })}
      {...attributes}
    >
      <span>{labels.find((label) => lettersBeside(label) >= used) ?? (lettersBeside(shortest) > -1 && shortest)}</span>
      {pairs.length > 0 && <code translate="no">{pairs.join(' '.repeat(PAIR_GAP))}</code>}
    </button>
  );
}
