// Turns a user's own run into an ordinary lesson: one that asks what happens next, or one that stops at the run's notes.
import { PRESETS } from '../../content/presets/presets.ts';
import { type FlatRun, type RunMark, scenarioOfRun } from '../../model/scenario/flatRun.ts';
import { isStopAction, type ScriptAction } from '../../model/scenario/scenario.ts';
import type { ShownPart } from '../../model/scenario/shownPart.ts';
import { LOGS_CAPTION } from '../../scenario/logsLine.ts';
import { print } from '../../scenario/print.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { splitIntoStops } from './lessonWords.ts';
import type { RunFocus } from './runFocus.ts';

export interface OwnQuestion {
  readonly text: string;
  readonly choices: readonly string[];
  /** The index of the right choice. */
  readonly right: number;
  /** Empty if the author gives none. */
  readonly reason: string;
}

/**
 * Returns the text of a lesson that asks at the moment shown, and answers at the run's end. Its story tells what was done. The run's
 * title and notes are left out, because they may tell what comes next.
 */
export function questionLesson(run: FlatRun, focus: RunFocus, { text, choices, right, reason }: OwnQuestion): string {
  const question: ScriptAction = {
    do: 'question',
    about: focus.about,
    text,
    hidesVerdicts: true,
    choices: choices.map((text, i) => ({
      text,
      condition: null,
      because: '',
      ...(i === right && { isCorrect: true, because: reason }),
    })),
  };
  const show: ShownPart[] = [...partsOf(run).filter((part) => part !== 'logs' || focus.showsLogs), 'story'];
  // The title names the students' files, and tells a teacher's questions apart.
  return lessonOfRun(run, text, show, ({ kind }) =>
    kind === 'shown' ? [question] : kind === 'end' ? [{ do: 'reveal' }] : [],
  );
}

/** A preset's notes are known by their words, because the user may have edited its script and added their own. */
const isBuiltInNote = (note: string): boolean =>
  note === LOGS_CAPTION || PRESETS.some(({ text }) => text.includes(`note ${note}\n`));

/**
 * Returns the text of a lesson whose stops are the user's notes. It has a stop to fill in wherever it would else show
 * nothing.
 */
export function lessonOfNotes(whole: FlatRun, title: string): string {
  const run = { ...whole, lines: whole.lines.filter((line) => line.kind !== 'note' || !isBuiltInNote(line.text)) };
  const hasNotes = run.lines.some(({ kind }) => kind === 'note');
  const last = run.lines.findLast(({ kind }) => kind === 'command' || kind === (hasNotes ? 'note' : 'shown'));
  return lessonOfRun(run, title, partsOf(run), (mark) => {
    if (mark.kind === 'note') return splitIntoStops(scenarioText(mark.text)).map(stopWith);
    const needsStop = mark.kind === 'shown' ? !hasNotes : last?.kind === 'command';
    return needsStop ? [stopWith(t`Say what the picture shows.`)] : [];
  });
}

const stopWith = (text: string): ScriptAction => ({ do: 'stop', about: null, text });

function lessonOfRun(
  run: FlatRun,
  title: string,
  show: readonly ShownPart[],
  actionsAt: (mark: RunMark) => readonly ScriptAction[],
): string {
  // Without this line, the lesson of a run with a bug would fail its check.
  const expected: ScriptAction[] = run.hasViolation
    ? [{ do: 'expect', condition: { kind: 'violation', invariant: null } }]
    : [];
  const lesson = scenarioOfRun(run, title, (mark) => [...actionsAt(mark), ...(mark.kind === 'end' ? expected : [])]);
  const first = lesson.script.find(({ action }) => isStopAction(action));
  const script = lesson.script.map((one) => (one === first ? { ...one, action: { ...one.action, show } } : one));
  return print({ ...lesson, script: [...script, { line: 0, when: null, action: { do: 'end' } }] });
}

/** A phone has little room, so the picture leaves out what the run never uses. */
function partsOf({ setup, lines, hasEntries }: FlatRun): ShownPart[] {
  if (setup.job) return ['servers', 'messages'];
  const hasClients = lines.some((line) => line.kind === 'command' && ['call', 'workload'].includes(line.command.type));
  return [
    'servers',
    ...(hasClients ? (['clients'] as const) : []),
    ...(hasEntries ? (['logs'] as const) : []),
    'terms',
    'timers',
    'messages',
  ];
}
