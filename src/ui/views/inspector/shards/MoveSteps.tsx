// The steps of a shard's move. Each step that has happened leads to its moment. A phone shows only the steps that need attention
// at first, so that the shard's keys stay in sight.
import { Check, ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import type { StepIndex } from '../../../../model/base/ids.ts';
import type { Handover } from '../../../../model/kv/handover.ts';
import { NO_OWNER } from '../../../../model/kv/shard.ts';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { tellHandover } from '../../../../wording/shards/handoverText.ts';
import { session } from '../../../app/pageSession.ts';
import { useMedia } from '../../../browser/useMedia.ts';
import { usePage } from '../../../store/store.ts';
import { upToWidth } from '../../../theme/sizes.ts';
import { Button } from '../../../widgets/Button.tsx';
import { PanelSection } from '../Facts.tsx';
import '../../../figures/stepNumber.css';

/** The moments of a move, kept after a jump back so that its later steps still lead somewhere. */
interface KnownMoments {
  readonly key: string;
  readonly moments: readonly (StepIndex | null)[];
}

export function MoveSteps({ world, move }: { readonly world: World; readonly move: Handover }): ReactNode {
  const key = usePage(({ branch, headStep }) => [branch, headStep, move.shard, move.num].join());
  const [known, setKnown] = useState<KnownMoments | null>(null);
  const isPhone = useMedia(upToWidth('phone'));
  const [isOpen, setOpen] = useState(false);
  const isFolded = isPhone && !isOpen;
  const steps = tellHandover(world, move);
  const moments = steps.map(({ moment }, i) => moment ?? (known?.key === key ? known.moments[i] : null) ?? null);
  const isOver = steps.every(({ state }) => state === 'done');
  function goTo(step: StepIndex | null = null): void {
    if (step === null) return;
    setKnown({ key, moments });
    void session.seek({ step });
  }
  const { from, to } = move;
  const title = from === NO_OWNER ? t`How it gets an owner` : isOver ? t`Its last move` : t`Its move`;
  const isBetweenGroups = from !== NO_OWNER && to !== NO_OWNER && to !== null;
  return (
    <PanelSection title={title}>
      {isFolded && isOver && (
        <p className="last-move">{isBetweenGroups ? t`It moved from group ${from} to group ${to}.` : title}</p>
      )}
      <ol className="move-steps" hidden={isFolded && isOver}>
        {steps.map(({ kind, text, state, reason }, i) => (
          <li key={kind} data-state={state} hidden={isFolded && (state === 'done' || state === 'later')}>
            <button
              type="button"
              aria-disabled={moments[i] === null}
              title={moments[i] === null ? undefined : t`Go to this moment`}
              onClick={() => goTo(moments[i])}
            >
              <span className="step-number">{i + 1}</span>
              <span className="step-text">{text}</span>
              {state === 'done' && <Check role="img" aria-label={t`done [as step of a move]`} />}
              {state === 'waiting' && <small>{t`waiting [as step of a move]`}</small>}
              {state === 'skipped' && <small>{t`skipped [as step of a move]`}</small>}
            </button>
            {reason && <p>{reason}</p>}
          </li>
        ))}
      </ol>
      {isPhone && (
        <Button
          className="small bare icon"
          aria-label={t`All steps`}
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        >
          {isOpen ? <ChevronUp aria-hidden /> : <ChevronDown aria-hidden />}
        </Button>
      )}
    </PanelSection>
  );
}
