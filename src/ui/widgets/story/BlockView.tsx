// One block of the story: its actions, and below them what followed. A click on a row goes to its moment.
import { Check, CornerDownRight, RotateCcw } from 'lucide-react';
import type { ReactNode } from 'react';
import type { StepIndex } from '../../../model/base/ids.ts';
import { t } from '../../../translations/translate.ts';
import type { StoryBlock } from '../../../wording/story/blocks.ts';
import type { StoryRow } from '../../../wording/story/episodeRows.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import { explainEvent } from '../../actions/inspect.ts';
import { goBack, replayFrom } from './rowJump.ts';
import './story.css';

export interface RowControls {
  /** The row whose moment is shown. Those that come after it are dimmed. */
  readonly chosen: StoryRow | undefined;
  readonly onJump: (row: StoryRow) => void;
  /** The rows need the whole width, so the caller places "Why?". */
  readonly isWhyApart?: boolean;
}

interface Props extends RowControls {
  readonly block: Pick<StoryBlock, 'actions' | 'rows'>;
  /** The buttons beside its actions. */
  readonly children?: ReactNode;
}

export function BlockView({ block: { actions, rows }, children, ...controls }: Props): ReactNode {
  return (
    <div className="story-block">
      <div className="story-actions">
        {actions.map((row) => (
          <Row key={row.key} as="p" row={row} {...controls} />
        ))}
      </div>
      {children && <div className="story-buttons">{children}</div>}
      {rows.length > 0 && (
        <ol className="story-lines">
          {rows.map((row) => (
            <Row key={row.key} as="li" row={row} {...controls} />
          ))}
        </ol>
      )}
    </div>
  );
}

function Row(props: RowControls & { readonly as: 'p' | 'li'; readonly row: StoryRow }): ReactNode {
  const { as: Tag, row, chosen, onJump, isWhyApart } = props;
  const { key, kind, text, step, remark, number, isNext } = row;
  const isLater = chosen !== undefined && (step ?? Number.POSITIVE_INFINITY) > (chosen.step ?? 0);
  const words = (
    <>
      {kind === 'note' ? <q dir="auto">{text}</q> : text}
      {remark && <small> {remark}</small>}
    </>
  );
  return (
    <Tag
      className={`story-${kind}${isLater ? ' later' : ''}`}
      aria-current={isNext ? 'step' : undefined}
      {...(kind === 'caption' && { role: 'heading', 'aria-level': 2 })}
    >
      {kind === 'step' && <span aria-hidden="true">{step === null ? number : <Check />}</span>}
      {step === null ? (
        <div>{words}</div>
      ) : (
        <button
          type="button"
          tabIndex={-1}
          title={t`Go to this moment`}
          aria-current={chosen?.key === key || undefined}
          onClick={() => onJump(row)}
        >
          {words}
        </button>
      )}
      {chosen?.key === key && !isWhyApart && <WhyButton row={row} tabIndex={-1} />}
    </Tag>
  );
}

export function WhyButton({
  row: { why },
  tabIndex,
}: {
  readonly row: StoryRow;
  readonly tabIndex?: number;
}): ReactNode {
  return (
    why && (
      <button type="button" className="story-why" tabIndex={tabIndex} onClick={() => explainEvent(why)}>
        {t`Why?`}
      </button>
    )
  );
}

export function BackButton({ to: origin }: { readonly to: number }): ReactNode {
  return (
    <button type="button" onClick={() => void goBack()}>
      <CornerDownRight aria-hidden />
      {t`Back to ${secondsText(origin)} s`}
    </button>
  );
}

export function ReplayButton({
  from,
  onClick,
  isIcon = false,
}: {
  readonly isIcon?: boolean;
  readonly from: StepIndex;
  readonly onClick: (() => void) | undefined;
}): ReactNode {
  const label = t`Replay [as button]`;
  function replay(): void {
    onClick?.();
    void replayFrom(from);
  }
  return (
    <button type="button" className="story-replay" aria-label={label} title={label} onClick={replay}>
      <RotateCcw aria-hidden />
      {!isIcon && label}
    </button>
  );
}
