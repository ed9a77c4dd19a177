// The texts about a followed key and its files.
import type { KeyInInput, KeyTrail } from '../../../model/jobs/keyTrail.ts';
import { hasLineKeys, type JobName, type JobSetup } from '../../../model/jobs/mapreduce.ts';
import { utf8Length } from '../../../model/kv/kv.ts';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { timesText } from '../../../wording/jobs/timesText.ts';
import { exactSizeText } from '../../../wording/text/amounts.ts';
import { truncate } from '../../../wording/text/op.ts';
import { andList, count, joinWithCommas, sentences } from '../../../wording/text/richText.ts';
import { taskLabel } from '../../figures/names.ts';
import type { FollowedKey, ShownFile } from './followedKey.ts';
import type { TaskSummary } from './tasks.ts';
import type { TaskRange } from './useTasksInSight.ts';

/** A key may be a whole line. */
const MAX_KEY_LENGTH = 30;

export const totalInInput = ({ inputs }: KeyTrail): number => inputs.reduce((sum, input) => sum + input.count, 0);

/** Whether a map task's complete file has the key more or less often than the map function emits it. */
export function isPartWrong({ trail, files }: FollowedKey, map: number): boolean {
  return files.parts[map]?.[trail.reduce]?.state === 'there' && trail.parts[map]?.count !== trail.inputs[map]?.count;
}

export const isShuffleWrong = (trail: KeyTrail): boolean =>
  trail.shuffled !== null && trail.shuffled.count !== totalInInput(trail);

/** The map tasks that are done without a file for the key's reduce task. */
const mapsWithoutFile = ({ trail, files }: FollowedKey): number[] =>
  files.parts.flatMap((row, map) => (row[trail.reduce]?.state === 'omitted' ? map : []));

const isOutputOmitted = ({ trail, files }: FollowedKey): boolean => files.outputs[trail.reduce]?.state === 'omitted';

/** The number beside an input: grep's matching lines, or else how often the map function emits the key. */
export const emittedCount = ({ matches, count: records }: KeyInInput): number => matches ?? records;

/** Words an `emittedCount`. In an index or a user's job, that isn't how often the text has the key. */
export function emittedText(job: JobName, records: number): string {
  if (job === 'grep') return count(records, 'line');
  return job === 'index' || job === 'custom' ? count(records, 'record') : timesText(records);
}

/** Sums up the key in the map tasks outside a range. */
export function otherTasks(
  followed: FollowedKey,
  { from, to }: TaskRange,
): { readonly tasks: number; readonly records: number; readonly isWrong: boolean } {
  const others = [...followed.trail.inputs.entries()].filter(([map]) => map < from || map >= to);
  const withoutFile = mapsWithoutFile(followed);
  return {
    tasks: others.length,
    records: others.reduce((sum, [, input]) => sum + emittedCount(input), 0),
    isWrong: others.some(([map]) => isPartWrong(followed, map) || withoutFile.includes(map)),
  };
}

/** Sort and grep write a line for each record, and the other jobs one for each key. */
const expectedLines = (job: JobName, trail: KeyTrail): number =>
  hasLineKeys(job) ? totalInInput(trail) : Math.min(1, totalInInput(trail));

/** Whether the complete output has too many or too few lines for the key, or a wrong sum. Other values aren't judged here. */
export function isOutputWrong(job: JobName, { trail, files }: FollowedKey): boolean {
  const { output } = trail;
  if (output === null || files.outputs[trail.reduce]?.state !== 'there') return false;
  const isSum = job === 'wordcount' || job === 'urls';
  const isSumWrong = isSum && output.values.some((value) => value !== `${totalInInput(trail)}`);
  return isSumWrong || output.count !== expectedLines(job, trail);
}

/** Whether the key doesn't occur, a count is wrong, or a file is missing. Otherwise, the table speaks for itself. */
export function needsExplaining(job: JobName, followed: FollowedKey): boolean {
  const { trail } = followed;
  return (
    totalInInput(trail) === 0 ||
    isShuffleWrong(trail) ||
    omissionText(followed) !== '' ||
    isOutputWrong(job, followed) ||
    trail.parts.some((_, map) => isPartWrong(followed, map))
  );
}

/** Says where the key goes, or where records of it were doubled or lost. */
export function trailText(
  job: Pick<JobSetup, 'name' | 'pattern'>,
  followed: FollowedKey,
  maps: readonly TaskSummary[],
): string {
  const { trail } = followed;
  const [key, total] = [truncate(trail.key, MAX_KEY_LENGTH), totalInInput(trail)];
  const reduce = taskLabel({ kind: 'reduce', number: trail.reduce });
  const earlier = faultBeforeOutputText(followed, maps);
  // A wrong sum needs no sentence of its own if the records were wrong already.
  const isExplained = earlier !== '' && trail.output?.count === expectedLines(job.name, trail);
  const faults = sentences(
    earlier,
    isOutputWrong(job.name, followed) && !isExplained && outputFaultText(job.name, trail),
  );
  const omission = omissionText(followed);
  if (faults !== '' || (total > 0 && omission !== '')) return sentences(omission, faults);
  if (total > 0) return t`The map function emits “${key}” ${timesText(total)} in all. This key belongs to ${reduce}.`;
  const start =
    key === '' ? t`The map function emits nothing for this input.` : t`The map function never emits “${key}”.`;
  return sentences(start, keyRuleText(job), omission);
}

