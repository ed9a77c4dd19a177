// A dialog that shows the current run beside the same run without bugs, and their first difference.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Tick } from '../../../model/base/ids.ts';
import type { Event } from '../../../model/event.ts';
import type { Cursor } from '../../../model/scenario/scenario.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import type { RunDifference } from '../../../wire/protocol.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { correctDecisionText } from '../../../wording/events/wrongDecision.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { secondsText, sentences, toPlainText } from '../../../wording/text/richText.ts';
import { useAnnouncedContent } from '../../announcer/useAnnouncedContent.ts';
import { session } from '../../app/pageSession.ts';
import { moveFocus } from '../../browser/moveFocus.ts';
import { createComparison } from '../../sideRuns/comparison.ts';
import { selectScenario, withUserCommands } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { TextButton } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { rich } from '../../widgets/Rich.tsx';
import { ComparedStages, ComparisonPlayer } from './ComparedRuns.tsx';

/** How far beyond the run's end a difference is searched for, in virtual ms. */
const SEARCH_LIMIT_MS = 60_000;

const comparison = createComparison(() => pageStore.getState().speed);

export default function Compare() {
  const { state, difference, problem } = useStore(comparison.store);
  const { setup } = usePage(selectScenario);
  useEffect(() => {
    session.pause();
    const page = pageStore.getState();
    void comparison.compare(withUserCommands(page), page.headTick + SEARCH_LIMIT_MS, page.headTick);
    return comparison.clear;
  }, []);
  const found = state === 'found' ? difference : null;
  const rules = correctRulesName(setup);
  return (
    <Dialog
      title={t`Compare without bugs`}
      className="compare growing"
      onClose={() => openDialog(null)}
      foot={found && <ComparisonPlayer comparison={comparison} playButton={moveFocus} />}
    >
      {found ? (
        <FirstDifference difference={found} rules={rules} />
      ) : (
        <p role="status">
          {state === 'searching' && t`Looking for the first difference…`}
          {state === 'none' &&
            t`With ${rules}, the run is the same, also for the next 60 s. Crash a server or cut a link, and compare again.`}
          {problem}
        </p>
      )}
    </Dialog>
  );
}

/** Returns the name of the bug-free rules. Sharded runs get a general name, because no paper covers moving shards. */
function correctRulesName({ profile, shards }: Setup): string {
  if (shards > 0) return t`the correct rules`;
  return profile === 'etcd' ? t`etcd’s rules` : t`the paper’s rules`;
}

function FirstDifference({ difference, rules }: { readonly difference: RunDifference; readonly rules: string }) {
  const { at, runs, cause } = difference;
  const instant = <Instant tick={at} />;
  const spoken = useAnnouncedContent<HTMLParagraphElement>();
  const isEarlier = cause !== null && cause.step < runs[0].step;
  return (
    <>
      <p ref={spoken}>
        {isEarlier
          ? rich`The first difference that you can see is at ${instant}.`
          : rich`The first difference is at ${instant}.`}{' '}
        <OpenMoment cursor={runs[0].event ? { step: runs[0].step } : { tick: at }} />
      </p>
      {isEarlier && <Cause cause={cause} />}
      <ComparedStages comparison={comparison} titles={[t`This run`, t`By ${rules}`]} />
    </>
  );
}

/** A wrong decision that changed a value without an event, so that the runs still looked the same. */
function Cause({ cause }: { readonly cause: Event }) {
  const instant = <Instant tick={cause.at} />;
  return (
    <p>
      {rich`The wrong decision is earlier, at ${instant}.`}{' '}
      {sentences(toPlainText(describeEvent(cause)), correctDecisionText(cause))}{' '}
      <OpenMoment cursor={{ step: cause.step }} />
    </p>
  );
}

const Instant = ({ tick }: { readonly tick: Tick }) => (
  <b className="number">{noBreakBeforeUnits(`${secondsText(tick)} s`)}</b>
);

/** A button that closes the dialog and seeks the main run to `cursor`. */
function OpenMoment({ cursor }: { readonly cursor: Cursor }) {
  const open = () => {
    openDialog(null);
    void session.seek(cursor);
  };
  return <TextButton onClick={open}>{t`Open this moment`}</TextButton>;
}
