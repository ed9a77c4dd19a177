// For tests: reads the English of a run's story as the page shows it, and finds what is false, missing or told twice.
// It never looks at a story's outcomes.

import { isEqual } from '../../model/base/isEqual.ts';
import { toArray } from '../../model/base/list.ts';
import { memberKindOf } from '../../model/raft/members.ts';
import { serversOf, type World } from '../../model/world.ts';
import { currentBlock, earlierBlocks, type StoryBlock } from '../story/blocks.ts';
import type { StoryRow } from '../story/episodeRows.ts';
import { requestSteps } from '../story/requestSteps.ts';
import { truncatedOpText } from '../text/op.ts';
import { actionProblems, opOf } from './storyActions.fixture.ts';
import { ARRIVAL_LINE, areArrivalsTold, dueArrivals } from './storyArrivals.fixture.ts';
import { defeatProblems, findCandidacies } from './storyElections.fixture.ts';
import { dueFates, type Fate, findFates } from './storyEntries.fixture.ts';
import { factsOf, isAnswerTrue, leads, serverAt, type ToldStep } from './storyFacts.fixture.ts';
import { placeProblems } from './storyPlaces.fixture.ts';
import { begins, judgeLine, type Run, subjectsIn, type Verdict } from './storySentences.fixture.ts';

function observe(steps: readonly ToldStep[]): Run {
  const facts = steps.flatMap(({ world, events }, step) => {
    const isRestart = events.some(({ type }) => /^Node(Crashed|Restarted)$|^ClusterRecovered$/.test(type));
    return step === 0 ? [] : factsOf(steps[step - 1]?.world as World, world, isRestart).map((text) => ({ step, text }));
  });
  const events = steps.flatMap((step) => step.events);
  const ops = events.flatMap((event) => (event.type === 'CommandPerformed' ? (opOf(event, steps) ?? []) : []));
  return { steps, events, facts, ops, candidacies: findCandidacies(steps), fates: findFates(steps) };
}

/** A line's key begins with the step of its episode. */
const episodeStep = ({ key }: StoryRow): number => Number.parseInt(key, 10);
const isLine = ({ kind }: StoryRow): boolean => kind === 'line';

