// The Findings tab of a recording: the test's failure, broken rules, hints, and how the user's fields were mapped.

import { useState } from 'react';
import { countText } from '../../translations/formats.ts';
import { t } from '../../translations/translate.ts';
import { useAnnouncement } from '../../ui/announcer/announce.ts';
import { showDebugStart } from '../../ui/app/debugArea.ts';
import { session } from '../../ui/app/pageSession.ts';
import { selectHasProblem } from '../../ui/store/problem.ts';
import { pageStore, usePage } from '../../ui/store/store.ts';
import { Button } from '../../ui/widgets/Button.tsx';
import { CopyButton } from '../../ui/widgets/CopyButton.tsx';
import { count, secondsText, sentences } from '../../wording/text/richText.ts';
import { failureReasonDetail, failureReasonTitle } from '../clues/explanationTexts.ts';
import { stopReasonText } from '../clues/stopReason.ts';
import { ownCodeFirst } from '../codePaths/codeListing.ts';
import { hasListing } from '../codePaths/knownLines.ts';
import { codeActionText, sourceLocationText } from '../codePaths/locationText.ts';
import {
  checkedRulesText,
  failedRunCountText,
  fieldToName,
  obstacleText,
  RUN_OUTCOME_LABELS,
  uncheckedRulesTexts,
} from '../findings/checkedRules.ts';
import { findingTitle } from '../findings/findings.ts';
import { importWarningText, TRUNCATED_FILE_TEXT } from '../importers/fileProblemTexts.ts';
import { selectRecording, selectShownProblem } from '../page/debugState.ts';
import { recordings } from '../page/openRecording.ts';
import { isDataLoss } from '../recording/outcome.ts';
import {
  CHOSEN_RUN_KEY,
  explanationReasons,
  type FieldMapping,
  type FindingOrClue,
  isClue,
  type RecordingInfo,
  unexplainedFindings,
} from '../recording/recording.ts';
import { FailureCauses, FailureMessage } from './FailedTest.tsx';
import { Problem } from './Problem.tsx';
import { ReasonList } from './ReasonList.tsx';
import './debug.css';

export default function Findings() {
  const recording = usePage(selectRecording);
  const problem = usePage(selectShownProblem);
  const hasOwnPanel = usePage(selectHasProblem);
  if (recording === null) return null;
  const { explanation } = recording;
  // Without code to show, the test's own message says most.
  const isFailureFirst = hasOwnPanel && explanation !== null && !(problem && hasListing(problem));
  return (
    <>
      {isFailureFirst && (
        <div className="failure">
          <h2>{headline(0, 0, recording)}</h2>
          <FailureMessage recording={recording} explanation={explanation} />
        </div>
      )}
      {problem && <Problem recording={recording} problem={problem} />}
      <AllFindings recording={recording} hasHeadline={!isFailureFirst} />
    </>
  );
}

function AllFindings({ recording, hasHeadline }: { readonly recording: RecordingInfo; readonly hasHeadline: boolean }) {
  const { explanation, verdict, obstacle } = recording;
  const others = unexplainedFindings(recording);
  const rules = others.filter(({ kind }) => kind === 'rule');
  const hints = others.filter(({ kind }) => kind === 'hint');
  useAnnouncement(headline(rules.length, hints.length, recording));
  return (
    <div className="findings">
      <section aria-label={t`What is wrong`}>
        {hasHeadline && <h2>{headline(rules.length, hints.length, recording)}</h2>}
        <RunPicker recording={recording} />
        {explanation && hasHeadline && <FailureMessage recording={recording} explanation={explanation} />}
        {explanation && <FailureCauses recording={recording} explanation={explanation} />}
        {obstacle && (
          <p className={obstacle.field ? undefined : 'muted'}>
            {sentences(
              obstacleText(obstacle),
              fieldToName(obstacle) && t`Choose it under “How your fields were understood”.`,
            )}
          </p>
        )}
        {recording.format === 'etcd' && (
          <p>{t`etcd doesn’t record when a server stops. Until it restarts, it’s shown as it was last seen.`}</p>
        )}
        {recording.isCut && <p>{t(TRUNCATED_FILE_TEXT)}</p>}
        {verdict?.passed && <p className="muted">{t`The test passed.`}</p>}
        {explanation && rules.length > 0 && <h3 className="heading">{t`Broken rules`}</h3>}
        <ReasonList reasons={rules} />
        {hints.length > 0 && (
          <>
            <h3 className="heading">{t`Allowed, but probably not what you want`}</h3>
            <ReasonList reasons={hints} />
          </>
        )}
        {recording.remarks.map((remark) => (
          <p key={remark.code} className={isDataLoss(remark) ? undefined : 'muted'}>
            {importWarningText(remark)}
          </p>
        ))}
        <Coverage recording={recording} />
      </section>
      <section className="findings-more" aria-label={t`More about the recording`}>
        <p className="muted findings-title">{t`Recording: ${recording.title}`}</p>
        <div className="findings-open">
          <Button onClick={() => showDebugStart(true)}>{t`Open another file…`}</Button>
          {(recording.findings.length > 0 || explanation) && (
            <CopyButton label={t`Copy the findings`} text={() => findingsText(recording)} />
          )}
        </div>
        <FieldMappings fields={recording.fields} unread={obstacle?.field?.key} />
      </section>
    </div>
  );
}

