// Says why a request waits, or why it had to.

import type { NodeId } from '../../model/base/ids.ts';
import type { Op } from '../../model/kv/kv.ts';
import type { FailedAttempt, Obstacle } from '../../model/kv/requestObstacle.ts';
import { t } from '../../translations/translate.ts';
import { opTextInQuotes } from '../text/op.ts';
import { andList, plural } from '../text/richText.ts';

/** The sentence needs the request beside it. That of a lasting obstacle leaves out its `attempt`. */
export function obstacleText(obstacle: Obstacle): string {
  switch (obstacle.kind) {
    case 'client-down':
      return t`${obstacle.client} has crashed.`;
    case 'client-paused':
      return t`${obstacle.client} is paused.`;
    case 'queued':
      return t`${obstacle.client} waits for an earlier answer.`;
    case 'given-up':
      return t`${obstacle.client} no longer waits.`;
    case 'minority':
    case 'leader-gone':
      return obstacle.holders ? holdersText(obstacle.holders) : t`${obstacle.leader} can’t commit it now.`;
    case 'unconfirmed':
      return t`No majority can confirm that ${obstacle.leader} still leads.`;
    case 'replaced':
      return t`Another entry was committed at index ${obstacle.index}.`;
    case 'deleted':
      return t`No log has the entry any more.`;
    case 'earlier-term':
      return obstacle.hasOwnEntry
        ? t`It waits until ${obstacle.leader} commits an entry of its own term.`
        : t`Leader ${obstacle.leader} has no entry of its own term yet.`;
    case 'no-leader':
      return obstacle.group === null ? t`No server leads.` : t`The group that it asks has no leader.`;
    case 'leader-paused':
      return t`Leader ${obstacle.leader} is paused.`;
    case 'cut-off':
      return t`${obstacle.client} is cut off from ${obstacle.leader}.`;
    case 'answers-cut': {
      const { client, leader: server } = obstacle;
      return t`Answers from ${server} don’t get through to ${client}.`;
    }
    case 'moving-shard':
      return t`The request waits for shard ${obstacle.shard}, which hasn’t finished moving.`;
    case 'only-for':
      return t`The request is only for ${obstacle.server}.`;
    case 'attempt':
      return attemptText(obstacle);
  }
}

const holdersText = (ids: readonly NodeId[]): string =>
  plural(ids.length, t`Only ${andList(ids)} has the entry.`, t`Only ${andList(ids)} have the entry.`);

function attemptText({ why, client, server, isOnly }: FailedAttempt): string {
  switch (why) {
    case 'not-leader':
      return isOnly
        ? t`${server} has refused it, and the request is only for ${server}.`
        : t`The server that it asked has refused.`;
    case 'wrong-group':
      return t`${server} has refused this key.`;
    case 'no-owner':
      return t`No group owned its shard when it asked.`;
    case 'down':
      return t`The request went to ${server}, which has crashed.`;
    case 'removed':
      return t`The request went to ${server}, which has been removed.`;
    case 'paused':
      return t`The request went to ${server}, which is paused.`;
    case 'request-cut':
      return t`${client} can’t reach ${server}.`;
    case 'answer-cut':
      return t`Answers from ${server} don’t get through to ${client}.`;
    case 'follower':
      return t`${server} isn’t the leader.`;
  }
}

/** Returns a sentence in the past tense that makes sense alone. */
export function waitedText(op: Op, obstacle: Obstacle): string {
  const request = opTextInQuotes(op);
  switch (obstacle.kind) {
    case 'attempt':
      return unansweredText(request, obstacle);
    case 'client-down':
      return t`“${request}” got no answer, because ${obstacle.client} had crashed.`;
    case 'client-paused':
      return t`“${request}” waited, because ${obstacle.client} was paused.`;
    case 'queued':
      return t`“${request}” waited, because an earlier request of ${obstacle.client} had no answer yet.`;
    case 'given-up':
      return t`“${request}” got no answer, because ${obstacle.client} had stopped waiting.`;
    case 'unconfirmed':
      return t`“${request}” waited, because no majority could confirm that ${obstacle.leader} still led.`;
    case 'minority':
      if (obstacle.unheard.length > 0)
        return obstacle.reached.length === 0
          ? t`${obstacle.leader} couldn’t commit “${request}”: no voter’s answer could reach it.`
          : t`${obstacle.leader} couldn’t commit “${request}”: only the answers of ${andList(obstacle.reached)} could reach it.`;
      return obstacle.reached.length === 0
        ? t`${obstacle.leader} couldn’t commit “${request}”: it could reach no other voter.`
        : t`${obstacle.leader} couldn’t commit “${request}”: it could reach only ${andList(obstacle.reached)}.`;
    case 'leader-gone':
      if (obstacle.how === 'deposed') return t`${obstacle.leader} couldn’t commit “${request}”: it no longer led.`;
      return obstacle.how === 'down'
        ? t`${obstacle.leader} couldn’t commit “${request}”: it had crashed.`
        : t`${obstacle.leader} couldn’t commit “${request}”: it was paused.`;
    case 'replaced':
      return t`Another entry was committed at index ${obstacle.index} in place of “${request}”.`;
    case 'deleted':
      return t`No log had the entry of “${request}” any more.`;
    case 'earlier-term':
      return t`“${request}” waited for ${obstacle.leader} to commit an entry of its own term.`;
    case 'no-leader':
      return obstacle.group === null
        ? t`“${request}” waited, because no server led.`
        : t`“${request}” waited, because the group that it was sent to had no leader.`;
    case 'leader-paused':
      return t`“${request}” waited, because leader ${obstacle.leader} was paused.`;
    case 'cut-off':
      return t`“${request}” waited, because ${obstacle.client} was cut off from ${obstacle.leader}.`;
    case 'answers-cut':
      return t`“${request}” waited, because ${obstacle.leader}’s answers couldn’t reach ${obstacle.client}.`;
    case 'moving-shard':
      return t`“${request}” waited for shard ${obstacle.shard}, which hadn’t finished moving.`;
    case 'only-for':
      return t`“${request}” waited, because it was only for ${obstacle.server}, and another server led.`;
  }
}

function unansweredText(request: string, { why, client, server }: FailedAttempt): string {
  if (why === 'down') return t`“${request}” went to ${server}, which had crashed.`;
  if (why === 'removed') return t`“${request}” went to ${server}, which had been removed.`;
  if (why === 'paused') return t`“${request}” went to ${server}, which was paused.`;
  if (why === 'request-cut') return t`“${request}” went to ${server}, which ${client} couldn’t reach.`;
  return why === 'answer-cut'
    ? t`“${request}” went to ${server}, whose answers couldn’t reach ${client}.`
    : t`“${request}” went to ${server}, which didn’t take it.`;
}
