// The History tab: draws each client call as a bar from request to answer, and says whether the history is linearizable.
import { type RefObject, useDeferredValue, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import { at, toArray } from '../../../model/base/list.ts';
import { opKey } from '../../../model/kv/kv.ts';
import type { Operation } from '../../../model/kv/operation.ts';
import { clerksOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import type { LinearizabilityResult } from '../../../wire/protocol.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import { truncatedOpText } from '../../../wording/text/op.ts';
import { opOutcomeText } from '../../../wording/text/opResult.ts';
import { secondsText, sentences } from '../../../wording/text/richText.ts';
import { inspectSelection } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { useRootFontScale } from '../../browser/useSize.ts';
import { layoutHistory, linearizationPoints } from '../../figures/callLayout.ts';
import { shownVerdict } from '../../session/historyVerdict.ts';
import { selectJudgedHistory, selectPlaying, selectSelection, selectWorld } from '../../store/selectors.ts';
import type { Selection } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { setSelection } from '../../store/view.ts';
import { Button, ButtonGroup } from '../../widgets/Button.tsx';
import { CallBars } from './CallBars.tsx';
import { findEntryOfOperation, linearizationContaining, valueChangeOf, valueChangeText } from './text.ts';
import { useLanes } from './useLanes.ts';
import { Verdict } from './Verdict.tsx';
import './history.css';

export default function HistoryTab() {
  const world = useThrottled('tab', selectWorld);
  return world ? <HistoryChart world={world} /> : null;
}

/** A link that the user followed from a call. The call's toolbar stays open while the link's target is selected. */
interface FollowedLink {
  readonly from: number;
  readonly to: Selection;
}

function HistoryChart({ world }: { readonly world: World }) {
  // Deferred, so that laying out a long history doesn't slow down playback.
  const operations = useDeferredValue(world.operations);
  const isPlaying = useThrottled('tab', selectPlaying);
  const shown = shownVerdict(useThrottled('tab', selectJudgedHistory), operations, isPlaying);
  const judgement = shown?.judgement ?? null;
  const selection = useThrottled('tab', selectSelection);
  const [hovered, setHovered] = useState<number | null>(null);
  const unit = useRootFontScale();
  const layout = useMemo(() => layoutHistory(toArray(operations), unit), [operations, unit]);
  const points = useMemo(() => linearizationPoints(layout, judgement), [layout, judgement]);
  const [followed, setFollowed] = useState<FollowedLink | null>(null);
  const picked =
    selection?.kind === 'operation'
      ? selection.offset
      : followed !== null && followed.to === selection
        ? followed.from
        : null;
  const chosen = picked !== null && picked < operations.size ? picked : null;
  const follow = (from: number) => (to: Selection) => {
    setFollowed({ from, to });
    inspectSelection(to);
  };
  const { scroll, ...lanes } = useLanes(layout, chosen);

  if (operations.size === 0) {
    const hasClients = clerksOf(world).length > 0;
    return (
      <p className="empty">
        {hasClients
          ? sentences(t`No requests yet.`, !world.ghost.services && t`Type one into the request field.`)
          : t`There’s no client in this run.`}
      </p>
    );
  }
  return (
    <section className="history-chart" aria-label={t`History`}>
      <header className="history-chart-head">
        <Verdict judgement={judgement} operations={shown?.of ?? operations} isPlaying={isPlaying} />
        {chosen === null ? null : <SelectedCall offset={chosen} world={world} onFollow={follow(chosen)} />}
      </header>
      <div className="history-chart-scroll" ref={scroll} onScroll={lanes.onScroll}>
        <CallBars
          layout={layout}
          operations={operations}
          judgement={judgement}
          points={points}
          from={lanes.from}
          to={lanes.to}
          chosen={chosen}
          hovered={hovered}
          active={lanes.active}
          onHover={setHovered}
          onNavigate={lanes.go}
          onPick={(offset) => setSelection({ kind: 'operation', offset })}
        />
      </div>
      {hovered === null ? null : (
        <CallTooltip offset={hovered} operations={operations} judgement={judgement} scroll={scroll} />
      )}
    </section>
  );
}

interface SelectedCallProps {
  /** The call's index in world.operations. */
  readonly offset: number;
  readonly world: World;
  /** Selects the call's log entry or server. */
  readonly onFollow: (to: Selection) => void;
}

/** A toolbar for the selected call, with links to its moment, its log entry and the server that answered. */
function SelectedCall({ offset, world, onFollow }: SelectedCallProps) {
  const operation = at(world.operations, offset);
  if (!operation) return null;
  const { clerk, op, calledStep, returnedStep, server } = operation;
  const entry = findEntryOfOperation(world, operation);
  const noEntry =
    op.type === 'get'
      ? t`No log has an entry for this request. It may have been compacted`
      : t`No log has an entry for this request at this moment`;
  return (
    <ButtonGroup className="history-chart-chosen" label={t`Selected request`}>
      <p>
        <b>{clerk}</b> <code>{truncatedOpText(op)}</code>
      </p>
      <Button
        className="small"
        onClick={() => void session.seek({ step: returnedStep ?? calledStep })}
      >{t`Go to this moment`}</Button>
      <Button
        className="small"
        aria-disabled={entry === null}
        title={entry === null ? noEntry : t`Index ${entry.index} in the log of ${entry.node}`}
        onClick={() => entry && onFollow({ kind: 'entry', ...entry })}
      >{t`Log entry`}</Button>
      <Button
        className="small"
        aria-disabled={server === null}
        title={server === null ? t`No server has answered` : t`The server that answered`}
        onClick={() => server && onFollow({ kind: 'node', id: server })}
      >
        {server ?? t`No answer [as to a client]`}
      </Button>
    </ButtonGroup>
  );
}

interface CallTooltipProps {
  readonly offset: number;
  readonly operations: World['operations'];
  readonly judgement: LinearizabilityResult | null;
  /** The scroll container of the bars. */
  readonly scroll: RefObject<HTMLElement | null>;
}

/** Shows the hovered call, its answer, and the key's value before and after the call. */
function CallTooltip({ offset, operations, judgement, scroll }: CallTooltipProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const bar = scroll.current?.querySelector(`[data-offset="${offset}"]`)?.getBoundingClientRect();
    const viewport = scroll.current?.getBoundingClientRect();
    const tip = ref.current;
    if (!bar || !viewport || !tip) return;
    const left = Math.max(bar.left, viewport.left + 4);
    tip.style.left = `${Math.max(4, Math.min(left, innerWidth - tip.offsetWidth - 4))}px`;
    // The tooltip goes below the lanes if there is room, so that it hides no bar.
    const lanes = [...(scroll.current?.querySelectorAll('.history-chart-lane') ?? [])].at(-1)?.getBoundingClientRect();
    const below = (lanes?.bottom ?? viewport.bottom) + 4;
    const isRoom = below < viewport.bottom - 16 && below + tip.offsetHeight < innerHeight;
    tip.style.top = `${isRoom ? below : Math.max(4, bar.top - tip.offsetHeight - 6)}px`;
  });
  const operation = at(operations, offset);
  if (!operation) return null;
  const key = opKey(operation.op) ?? '';
  const values = valueChangeOf(operations, linearizationContaining(judgement, offset) ?? [], offset);
  const isLeftOut = judgement?.verdict === 'illegal' && judgement.key === key && values === null;
  return createPortal(
    <div ref={ref} className="tooltip history-chart-tip" aria-hidden="true">
      <p>
        <b>{operation.clerk}</b> <code>{truncatedOpText(operation.op)}</code>
      </p>
      <p>{answerText(operation)}</p>
      {values ? <code>{valueChangeText(key, values)}</code> : null}
      {isLeftOut ? <p>{t`This answer contradicts the others.`}</p> : null}
    </div>,
    document.body,
  );
}

function answerText({ op, calledAt, returnedAt, result, server, givenUpAt }: Operation): string {
  if (givenUpAt !== undefined) return t`sent at ${secondsText(calledAt)} s, given up`;
  if (returnedAt === null || result === null) return t`sent at ${secondsText(calledAt)} s, no answer yet`;
  const times = t`${secondsText(calledAt)} to ${secondsText(returnedAt)} s, ${durationText(returnedAt - calledAt)}`;
  return [opOutcomeText(op, result), ...(server === null ? [] : [server]), times].join(' · ');
}
