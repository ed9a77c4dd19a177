// For tests: finds the lines of a story that are true, but mislead by their place or by "Meanwhile".
import type { StoryRow } from '../story/episodeRows.ts';
import { serverAt, type ToldStep } from './storyFacts.fixture.ts';
import { getsQuorum } from './storyProbe.fixture.ts';

/** Judges rows in the order in which they are shown. A line's key begins with the step of its episode. */
export function placeProblems(steps: readonly ToldStep[], rows: readonly StoryRow[]): string[] {
  const lines = rows
    .filter(({ kind }) => kind === 'line')
    .map(({ key, text, step }) => ({ text, step: step!, episode: Number.parseInt(key, 10) }));
  return lines.flatMap(({ text, step, episode }, i) => {
    const passed = lines.slice(i + 1).filter((below) => below.step < step);
    const isCommit = (below: (typeof lines)[number]) =>
      below.episode === episode && /committed \S+ entr/.test(below.text);
    if (/ again, and \w+ answered/.test(text) && passed.some(isCommit))
      return `“${text}” stands above an earlier commit`;

    // The client's message, or its answer, must have been stopped after the line's action.
    const [, server] = /^“.*” went to (\w+),/.exec(text) ?? [];
    const isStopped = ({ events }: ToldStep) =>
      events.some(
        (event) =>
          (event.type === 'MessageLost' || event.type === 'MessageHeld') &&
          event.envelope.message.type.startsWith('Clerk') &&
          [event.envelope.from, event.envelope.to].includes(server!),
      );
    if (server && !steps.slice(episode, step + 1).some(isStopped)) return `“${text}” stands below a later action`;

    const [, loser] = /^Meanwhile: (?:[^:]+: )?(\w+) lost /.exec(text) ?? [];
    const canWin = (at: number) =>
      serverAt(steps, at, loser!).health === 'up' && getsQuorum(steps[at]!.world, serverAt(steps, at, loser!));
    const faults = steps.findLast(({ story }) => story.step === episode)?.story.actions.filter(({ op }) => !op) ?? [];
    if (loser && faults.some(({ ref }) => canWin(ref.step - 1) && !canWin(ref.step)))
      return `“${text}” is the action’s doing`;

    const [, candidate] = /(\w+) lost (?:term )?\d+/.exec(text) ?? [];
    const isDeposing = (below: (typeof lines)[number]) =>
      below.episode > episode && below.text.includes(`from ${candidate}, and stepped down`);
    return passed.some(isDeposing) ? `“${text}” stands above an earlier step-down that its server has caused` : [];
  });
}
