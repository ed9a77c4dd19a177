// Draws a picture of causes. Each mark is a row of a list, so that its sentence can stand beside it. The lines lie behind the rows.
import { type CSSProperties, type MouseEvent, type ReactNode, useLayoutEffect, useState } from 'react';
import type { MessageId, StepIndex } from '../../../model/base/ids.ts';
import { t } from '../../../translations/translate.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { fitOpText } from '../../../wording/text/fitOp.ts';
import { messageText } from '../../../wording/text/message.ts';
import { secondsText, toPlainText } from '../../../wording/text/richText.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { EntryFigure } from '../../figures/EntryFigure.tsx';
import { decisionAmong, type Evidence, labelOf } from '../../figures/eventLabel.ts';
import type { Point } from '../../figures/geometry.ts';
import { termColor, termColors } from '../../theme/termColor.ts';
import { markColors, termOf } from './colors.ts';
import { Lines } from './Lines.tsx';
import { layoutPicture, type Measures, type PlacedArrow } from './layoutPicture.ts';
import { type Mark, type Picture, presentIn, SCRIPT_LANE } from './picture.ts';

/** The run's present step, and how to move it. */
export interface Stepping {
  readonly step: StepIndex;
  readonly goTo: (step: StepIndex) => void;
}

interface Props {
  readonly picture: Picture;
  /** Returns what stands beside a mark. */
  readonly beside?: ((mark: Mark) => ReactNode) | undefined;
  /** Renders extra content in a full-width row below a mark. */
  readonly below?: ((mark: Mark) => ReactNode) | undefined;
  /** If set, each message that arrives is a button. */
  readonly onLose?: ((message: MessageId) => void) | undefined;
  /** If set, each mark is a button, and the present step is shown. */
  readonly stepping?: Stepping | undefined;
  /** The message that a what-if is about. Its pictures are narrow, so they leave out that logs match. */
  readonly stressed?: MessageId;
}

export function Diagram({ picture, beside, below, onLose, stepping, stressed }: Props) {
  const [canvas, { width, height }] = useSize<HTMLDivElement>();
  const [measures, setMeasures] = useState<Measures>({ width: 0, rem: 16, rows: [] });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the rows move when the picture or its height changes
  useLayoutEffect(() => {
    const items = canvas.current?.parentElement?.querySelectorAll<HTMLElement>('.why-row') ?? [];
    setMeasures({ width, rem: 16 * rootFontScale(), rows: [...items].map(measureRow) });
  }, [canvas, picture, width, height]);
  const layout = layoutPicture(picture, measures);
  const decision = decisionAmong(picture.marks.flatMap(({ events }) => events));
  const present = stepping && presentIn(picture, stepping.step);
  return (
    <div className={beside ? 'why-diagram with-sentences' : 'why-diagram'}>
      <div className="why-lanes" aria-hidden>
        {picture.lanes.map(({ id, health, isIdle }) => (
          <span key={id} className={isIdle ? 'idle' : undefined} style={{ left: layout.laneX.get(id) }}>
            {id === SCRIPT_LANE ? t`scenario` : id}
            {health !== 'up' && <small>{health === 'down' ? t`down [as state]` : t`paused`}</small>}
          </span>
        ))}
      </div>
      <div className="why-rows">
        <div className="why-canvas" ref={canvas}>
          <Lines picture={picture} layout={layout} width={width} height={height} stressed={stressed} />
        </div>
        <ol>
          {picture.marks.map((mark, i) => {
            const { number, main } = mark;
            const label = labelOf(mark, decision);
            const isRoutine = stressed !== undefined && label?.evidence?.kind === 'words' && label.evidence.isRoutine;
            const placed = layout.arrows.find(({ arrow }) => arrow.to === number);
            const sentence = toPlainText(describeEvent(main));
            const isPresent = present?.at.includes(number) ?? false;
            const classes = {
              asked: number === picture.asked,
              fact: mark.isFact,
              wrong: mark.events.some(({ wrong }) => wrong),
              present: isPresent,
              'before-present': present?.after === number,
              'after-present': present?.after === 0 && i === 0,
            };
            const goThere = ({ target }: MouseEvent) => {
              if (!(target as Element).closest('.why-message, .text-button')) stepping?.goTo(main.step);
            };
            return (
              // biome-ignore lint/a11y/useKeyWithClickEvents: the keyboard clicks the row's number
              <li key={number} className={rowClass(classes)} style={markColors(mark)} onClick={goThere}>
                <time className="why-time number">{secondsText(main.at)}</time>
                <div className="why-drawn">
                  {placed && <MessageName placed={placed} onLose={onLose} />}
                  {stepping ? (
                    <button
                      type="button"
                      className="why-number placed"
                      style={at(layout.marks[i])}
                      aria-label={t`Go to ${number}: ${sentence}`}
                      title={sentence}
                      aria-current={isPresent && 'step'}
                    >
                      {number}
                    </button>
                  ) : (
                    <span className="why-number placed" style={at(layout.marks[i])}>
                      {number}
                    </span>
                  )}
                  <span className="unseen">{mark.lane}</span>
                  {label && (
                    <span className="why-label placed" style={at(layout.labels[i])}>
                      <b>{label.verb}</b>
                      {label.evidence && !isRoutine && <Comparison evidence={label.evidence} />}
                    </span>
                  )}
                </div>
                {beside?.(mark)}
                {below?.(mark)}
              </li>
            );
          })}
        </ol>
      </div>
    </div>
  );
}