/** `steps[n]` is step n. Returns what is false or missing, and adds the kinds of sentences that it has met to `seen`. */
export function storyProblems(steps: readonly ToldStep[], seen: Set<string>): string[] {
  const run = observe(steps);
  const required = withMemberChanges(run.facts, steps[0]?.world as World);
  const due = dueArrivals(run.events);
  const ends = new Map(steps.map(({ story }, step) => [story.step, step]));
  const problems: string[] = [];
  const judged = new Map<string, Verdict>();

  function judge(rows: readonly StoryRow[]): Verdict[] {
    return rows
      .filter((row) => isLine(row) && !ARRIVAL_LINE.test(row.text))
      .map((row) => {
        const id = `${row.key} ${row.step} ${row.text}`;
        const verdict = judged.get(id) ?? judgeLine(run, row, episodeStep(row), ends.get(episodeStep(row))!);
        judged.set(id, verdict);
        for (const kind of verdict.kinds) seen.add(kind);
        return verdict;
      });
  }

  /** The rows must tell the steps from `from` to `to`. */
  function lineProblems(rows: readonly StoryRow[], from: number, to: number): string[] {
    const verdicts = judge(rows);
    const told = new Set(verdicts.flatMap(({ facts }) => facts));
    // A long list of servers ends with "4 others".
    const vague = rows.filter(({ text }) => /\d others/.test(text)).map(episodeStep);
    const missing = required.filter(
      (fact) =>
        fact.step >= from && fact.step <= to && !told.has(fact) && !vague.includes(steps[fact.step]!.story.step),
    );
    return [...verdicts.flatMap((verdict) => verdict.problems), ...missing.map(({ text }) => `missing “${text}”`)];
  }

  /** Reads the whole story twice: with its earlier blocks shrunk, and with all of them opened. */
  function wholeProblems(now: number, current: StoryBlock): string[] {
    const blocks = (opened: Iterable<number>) => [...earlierBlocks(steps[now]!, new Set(opened), Infinity), current];
    const shrunk = blocks([]);
    const opened = blocks(shrunk.filter(({ isOpen }) => isOpen !== null).map(({ step }) => step));
    const rows = opened.flatMap((block) => block.rows);
    const verdicts = judge(rows);
    return [
      ...lineProblems(rows, 0, now),
      ...judge(shrunk.flatMap((block) => block.rows)).flatMap((verdict) => verdict.problems),
      ...defeatProblems(
        verdicts.flatMap(({ defeats }) => defeats),
        run.candidacies,
        now,
      ),
      ...[shrunk, opened].flatMap((all) =>
        placeProblems(
          steps,
          all.flatMap((block) => block.rows),
        ),
      ),
      ...fateProblems(run, verdicts, now),
      ...shrunk.flatMap((block, i) => shrinkingProblems(block, opened[i]!)),
      ...[shrunk, opened].flatMap((all) => actionProblems(all, steps.slice(0, now + 1), seen)),
    ];
  }

  let last: readonly StoryRow[] = [];
  let episodes = 0;
  for (const [step, source] of steps.entries()) {
    const from = source.story.step;
    const isEnd = ends.get(from) === step;
    if (source.story === steps[step - 1]?.story && !isEnd) continue;
    const block = currentBlock(source);
    const { rows } = block;
    const isRecent = (fact: { step: number }): boolean => fact.step >= from && fact.step <= step;
    const arrived = rows.map(({ text }) => text).filter((line) => ARRIVAL_LINE.test(line));
    for (const line of arrived) seen.add(/^\d/.test(line) ? 'arrivedOften' : 'arrived');
    // Telling the whole run takes long, so only some of its moments are asked for it.
    const isWhole = isEnd && (++episodes % 4 === 0 || step === steps.length - 1);
    const found = [
      ...(areArrivalsTold(
        arrived,
        due.filter(({ event }) => isRecent(event)),
      )
        ? []
        : ['wrong arrivals']),
      ...lineProblems(rows, from, step),
      ...orderProblems(last, rows, run.facts.filter(isRecent)),
      ...placeProblems(steps, rows),
      ...requestProblems(steps, step, seen),
      ...(isWhole ? wholeProblems(step, block) : []),
    ];
    problems.push(...found.map((problem) => `step ${step}, ${problem}`));
    last = isEnd ? [] : rows;
  }
  return problems;
}

/** A write whose leader fell has a line for its commit, its loss or its deletion. A bug can give an entry several ends. */
function fateProblems({ steps, fates, ops }: Run, verdicts: readonly Verdict[], now: number): string[] {
  if (steps[now]!.world.ghost.violations.length > 0) return [];
  const deletions = verdicts.flatMap(({ facts }) => facts).filter(({ text }) => text.includes(' deleted '));
  const isDeleted = ({ entry }: Fate): boolean =>
    deletions.some(({ step, text }) => {
      const [id = '', , from] = text.split(' ');
      return (
        entry.index >= Number(from) &&
        toArray(serverAt(steps, step - 1, id).raft.log.entries).some((own) => isEqual(own, entry))
      );
    });
  return dueFates(steps, fates, ops, now)
    .filter((fate) => !verdicts.some((verdict) => verdict.fates.includes(fate)) && !(fate.loss && isDeleted(fate)))
    .map(
      ({ server, entry }) => `missing the end of ${server.id}’s entry ${entry.index} (${truncatedOpText(entry.op)})`,
    );
}

/** `last` are the rows of the moment before. `facts` are those since the action. */
function orderProblems(
  last: readonly StoryRow[],
  rows: readonly StoryRow[],
  facts: readonly { text: string }[],
): string[] {
  const places = last.map(({ key }) => rows.findIndex((row) => row.key === key)).filter((place) => place >= 0);
  const problems = places.some((place, i) => place < (places[i - 1] ?? 0)) ? ['lines have swapped'] : [];
  const placeOf = (id: string, words: string) =>
    rows.findIndex(({ text }) => text.includes(words) && subjectsIn(text).includes(id));
  for (const [i, { text }] of facts.entries()) {
    const [id = '', verb, term] = text.split(' ');
    const isAbove = (upper: string, lower: string) =>
      placeOf(id, upper) >= 0 && placeOf(id, upper) < placeOf(id, lower);
    if (verb === 'won' && isAbove(`won term ${term}`, `ran for leader in term ${term}.`))
      problems.push(`${id} wins before it runs`);
    // A line that counts defeats ends with the latest, but stands where the first was.
    if (
      verb === 'campaigned' &&
      placeOf(id, ' elections. ') < 0 &&
      isAbove(`lost term ${term}:`, `ran for leader in term ${term}.`)
    )
      problems.push(`${id} loses before it runs`);
    const had = (what: string) => facts.slice(0, i).some((one) => begins(one.text, `${id} ${what}`));
    if (verb === 'deleted' && isAbove(' caught up', ' deleted ') && !had('has'))
      problems.push(`${id} catches up before it deletes`);
    if (verb === 'steppedDown' && isAbove(' deleted ', 'stepped down') && !had('deleted'))
      problems.push(`${id} deletes while it leads`);
  }
  return problems;
}

