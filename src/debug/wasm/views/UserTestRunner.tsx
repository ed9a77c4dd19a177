// Runs the tests of a user's WebAssembly program: choice of test, number of seeds, and progress.

import { useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { useAnnouncement } from '../../../ui/announcer/announce.ts';
import { Button, TextButton } from '../../../ui/widgets/Button.tsx';
import { count } from '../../../wording/text/richText.ts';
import { findingTitle } from '../../findings/findings.ts';
import { closeWasmTests, type WasmTestsState as Program, runWasmTests, stopWasmTests } from './wasmTests.ts';

/** Gives a good chance to find a failure that happens once in 100 runs. */
const DEFAULT_SEED_COUNT = 100;

export function UserTestRunner({ program }: { readonly program: Program }) {
  const { name, tests, useless, isRunning, refusal } = program;
  const [test, setTest] = useState('');
  const [seeds, setSeeds] = useState(DEFAULT_SEED_COUNT);
  useAnnouncement(tests !== null && (isRunning ? t`Running…` : testProgressText(program)));
  return (
    <section className="own-tests" aria-label={t`Your tests`}>
      <h3>{name}</h3>
      {refusal !== null && <p role="alert">{refusal}</p>}
      {tests === null ? (
        refusal === null && <p className="muted">{t`Reading the file…`}</p>
      ) : (
        <>
          <div className="own-tests-choice">
            <label>
              {t`Test [as test of a lab]`}{' '}
              <select className="field" value={test} disabled={isRunning} onChange={(e) => setTest(e.target.value)}>
                <option value="">{t`all ${tests.length} [as tests]`}</option>
                {tests.map((one) => (
                  <option key={one} value={one} translate="no">
                    {one}
                  </option>
                ))}
              </select>
            </label>
            <label>
              {t`Seeds [as how many]`}{' '}
              <input
                type="number"
                className="field"
                min={1}
                max={100_000}
                value={seeds}
                disabled={isRunning}
                onChange={(e) => setSeeds(Math.max(1, Math.min(100_000, e.target.valueAsNumber || 1)))}
              />
            </label>
            <Button
              className="solid"
              onClick={() => (isRunning ? stopWasmTests() : runWasmTests(test || null, 1, seeds))}
            >
              {isRunning ? t`Stop [as button]` : t`Run until one goes wrong`}
            </Button>
          </div>
          <p className="muted">{testProgressText(program)}</p>
          {useless.length > 0 && (
            <p className="muted">{t`Your code uses ${useless.join(', ')}, which has no effect in the browser.`}</p>
          )}
        </>
      )}
      <TextButton onClick={closeWasmTests}>{t`Close this file`}</TextButton>
    </section>
  );
}

export function testProgressText({ isRunning, tested, runs, last }: Omit<Program, 'file'>): string {
  if (last === null)
    return isRunning ? t`Starting…` : t`Your tests run here, in virtual time. Each seed is another run.`;
  const now = t`${last.test}, seed ${last.seed} [as run of a test]`;
  if (isRunning) return t`${count(runs, 'run')} so far. The last one was ${now}.`;
  if (last.verdict === 'fail') return t`${now} failed. The same seed fails every time.`;
  if (last.broken !== null) return t`${now} passed, but broke a rule of Raft: ${findingTitle(last.broken)}.`;
  return t`${count(runs, 'run')} of ${tested ?? t`all tests`}. None failed, and none broke a rule.`;
}
