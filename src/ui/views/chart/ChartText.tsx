// The text of a measurement, in an editor.
import { hasChart } from '../../../model/measure/measurement.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { parse } from '../../../scenario/parse.ts';
import { scenarioSourceText } from '../../../scenario/sourceText.ts';
import { t } from '../../../translations/translate.ts';
import { syntaxErrorText } from '../../../wording/scenario/errors.ts';
import { openChart } from '../../app/openChart.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { allowCodeOf } from '../../session/ownCode.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { useKeptState } from '../../widgets/useKeptState.ts';

const CodeEditor = lazyView(() => import('../../widgets/editor/CodeEditor.tsx'));

export function ChartText({ scenario, onClose }: { readonly scenario: Scenario; readonly onClose: () => void }) {
  const original = scenarioSourceText(scenario);
  // An edit stays with the chart that it began with, also once it's measured, because the new chart can be closed.
  const [edited, change] = useKeptState<string>(`chart:${original}`);
  const text = edited ?? original;
  const read = parse(text);
  const problems = read.ok ? [] : read.errors.map((error) => ({ ...error, message: syntaxErrorText(error) }));
  const isReady = read.ok && hasChart(read.scenario);
  const measure = () => {
    if (!isReady) return;
    allowCodeOf(read.scenario);
    onClose();
    if (text !== original) openChart(read.scenario);
  };
  const [problem] = problems;
  return (
    <Dialog
      title={t`The text of this chart`}
      className="chart-text"
      onClose={onClose}
      foot={
        <>
          <p role="status">
            {problem
              ? t`Line ${problem.line}: ${problem.message}`
              : !isReady && t`A chart needs a line such as “measure took = now”, and no stops of a lesson.`}
          </p>
          {text !== original && <Button onClick={() => change(original)}>{t`Discard`}</Button>}
          <Button className="solid" aria-disabled={!isReady} onClick={measure}>
            {t`Measure`}
          </Button>
        </>
      }
    >
      <CodeEditor
        language="scenario"
        label={t`Scenario text`}
        value={text}
        onChange={change}
        problems={problems}
        minLines={12}
        onRun={measure}
      />
    </Dialog>
  );
}