/** Says which files of the key's column are missing although their tasks are done, or returns ''. */
function omissionText(followed: FollowedKey): string {
  const { trail } = followed;
  const [key, reduce] = [truncate(trail.key, MAX_KEY_LENGTH), taskLabel({ kind: 'reduce', number: trail.reduce })];
  const [first, ...more] = mapsWithoutFile(followed);
  const [map, tasks] = [taskLabel({ kind: 'map', number: first ?? 0 }), more.length + 1];
  const parts =
    more.length === 0
      ? t`The file of ${map} for ${reduce} is missing.`
      : t`The files of ${tasks} map tasks for ${reduce} are missing.`;
  const output =
    trail.shuffled === null
      ? t`Without all its files, ${reduce} gave up and wrote nothing.`
      : t`Although it’s done, ${reduce} wrote no file.`;
  return sentences(
    first !== undefined && parts,
    isOutputOmitted(followed) && output,
    isOutputOmitted(followed) && totalInInput(trail) > 0 && t`The output has no line for “${key}”.`,
  );
}

function keyRuleText(job: Pick<JobSetup, 'name' | 'pattern'>): string {
  const pattern = truncate(job.pattern, MAX_KEY_LENGTH);
  switch (job.name) {
    case 'wordcount':
    case 'index':
      return t`A word is a run of letters, and case matters.`;
    case 'sort':
      return t`A key is a whole line, and case matters.`;
    case 'grep':
      return t`A key is a whole line that contains “${pattern}”, and case matters.`;
    case 'urls':
      return t`A key is a whole URL that begins with http:// or https://.`;
    case 'custom':
      return t`A key is the first argument of emit. Case and spaces matter.`;
  }
}

function outputFaultText(job: JobName, trail: KeyTrail): string {
  const key = truncate(trail.key, MAX_KEY_LENGTH);
  const [lines, wanted] = [trail.output?.count ?? 0, expectedLines(job, trail)];
  if (lines === 0) return t`The output has no line for “${key}”.`;
  const [found, expected] = [timesText(lines), timesText(wanted)];
  if (lines !== wanted) return t`The line for “${key}” is in the output ${found} instead of ${expected}.`;
  const [sum, total] = [trail.output?.values[0] ?? '', totalInInput(trail)];
  return t`For “${key}”, the output has the sum ${sum} instead of ${total}.`;
}

/** Returns '' if the map tasks' files and the shuffle have the right numbers of records. */
function faultBeforeOutputText(followed: FollowedKey, maps: readonly TaskSummary[]): string {
  const { trail } = followed;
  const [key, total] = [truncate(trail.key, MAX_KEY_LENGTH), totalInInput(trail)];
  const reduce = taskLabel({ kind: 'reduce', number: trail.reduce });
  const wrong = maps.find(({ number }) => isPartWrong(followed, number));
  const values = count(trail.shuffled?.count ?? 0, 'value');
  const misread =
    isShuffleWrong(trail) && t`For “${key}”, ${reduce} has read ${values} instead of ${countText(total)}.`;
  if (wrong) {
    const map = taskLabel(wrong);
    const found = timesText(trail.parts[wrong.number]?.count ?? 0);
    const expected = timesText(trail.inputs[wrong.number]?.count ?? 0);
    const workers = wrong.attempts.filter(({ computedAt }) => computedAt !== null).map(({ worker }) => worker);
    return sentences(
      t`The file of ${map} has “${key}” ${found} instead of ${expected}.`,
      workers.length > 1 && t`That task ran on ${andList(workers)}.`,
      misread || (trail.shuffled && t`The count was right when ${reduce} read its files.`),
    );
  }
  return misread || '';
}

/** Returns a file's name, state and size. `finalName` is used until the file exists. */
export function fileText(finalName: string, { state, file }: ShownFile): string {
  const name = file?.name ?? finalName;
  const stateText = state === 'there' ? t`written [as state of a file]` : t`unfinished [as state of a file]`;
  const facts = file
    ? joinWithCommas(stateText, exactSizeText(file.partial ? utf8Length(file.text) : file.bytes))
    : state === 'omitted'
      ? t`missing, although its task is done`
      : t`not written yet`;
  return t`${name}: ${facts}`;
}
