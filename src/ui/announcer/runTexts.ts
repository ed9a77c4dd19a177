// What a screen reader hears of a run: the reader's commands, the headline, and changes of leader where no story tells them.
import { toArray } from '../../model/base/list.ts';
import type { Event, EventOf, EventType } from '../../model/event.ts';
import { USER_LINE } from '../../model/scenario/scriptEvent.ts';
import { type Node, nodeOf, serversOf, type World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { worldCaption } from '../../wording/captions/caption.ts';
import { stageCaption } from '../../wording/captions/stageCaption.ts';
import { commandText } from '../../wording/scenario/commandText.ts';
import { actionSentences } from '../../wording/story/commandSentences.ts';
import { sentences } from '../../wording/text/richText.ts';
import { hasStory } from '../store/freePlay.ts';
import type { PageState } from '../store/store.ts';
import { eventText } from './stepText.ts';

export const isByHand = (event: Event): event is EventOf<'CommandPerformed'> =>
  event.type === 'CommandPerformed' && event.line === USER_LINE;

/** Tells the reader's commands in the story's words, where no story is shown. */
export function commandTexts(commands: readonly EventOf<'CommandPerformed'>[], state: PageState): string[] {
  const { episodes, story, events } = state;
  if (!story || commands.length === 0) return [];
  const actions = [...toArray(episodes), story].flatMap((episode) => episode.actions);
  return commands.map((event) => {
    const { step, command } = event;
    const action = actions.find(({ ref }) => ref.step === step);
    if (!action) return t`“${commandText(command)}” had no effect.`;
    return sentences(actionSentences([action])[0]?.text ?? '', decisionText(event, events));
  });
}

/** Returns what the receiver has decided, if the command has delivered a message. The story has no line for that. */
export function decisionText({ command, step }: EventOf<'CommandPerformed'>, events: readonly Event[]): string {
  if (command.type !== 'deliver') return '';
  const decisions = events.filter((event) => event.step === step && 'rule' in event);
  return sentences(...decisions.slice(0, 2).map(eventText));
}

/** Empty for a broken guarantee, which has its own alert. */
export function headline(state: PageState & { readonly world: World }): string {
  const { world, milestones } = state;
  const at = world.now;
  const { title, violation } = hasStory(state)
    ? stageCaption({ world, milestones, at, isPaused: false })
    : worldCaption(world, at);
  return violation ? '' : title;
}

/** Later violations mostly follow from the first. */
export function firstViolationText(before: World, events: readonly Event[]): string {
  const first = before.ghost.violations.length === 0 && events.find(({ type }) => type === 'InvariantViolated');
  return first ? eventText(first) : '';
}

const ROLE_CHANGES: readonly EventType[] = ['BecameLeader', 'BecameFollower', 'NodeCrashed'];

export const hasRoleChange = (events: readonly Event[], step: number): boolean =>
  events.some((event) => event.step === step && ROLE_CHANGES.includes(event.type));

const termLedBy = (node: Node | undefined): number | null =>
  node?.kind === 'server' && node.health !== 'down' && node.raft.role.kind === 'leader' ? node.raft.currentTerm : null;

/** With many groups, more would take longer to hear than they stay true. */
const MAX_LEADER_CHANGES = 3;

/** Compares two worlds of one branch, so a leader that came and went between them isn't named. */
export function leaderTexts(before: World, world: World): string[] {
  const changed = serversOf(world).filter((server) => termLedBy(server) !== termLedBy(nodeOf(before, server.id)));
  const elected = changed.filter((server) => termLedBy(server) !== null);
  const gone = changed.filter(({ group }) => !elected.some((leader) => leader.group === group));
  return [
    ...elected.map(({ id, raft: { currentTerm: term } }) => t`${id} has been elected leader of term ${term}.`),
    ...gone.map(({ id }) => t`${id} no longer leads.`),
  ].slice(0, MAX_LEADER_CHANGES);
}
