// Whether all rules hold, in the row of tabs: in sight all the time, in nobody's way, and the way to the tab that lists them. Of a
// recording, it counts what is wrong anywhere in it, as the tab Findings does.
import { Check, TriangleAlert } from 'lucide-react';
import { failuresAsWritten } from '../../../model/director.ts';
import { brokenRules } from '../../../model/invariants.ts';
import { count } from '../../../wording/amounts.ts';
import { invariantsFor } from '../../../wording/invariants.ts';
import { selectVerdict } from '../../session/historyVerdict.ts';
import { selectHasPassed } from '../../session/passed.ts';
import { selectIsRecording, selectIsStateless, selectTab } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import type { TabId } from '../../store/tabs.ts';
import { openTab } from '../../store/view.ts';
import './rulesState.css';

const selectRules = ({ scenario }: PageState) => invariantsFor(scenario.setup).length;
const selectBroken = ({ world, recording, continuedFrom }: PageState) => {
  if (recording && continuedFrom === null) return recording.findings.filter(({ kind }) => kind === 'rule').length;
  return world ? brokenRules(world.ghost.violations).length : null;
};
/** Expectations of the scenario that didn't come true. */
const selectFailed = ({ world }: PageState) => (world ? failuresAsWritten(world.director).length : 0);

/** What is wrong although no rule is broken, and the tab that tells more; null: nothing. */
function useTrouble(): { readonly text: string; readonly tab: TabId } | null {
  const failed = usePage(selectFailed);
  const isIllegal = usePage((state) => selectVerdict(state)?.verdict === 'illegal');
  const isOdd = usePage((state) => selectIsRecording(state) && state.recording?.findings.length !== 0);
  const outcome = usePage((state) => (selectIsRecording(state) ? state.recording?.outcome : undefined));
  if (failed > 0) return { text: `${count(failed, 'expectation')} failed`, tab: 'checks' };
  if (isIllegal) return { text: 'Not linearizable', tab: 'history' };
  if (outcome === 'unchecked') return { text: 'Nothing checked', tab: 'findings' };
  if (isOdd) return { text: 'Something looks odd', tab: 'findings' };
  if (outcome === 'fail') return { text: 'This run failed', tab: 'findings' };
  return outcome === 'part' ? { text: 'Not all checked', tab: 'findings' } : null;
}

/** The state of the rules, explained to who points at it. */
export default function RulesState() {
  const rules = usePage(selectRules);
  const broken = usePage(selectBroken);
  const isRecording = usePage(selectIsRecording);
  const ofRules = isRecording ? 'findings' : 'checks';
  const trouble = useTrouble();
  const hasPassed = usePage(selectHasPassed);
  const wrong = broken ? ({ text: `${count(broken, 'rule')} broken`, tab: ofRules } as const) : trouble;
  const tab = wrong?.tab ?? ofRules;
  const isOpen = usePage(selectTab) === tab;
  const isStateless = usePage(selectIsStateless);
  if (broken === null || isStateless) return null;
  return (
    <button
      type="button"
      className={`rules-state${broken > 0 ? ' broken' : ''}${isOpen ? ' open' : ''}`}
      aria-describedby="rules-explained"
      onClick={() => openTab(tab)}
    >
      {wrong ? <TriangleAlert aria-hidden="true" /> : <Check aria-hidden="true" />}
      {wrong?.text ?? (isRecording ? 'No broken rule found' : hasPassed ? 'Test passed' : 'All rules hold')}
      <span className="tooltip" id="rules-explained">
        A correct cluster never breaks certain rules, such as “at most one leader per term”. The page checks{' '}
        {isRecording ? 'those that the recording tells enough for' : rules === 1 ? 'one' : `all ${rules}`} after every
        step. Click to see {tab === 'checks' ? 'them' : 'what it has found'}.
      </span>
    </button>
  );
}
