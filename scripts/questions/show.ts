// `npm run -s answers -- [--events] ID…` prints what the pictures of answers show. `--events` adds the events of the whole run.
import { loadJobBook } from '../../src/content/books/books.ts';
import { clipProblems } from '../../src/content/questions/clipProblems.fixture.ts';
import type { Clip } from '../../src/content/questions/question.ts';
import { findQuestion } from '../../src/content/questions/questions.ts';
import { scenarioOfClip } from '../../src/content/questions/runs.ts';
import { findClip } from '../../src/engine/trials/findClip.ts';
import { runTrial } from '../../src/engine/trials/trial.ts';
import { toArray } from '../../src/model/base/list.ts';
import type { Event } from '../../src/model/event.ts';
import type { ClipFrame } from '../../src/model/scenario/clip.ts';
import { type ServerNode, serversOf } from '../../src/model/world.ts';
import { t } from '../../src/translations/translate.ts';
import { BUG_TEXTS } from '../../src/wording/bugs/bugTexts.ts';
import { entryLine, eventLine, messageLine } from '../../src/wording/line.ts';

/** Of entries, requests and messages. */
const MAX_LISTED = 8;

const print = (line: string): boolean => process.stdout.write(`${line}\n`);

function serverLine({ id, health, raft }: ServerNode): string {
  const entries = toArray(raft.log.entries).slice(-MAX_LISTED).map(entryLine).join(' | ');
  const role = health === 'up' ? raft.role.kind : health;
  return `${id} ${role} term ${raft.currentTerm} commit ${raft.commitIndex} snapshot ${raft.log.base} [${entries}]`;
}

function printFrame(heading: string, { world, at }: ClipFrame): void {
  const cut = [...Object.entries(world.links).flatMap(([id, link]) => (link.cut ? id : [])), ...world.unplugged];
  const requests = toArray(world.operations).slice(-MAX_LISTED);
  const lines = [
    ...serversOf(world).map(serverLine),
    ...(cut.length > 0 ? [`cut: ${cut.join(' ')}`] : []),
    ...requests.map(({ clerk, op, result }) => `${clerk} ${Object.values(op).join(' ')}: ${JSON.stringify(result)}`),
    ...world.bus.slice(0, MAX_LISTED).map(messageLine),
    ...world.ghost.violations.map(({ invariant }) => `broken: ${invariant}`),
  ];
  print([`  @${at} ${heading}`, ...lines].join('\n      '));
}

async function printClip(clip: Clip, hasEvents: boolean): Promise<void> {
  const scenario = scenarioOfClip(clip, BUG_TEXTS);
  const data = await loadJobBook(scenario.setup);
  const onEvents = (events: readonly Event[]): void => {
    for (const event of events) print(eventLine(event));
  };
  if (hasEvents) runTrial(scenario, { until: null, data, onEvents });
  const { from, stops } = findClip(scenario, clip, data);
  printFrame('opens', from);
  for (const [i, { show, line }] of clip.stops.entries())
    printFrame(`(${show.join(', ')}) ${t(line)}`, stops[i] as ClipFrame);
  for (const problem of await clipProblems(clip)) print(`  PROBLEM ${problem}`);
}

const args = process.argv.slice(2);
for (const id of args.filter((word) => word !== '--events')) {
  const row = findQuestion(id);
  print(`${id}: ${row ? t(row.question) : 'PROBLEM No question has this id.'}`);
  if (row?.clip) await printClip(row.clip, args.includes('--events')).catch((error) => print(`  PROBLEM ${error}`));
}
