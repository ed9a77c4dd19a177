// Lists findings and clues. Each is a button that shows it beside the cluster, and seeks to its step in the recording.

import { t } from '../../translations/translate.ts';
import { session } from '../../ui/app/pageSession.ts';
import { pageStore, usePage } from '../../ui/store/store.ts';
import { secondsText } from '../../wording/text/richText.ts';
import { failureReasonDetail, failureReasonTitle } from '../clues/explanationTexts.ts';
import { summaryPlaceText } from '../codePaths/codeListing.ts';
import { selectShownProblem } from '../page/debugState.ts';
import { type FindingOrClue, isClue } from '../recording/recording.ts';

export function ReasonList({ reasons }: { readonly reasons: readonly FindingOrClue[] }) {
  if (reasons.length === 0) return null;
  return (
    <ol className="finding-list">
      {reasons.map((reason) => (
        <li key={`${reason.step} ${reason.facts.code} ${reason.nodes.join()}`}>
          <ReasonButton first={reason} />
        </li>
      ))}
    </ol>
  );
}

export function showProblem(problem: FindingOrClue): void {
  pageStore.setState({ problem });
  void session.seek({ step: problem.step });
}

/** The first click shows the finding's first occurrence, and each further click the next occurrence. */
function ReasonButton({ first }: { readonly first: FindingOrClue }) {
  const problem = usePage(selectShownProblem);
  const { later, times } = isClue(first) ? { later: [], times: 1 } : first;
  const places: readonly FindingOrClue[] = [first, ...later];
  const here = problem ? places.indexOf(problem) : -1;
  const shown = places[here] ?? first;
  const next = places[(here + 1) % places.length] ?? first;
  const countLabel = here < 0 || places.length === 1 ? t`${times} times` : t`${here + 1} of ${times}. Next…`;
  const place = summaryPlaceText(shown);
  return (
    <button
      type="button"
      className={`finding ${first.kind}`}
      aria-current={here < 0 ? undefined : 'step'}
      onClick={() => showProblem(next)}
    >
      <time>{secondsText(shown.at)} s</time>
      <span>
        {/* The problem above the list has the title and the code. */}
        {here < 0 ? <b>{failureReasonTitle(first)}</b> : t`Shown above`}
        {here < 0 && place && (
          <span className="muted">
            {' · '}
            <code className="code-place">{place}</code>
          </span>
        )}
        {times > 1 && <span className="faint"> · {countLabel}</span>}
        {problem === null && <p>{failureReasonDetail(shown)}</p>}
      </span>
    </button>
  );
}
