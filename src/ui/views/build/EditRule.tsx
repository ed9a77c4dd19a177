// A dialog in which the user replaces a Raft rule of the running cluster with their own code.

import { useEffect } from 'react';
import { paperRule } from '../../../content/exercises/exercises.ts';
import { USER_RULE_IDS, type UserRuleId } from '../../../model/raft/userRule.ts';
import { serversOf } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { OWN_RULE_TITLES } from '../../../wording/rules/ruleTitles.ts';
import { session } from '../../app/pageSession.ts';
import { allowCode } from '../../session/ownCode.ts';
import { selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { useKeptState } from '../../widgets/useKeptState.ts';
import { ExerciseOutcome } from './ExerciseOutcome.tsx';
import { RuleEditor } from './RuleEditor.tsx';
import { checkSyntax, stopTests, testRule, useExerciseWork } from './work.ts';
import './build.css';

export default function EditRule() {
  const world = usePage(selectWorld);
  const inUse = (world && serversOf(world)[0]?.ownRules) ?? {};
  const [chosen, setRule] = useKeptState<UserRuleId>('rule');
  const rule = chosen ?? 'grantVote';
  const [written, setWritten] = useKeptState<string>(`rule:${rule}`);
  const exercise = paperRule(rule);
  const code = written ?? inUse[rule] ?? exercise?.solution ?? '';
  const verdict = useExerciseWork((work) => work.verdict);
  const close = () => {
    stopTests();
    openDialog(null);
  };
  useEffect(stopTests, []); // Clears the test result of earlier code.
  const apply = async (changed: string | null) => {
    if (changed !== null && exercise && (await checkSyntax(exercise, changed))) return;
    setWritten(null);
    close();
    if (changed !== null) allowCode(changed);
    void session.perform({ type: 'rule', rule, code: changed });
  };
  return (
    <Dialog
      title={t`Change a rule`}
      className="edit-rule"
      onClose={close}
      foot={
        <>
          {inUse[rule] !== undefined && <Button onClick={() => apply(null)}>{t`Back to the paper’s rule`}</Button>}
          {exercise && (
            <Button onClick={() => (verdict?.kind === 'running' ? stopTests() : void testRule(exercise, inUse, code))}>
              {verdict?.kind === 'running' ? t`Stop [as ending tests]` : t`Run lab tests with it`}
            </Button>
          )}
          <Button className="solid" onClick={() => apply(code)}>{t`Use this code`}</Button>
        </>
      }
    >
      <p>{t`This is how Raft decides. Change it, and all servers use your code from now on. Undo brings the old rule back.`}</p>
      <select
        className="field"
        aria-label={t`Rule`}
        value={rule}
        onChange={({ target }) => {
          setRule(target.value as UserRuleId);
        }}
      >
        {USER_RULE_IDS.map((id) => (
          <option key={id} value={id}>
            {t(OWN_RULE_TITLES[id])}
          </option>
        ))}
      </select>
      <RuleEditor key={rule} rule={rule} code={code} onChange={setWritten} onRun={() => apply(code)} />
      <ExerciseOutcome verdict={verdict} />
      <dl className="task-gets">
        {exercise?.parameters.map(([name, meaning]) => (
          <div key={name}>
            <dt className="code">{name}</dt>
            <dd>{t(meaning)}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
