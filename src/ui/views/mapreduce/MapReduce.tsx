// The MapReduce tab: the job's data, workers and output.

import { FileUp, Play } from 'lucide-react';
import { type DragEvent, type ReactNode, useMemo, useState } from 'react';
import { toArray } from '../../../model/base/list.ts';
import { countJobFiles } from '../../../model/jobs/jobFileCounts.ts';
import { jobTable } from '../../../model/jobs/jobTable.ts';
import { JOB_LIMITS, type JobSetup } from '../../../model/jobs/mapreduce.ts';
import type { World } from '../../../model/world.ts';
import { later, t } from '../../../translations/translate.ts';
import type { SandboxError } from '../../../userCode/quickjs/protocol.ts';
import { missingInputText } from '../../../wording/jobs/missingInput.ts';
import { jobCodeProblemText } from '../../../wording/problems/codeFault.ts';
import { roundedSizeText } from '../../../wording/text/amounts.ts';
import { truncate } from '../../../wording/text/op.ts';
import { joinWithCommas, sentences } from '../../../wording/text/richText.ts';
import { useAnnouncement } from '../../announcer/announce.ts';
import { session } from '../../app/pageSession.ts';
import { useFilePicker } from '../../browser/useFilePicker.ts';
import { addJobInputText, jobDataFor } from '../../session/jobData.ts';
import { selectShownTick, selectWorld, withUserCommands } from '../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { setFollowedKey } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { runJobCodeInSandbox } from '../../workers/sandbox.ts';
import { DataTable } from './DataTable.tsx';
import { FollowField, hasWordKeys } from './FollowField.tsx';
import { readInputFiles } from './inputFiles.ts';
import { JobSummary } from './JobSummary.tsx';
import { OutputTable } from './OutputTable.tsx';
import { taskSummaries } from './tasks.ts';
import { trailText } from './trailText.ts';
import { useKeyTrail } from './useKeyTrail.ts';
import { WorkerLanes } from './WorkerLanes.tsx';
import './mapreduce.css';
import './ownCode.css';

export default function MapReduce() {
  const world = useThrottled('tab', selectWorld);
  // Another job starts with its table, and with no row opened.
  return world?.setup.job ? (
    <Job key={`${world.setup.job.name} ${world.job?.digest}`} world={world} job={world.setup.job} />
  ) : null;
}

const PARTS = [
  { id: 'data', label: later`Data` },
  { id: 'lanes', label: later`Workers` },
  { id: 'output', label: later`Output` },
] as const;
type PartId = (typeof PARTS)[number]['id'];

const selectFollowedKey = (state: PageState): string => state.followedKey;

function Job({ world, job }: { readonly world: World; readonly job: JobSetup }): ReactNode {
  const at = useThrottled('tab', selectShownTick);
  const [part, setPart] = useState<PartId>('data');
  const typed = usePage(selectFollowedKey);
  // A phone's keyboard adds a space after a word. In other keys, spaces count.
  const key = hasWordKeys(job.name) ? typed.trim() : typed;
  const followed = useKeyTrail(world, key);
  const files = countJobFiles(world);
  const table = jobTable(world);
  const attempts = useMemo(() => toArray(world.ghost.attempts), [world.ghost.attempts]);
  const missing = world.job?.missing ? missingInputText(world.job.missing) : null;
  const input = job.input.kind === 'named' ? job.input.name : null;
  const maps = table ? taskSummaries(world, table, files, 'map', at) : [];
  const reduces = table ? taskSummaries(world, table, files, 'reduce', at) : [];
  const nearest = followed?.trail.nearest ?? [];
  const similar = nearest.length > 0 && `${t`Similar keys:`} ${joinWithCommas(...nearest.map((one) => truncate(one)))}`;
  useAnnouncement(key !== '' && followed?.trail.key === key && sentences(trailText(job, followed, maps), similar));
  return (
    <section className="job" data-part={part} aria-label={t`MapReduce job`}>
      <JobSummary world={world} files={files}>
        {missing === null && part === 'data' && (
          <FollowField
            job={job.name}
            text={typed}
            frequent={followed?.trail.frequent ?? []}
            onChange={setFollowedKey}
          />
        )}
        {missing === null && (
          // biome-ignore lint/a11y/useSemanticElements: buttons of which one is pressed, not a field set
          <div className="job-parts" role="group" aria-label={t`View`}>
            {PARTS.map(({ id, label }) => (
              <Button key={id} className="small" aria-pressed={id === part} onClick={() => setPart(id)}>
                {t(label)}
              </Button>
            ))}
          </div>
        )}
      </JobSummary>
      {missing !== null && job.name === 'custom' ? (
        <CustomCodePrompt key={job.code} job={job} missing={missing} />
      ) : missing !== null && input ? (
        <MissingText name={input} missing={missing} />
      ) : part === 'lanes' ? (
        <WorkerLanes world={world} attempts={attempts} at={at} />
      ) : part === 'output' ? (
        <OutputTable files={files} />
      ) : (
        followed && <DataTable job={job} followed={followed} maps={maps} reduces={reduces} onFollow={setFollowedKey} />
      )}
    </section>
  );
}

