// The Debug page before a recording is open: explains how to record your own Raft, and accepts the file.

import { ArrowLeft, FileUp } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import recorder from '../../../recorder/raft-trace.go?url';
import { t, verbatim } from '../../translations/translate.ts';
import { openTests } from '../../ui/app/areas.ts';
import { showDebugStart } from '../../ui/app/debugArea.ts';
import { moveFocus } from '../../ui/browser/moveFocus.ts';
import { selectFileProgress } from '../../ui/store/selectors.ts';
import { usePage } from '../../ui/store/store.ts';
import { Button, TextButton } from '../../ui/widgets/Button.tsx';
import { CopyButton } from '../../ui/widgets/CopyButton.tsx';
import { rich, richWith } from '../../ui/widgets/Rich.tsx';
import { selectRecording } from '../page/debugState.ts';
import { openFile } from '../page/openFiles.ts';
import { openPastedText, watchPastes } from '../page/pastedText.ts';
import { UserTestRunner } from '../wasm/views/UserTestRunner.tsx';
import { useWasmTests } from '../wasm/views/wasmTests.ts';
import { openExample } from './example.ts';
import './debug.css';

const COMMAND = verbatim`go run raft-trace.go -run 3B`;

export default function Debug() {
  const opening = usePage(selectFileProgress);
  const hasRecording = usePage(selectRecording) !== null;
  const program = useWasmTests();
  useEffect(watchPastes, []);
  return (
    <main className="page-main debug">
      <div className="debug-column">
        {hasRecording && (
          <Button className="bare debug-back" onClick={() => showDebugStart(false)}>
            <ArrowLeft aria-hidden /> {t`Back to the recording`}
          </Button>
        )}
        <h2>{t`Watch your own Raft, and find the rule it breaks`}</h2>
        <p className="debug-lead">
          <span>{t`Record a test of your MIT lab. You don’t have to change your code, and nothing leaves your device.`}</span>{' '}
          {richWith({
            link: (words) => <TextButton onClick={() => void openTests('labs')}>{words}</TextButton>,
          })`No Raft yet? <link>Run MIT’s lab tests</link> on ours.`}
        </p>
        <ol className="debug-steps">
          <li>
            <p>
              {richWith({
                link: (words) => (
                  <a className="text-button" href={recorder} download="raft-trace.go">
                    {words}
                  </a>
                ),
              })`<link>Download raft-trace.go</link> into the folder with the lab’s tests: Raft, key/value or shards.`}
            </p>
          </li>
          <li>
            <p>{t`Run the tests through it:`}</p>
            <ShellCommand text={COMMAND} />
            <p className="muted">{rich`In a lab from before 2024, it’s <code>2B</code>.`}</p>
            <p className="muted">
              {rich`It fails only now and then? <code>-wasm</code> writes a program that this page can run hundreds of times.`}
            </p>
          </li>
          <li>
            <p>{t`Open the recording here.`}</p>
            {opening ? <ReadProgress {...opening} /> : program ? <UserTestRunner program={program} /> : <FileField />}
          </li>
        </ol>
        <p className="muted">
          {richWith({
            link: (words) => <TextButton onClick={() => void openExample()}>{words}</TextButton>,
          })`No recording yet? <link>Open an example</link>. The page also opens etcd’s state traces, RAFT-VIZ files and the HTML page that a failed 2025 lab leaves.`}
        </p>
        <LogField />
        <p className="muted">
          {rich`Another language? In a shell, <code>raft-playground run</code> tests any program written for Maelstrom.`}
        </p>
      </div>
    </main>
  );
}

/** A phone can paste only into a field. */
function LogField() {
  const [isShown, show] = useState(false);
  const link = (words: ReactNode) => (
    <TextButton aria-expanded={isShown} onClick={() => show(!isShown)}>
      {words}
    </TextButton>
  );
  return (
    <>
      <p className="muted">
        {richWith({
          link,
        })`No leader in etcd, Consul, Vault, Nomad or rqlite? Drop their logs, or <link>paste a few lines</link>, to see why.`}
      </p>
      {isShown && (
        <textarea
          ref={moveFocus}
          className="field"
          rows={3}
          aria-label={t`Paste the lines here`}
          placeholder={t`Paste the lines here`}
          onPaste={({ clipboardData }) => void openPastedText(clipboardData.getData('text/plain'))}
        />
      )}
    </>
  );
}

function ShellCommand({ text }: { readonly text: string }) {
  return (
    <div className="debug-command">
      <code>{text}</code>
      <CopyButton key={text} className="small" label={t`Copy`} text={() => text} />
    </div>
  );
}

function FileField() {
  return (
    <label className="debug-drop">
      <FileUp aria-hidden />
      <span>{rich`<b>Drop the file</b> anywhere on this page, or choose it`}</span>
      <input
        type="file"
        multiple
        className="unseen"
        // No `accept` attribute: an iPhone would disable .ndjson files, because it doesn't know the extension.
        onChange={({ target }) => {
          const [file, ...others] = target.files ?? [];
          if (file) void openFile(file, others);
          target.value = '';
        }}
      />
    </label>
  );
}

function ReadProgress({ name, share }: { readonly name: string; readonly share: number }) {
  return (
    <div className="debug-drop" role="status">
      <span>{rich`Reading <b>${name}</b>`}</span>
      <progress value={share} aria-label={t`Reading the file`} />
    </div>
  );
}