/** A shrunk block has only lines of the opened one, in their order, and loses none that matters. */
function shrinkingProblems(shrunk: StoryBlock, opened: StoryBlock): string[] {
  if (/^\d+ random faults/.test(shrunk.actions[0]?.text ?? '')) return [];
  const lines = ({ rows }: StoryBlock) => rows.filter(isLine).map(({ text }) => text.replace(/^Meanwhile: /, ''));
  // Plain answers shrink to remarks, and leave room to say how things stood.
  if (lines(opened).every((line) => / got (its|\d+) answer/.test(line))) return [];
  const shown = lines(shrunk);
  const hasWinner = shown.some((line) => line.includes(' won '));
  const isRoutine = (line: string) => hasWinner && /was split|voted for another|before it had enough votes/.test(line);
  const matters = (line: string) =>
    /won | lost|stepped down|deleted (the|entr)|committed \S+ entry/.test(line) && !isRoutine(line);
  const wanted = lines(opened).filter((line) => shown.includes(line) || matters(line));
  return isEqual(shown, wanted)
    ? []
    : [`the earlier step ${shrunk.step} has “${shown.join(' | ')}”, and not “${wanted.join(' | ')}”`];
}

/** Returns the facts that a story must tell. */
function withMemberChanges<T extends { text: string }>(facts: readonly T[], start: World): T[] {
  const first = serversOf(start)[0]?.raft.members;
  const kinds = new Map(serversOf(start).map(({ id }) => [id, first && memberKindOf(first, id)] as [string, unknown]));
  return facts.filter(({ text }) => {
    const [id = '', verb = '', kind] = text.split(' ');
    if (verb !== 'is') return ['won', 'steppedDown', 'deleted', 'installed', 'compacted'].includes(verb);
    const isChange = start.setup.shards === 0 && kinds.get(id) !== kind;
    kinds.set(id, kind);
    return isChange;
  });
}

function requestProblems(steps: readonly ToldStep[], now: number, seen: Set<string>): string[] {
  const {
    world,
    story: { request },
  } = steps[now] as ToldStep;
  if (!request) return [];
  const isOwn = ({ op }: { op: unknown }): boolean => isEqual(op, request.op);
  const operation = toArray(world.operations).find(isOwn);
  const commits = Object.values(world.ghost.groups).flatMap(({ committed }) =>
    toArray(committed).filter(({ entry }) => isOwn(entry)),
  );
  return requestSteps(request, world).flatMap(({ kind, text, ref }) => {
    if (ref) seen.add(kind);
    // An entry that is in a snapshot can't be told from another one.
    const holders = serversOf(steps[ref?.step ?? now]?.world as World).filter(
      ({ raft: { log } }) => toArray(log.entries).some(isOwn) || log.base >= (request.entry?.index ?? 0),
    );
    const isMajority = (voters: readonly string[]): boolean =>
      2 * holders.filter(({ id }) => voters.includes(id)).length > voters.length;
    const isTrue = {
      append: !ref || holders.some((one) => leads(one) && text.replace('’s log', '').endsWith(` ${one.id}`)),
      copy: !ref || holders.some(({ raft }) => isMajority(raft.members.voters)),
      commit: ref
        ? commits.some(({ step }) => step === ref.step)
        : commits.length === 0 || world.setup.shards > 0 || !operation,
      apply: !ref || commits.some(({ step }) => step <= ref.step) || world.ghost.violations.length > 0,
      answer: (ref?.step ?? null) === (operation?.returnedStep ?? null) && isAnswerTrue(text, operation?.result),
    }[kind];
    return isTrue ? [] : `step “${text}”`;
  });
}