/** A dropdown to choose one run of a file that contains several runs. */
function RunPicker({ recording: { runs = [], run } }: { readonly recording: RecordingInfo }) {
  if (runs.length < 2) return null;
  return (
    <label className="findings-runs">
      {failedRunCountText(runs.length, runs.filter(({ outcome }) => outcome === 'fail').length)}
      <select
        className="field"
        value={run}
        onChange={({ target }) => void recordings.correctFields({ [CHOSEN_RUN_KEY]: target.value })}
      >
        {runs
          .map((summary, i) => ({ ...summary, number: i + 1 }))
          .map(({ number, title, outcome }) => (
            <option key={number} value={number}>
              {number}. {t`${title} (${t(RUN_OUTCOME_LABELS[outcome])})`}
            </option>
          ))}
      </select>
    </label>
  );
}

/** Shows which rules were checked, and why the other rules were not. */
function Coverage({ recording: { checked, unchecked: others } }: { readonly recording: RecordingInfo }) {
  return (
    <details className="fields findings-checked">
      <summary>{t`Which rules were checked`}</summary>
      {[checkedRulesText(checked), ...uncheckedRulesTexts(others)].map((text) => (
        <p key={text} className="muted">
          {text}
        </p>
      ))}
    </details>
  );
}

/** Returns the findings as plain text for sharing, because a link can't hold a recording. */
function findingsText(recording: RecordingInfo): string {
  const { title, explanation } = recording;
  const line = (reason: FindingOrClue) => {
    const name = failureReasonTitle(reason);
    const what = !isClue(reason) && reason.times > 1 ? t`${name} (${reason.times} times)` : name;
    const head = t`${secondsText(reason.at)} s, step ${countText(reason.step)}: ${what}.`;
    const code = ownCodeFirst(reason.code).map(
      (pointer) => t`${sourceLocationText(pointer.place)}: ${codeActionText(pointer)}`,
    );
    return [sentences(head, failureReasonDetail(reason)), ...code].join('\n  ');
  };
  const message = explanation && (stopReasonText(recording.verdict) ?? explanation.message);
  const failureLines = message ? [t`The test failed: ${message}`] : [];
  return [
    title,
    ...failureLines,
    ...[...explanationReasons(explanation), ...unexplainedFindings(recording)].map(line),
  ].join('\n');
}

function headline(rules: number, hints: number, recording: RecordingInfo): string {
  const { outcome, format, firstWrong, explanation } = recording;
  if (format === 'lab-page' && firstWrong) return findingTitle(firstWrong.facts.code);
  if (explanation) return explanation.failure === 'hang' ? t`The test hangs` : t`The test failed`;
  if (rules > 0) return rules === 1 ? t`This run breaks a rule of Raft` : t`This run breaks ${rules} rules of Raft`;
  if (outcome === 'skipped') return t`The test was skipped`;
  if (outcome === 'unchecked') return t`This file has nothing that can be checked`;
  if (outcome === 'part') return t`This run couldn’t be checked in full`;
  return hints > 0 ? t`No rule is broken, but something looks odd` : t`No broken rule found`;
}

/** Changes the mapping of one field. The number of steps may change, so the shown time is restored afterwards. */
async function remapField(key: string, field: string | null): Promise<void> {
  const tick = Math.floor(pageStore.getState().shownAt);
  await recordings.correctFields({ [key]: field });
  const { shownAt, opening } = pageStore.getState();
  if (opening === null && shownAt !== tick) await session.seek({ tick });
}

/** Returns the name of the struct that a field belongs to: server, entry, or an RPC. */
function structName({ place }: FieldMapping): string {
  if (place === 'server') return t`server`;
  if (place === 'entry') return t`entry`;
  const [method = '', side] = place.split(' ');
  return side === 'reply' ? t`${method} reply` : place;
}

/** A table that maps Figure 2's fields to the user's fields. Starts expanded if messages contradict a mapping, or a field is `unread`. */
function FieldMappings({
  fields,
  unread,
}: {
  readonly fields: readonly FieldMapping[];
  readonly unread: string | undefined;
}) {
  // Up to 5% may differ, because a server's state can change between building a message and sending it.
  const isDoubtful = ({ agreed, differed, by }: FieldMapping) => differed * 20 > agreed && by !== 'user';
  // The order is fixed at the first render, so a row doesn't move when the user corrects it.
  const [first] = useState(() => fields.filter((row) => isDoubtful(row) || row.key === unread).map(({ key }) => key));
  const doubtful = fields.filter(isDoubtful).length;
  if (fields.length === 0) return null;
  return (
    <details className="fields" open={doubtful > 0 || unread !== undefined}>
      <summary>
        {t`How your fields were understood`}
        {doubtful > 0 && <span className="muted"> · {t`${doubtful} to check`}</span>}
      </summary>
      {doubtful > 0 && (
        <p className="muted">{t`In bold: the messages often say something other than this field. Choose another one if it’s wrong.`}</p>
      )}
      <table>
        <tbody>
          {fields
            .toSorted((a, b) => Number(first.includes(b.key)) - Number(first.includes(a.key)))
            .map((row) => (
              <tr key={row.key} className={isDoubtful(row) ? 'doubtful' : undefined}>
                <th scope="row">
                  {row.meaning} <span className="faint">{structName(row)}</span>
                  {isDoubtful(row) && (
                    <p className="muted">
                      {t`differs in ${row.differed} of ${count(row.agreed + row.differed, 'message')}`}
                    </p>
                  )}
                </th>
                <td>
                  <select
                    className="field"
                    aria-label={t`${row.meaning} of ${structName(row)} [as field of a struct]`}
                    value={row.field ?? ''}
                    onChange={({ target }) => void remapField(row.key, target.value || null)}
                  >
                    <option value="">{t`not in the recording`}</option>
                    {row.choices.map((choice) => (
                      <option key={choice} value={choice} translate="no">
                        {choice}
                      </option>
                    ))}
                  </select>
                </td>
              </tr>
            ))}
        </tbody>
      </table>
    </details>
  );
}