const rowClass = (classes: Readonly<Record<string, boolean>>): string =>
  ['why-row', ...Object.keys(classes).filter((name) => classes[name])].join(' ');

const at = (point: Point | undefined): CSSProperties =>
  ({ '--x': `${point?.x ?? 0}px`, top: point?.y }) as CSSProperties;

/** A mark is level with its time. */
function measureRow(row: HTMLElement): Measures['rows'][number] {
  const part = (selector: string) => row.querySelector<HTMLElement>(selector);
  const sizeOf = (element: HTMLElement | null) => ({
    width: element?.offsetWidth ?? 0,
    height: element?.offsetHeight ?? 0,
  });
  const time = part('.why-time');
  const y = (time?.offsetTop ?? 0) + sizeOf(time).height / 2;
  const below = part('.why-below');
  const band = below && { top: below.offsetTop, height: below.offsetHeight };
  return { y, label: sizeOf(part('.why-label')), name: sizeOf(part('.why-message')), ...(band && { band }) };
}

function MessageName({ placed: { arrow, name }, onLose }: { readonly placed: PlacedArrow } & Pick<Props, 'onLose'>) {
  const { from, to, message } = arrow.envelope;
  const { short, detail } = messageText(message);
  const style = { ...at(name), ...termColors(termOf(arrow)) };
  if (!onLose || arrow.isLost)
    return (
      <span className="why-message placed" style={style} title={detail}>
        {short}
      </span>
    );
  return (
    <button
      type="button"
      className="why-message placed"
      style={style}
      aria-label={t`${short}, ${from} to ${to}: What if this one is lost?`}
      onClick={() => onLose(arrow.id)}
    >
      {short}
      <span className="why-offer">{t`What if this one is lost?`}</span>
    </button>
  );
}

/** The longest operation on an entry's card, in characters. */
const MAX_OP_CHARS = 12;

function Comparison({ evidence }: { readonly evidence: Evidence }) {
  switch (evidence.kind) {
    case 'words':
      return (
        <span>
          {evidence.words.map(({ text, term }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: words have no id
            <span key={i} style={term === undefined ? undefined : { color: termColor(term) }}>
              {i > 0 ? ` ${text}` : text}
            </span>
          ))}
        </span>
      );
    case 'entry': {
      const { entry, state } = evidence;
      const op = fitOpText(entry.op, MAX_OP_CHARS);
      return (
        <span className="why-entry">
          <EntryFigure term={entry.term} state={state} hasTerm isTall op={op} />
        </span>
      );
    }
    case 'tally':
      return (
        <span className="why-tally">
          {Array.from({ length: evidence.of }, (_, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the dots differ only by their position
            <i key={i} className={i < evidence.have ? 'counted' : undefined} />
          ))}
          <span>{t`${evidence.have} of ${evidence.of}`}</span>
        </span>
      );
  }
}
