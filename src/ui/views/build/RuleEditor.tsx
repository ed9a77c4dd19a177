// An editor for the function body of a Raft rule.
import { useMemo } from 'react';
import { paperRule } from '../../../content/exercises/exercises.ts';
import { USER_RULES, type UserRuleId } from '../../../model/raft/userRule.ts';
import { t } from '../../../translations/translate.ts';
import { lazyView } from '../../lazy/lazyView.ts';

const CodeEditor = lazyView(() => import('../../widgets/editor/CodeEditor.tsx'));

interface Props {
  readonly rule: UserRuleId;
  readonly code: string;
  readonly onChange: (code: string) => void;
  readonly onRun: () => void;
  /** An error to mark in the editor; null if there is no error with a line number. */
  readonly problem?: { readonly line: number; readonly message: string } | null;
}

export function RuleEditor({ rule, code, onChange, onRun, problem = null }: Props) {
  const problems = useMemo(() => (problem === null ? [] : [{ ...problem, column: 1, length: 200 }]), [problem]);
  const names = paperRule(rule)?.parameters.map(([name, meaning]) => [name, t(meaning)] as const) ?? [];
  return (
    <div className="rule-editor">
      <p className="code">{`function ${rule}(${USER_RULES[rule].params.join(', ')}) {`}</p>
      <CodeEditor
        fallback={<div className="rule-loading" />}
        label={t`The code of ${rule}`}
        language="javascript"
        value={code}
        names={names}
        problems={problems}
        minLines={6}
        onChange={onChange}
        onRun={onRun}
      />
      <p className="code">{'}'}</p>
    </div>
  );
}