/** Shows a job's custom map and reduce code, and runs the code in the sandbox only when the user agrees. */
function CustomCodePrompt({ job, missing }: { readonly job: JobSetup; readonly missing: string }) {
  const [running, setRunning] = useState(false);
  const [wrong, setWrong] = useState<SandboxError | null>(null);
  const run = async () => {
    setRunning(true);
    setWrong(null);
    const { texts } = await jobDataFor(withUserCommands(pageStore.getState()));
    const reply = await runJobCodeInSandbox(job, texts);
    if (reply.ok) {
      await session.restart();
      return;
    }
    setRunning(false);
    setWrong(reply.error);
  };
  if (wrong?.code === 'no-input' && job.input.kind === 'named') {
    return <MissingText name={job.input.name} missing={missing} />;
  }
  return (
    <section className="invitation own-code" aria-label={t`Own code`}>
      <div>
        <h3>{t`This job has its own map and reduce functions.`}</h3>
        <p>{t`This code hasn’t run yet. The job starts once you allow that. The sandbox gives the code no access to the page, the network, storage or the clock, and limits its time and memory.`}</p>
        <Button className="solid" aria-disabled={running} onClick={() => !running && void run()}>
          <Play aria-hidden="true" /> {running ? t`Running…` : t`Run this code in the sandbox`}
        </Button>
        <p className="muted" role="status">
          {wrong === null
            ? ''
            : wrong.line === null
              ? jobCodeProblemText(wrong)
              : t`Line ${wrong.line}: ${jobCodeProblemText(wrong)}`}
        </p>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: long code is scrolled by keyboard, too */}
      <pre className="code" tabIndex={0}>
        {job.code}
      </pre>
    </section>
  );
}

/** Asks the user for the job's input file, because a link holds only its `name`. `missing` says why the job can't start. */
function MissingText({ name, missing }: { readonly name: string; readonly missing: string }) {
  const [refusal, setRefusal] = useState<string | null>(null);
  const [isOver, setOver] = useState(false);
  const take = async (files: readonly File[]) => {
    const read = await readInputFiles(files);
    if (typeof read === 'string') {
      setRefusal(read);
      return;
    }
    addJobInputText(name, read.text);
    await session.restart();
  };
  const [fileField, chooseFile] = useFilePicker((...files) => take(files), { multiple: true });
  const drop = (event: DragEvent) => {
    event.preventDefault();
    setOver(false);
    void take([...event.dataTransfer.files]);
  };
  return (
    <section
      className={`invitation${isOver ? ' over' : ''}`}
      aria-label={t`Missing text`}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={drop}
    >
      <h3>{t`This job reads “${name}”, which is missing.`}</h3>
      <p>
        {sentences(
          t`The job can’t start.`,
          missing,
          t`Drop the file here (UTF-8, at most ${roundedSizeText(JOB_LIMITS.handed)}). It stays in your browser.`,
        )}
      </p>
      {fileField}
      <Button className="solid" onClick={chooseFile}>
        <FileUp aria-hidden="true" /> {t`Open file…`}
      </Button>
      <p className="muted" role="status">
        {refusal ?? ''}
      </p>
    </section>
  );
}
