// Sentences for the events of log replication (§5.3, §5.4.2).

import type { NodeId } from '../../model/base/ids.ts';
import type { EventOf } from '../../model/event.ts';
import type { KvOp } from '../../model/kv/kv.ts';
import { CONFIG_KEY, isShardOp, NEXT_CONFIG_KEY, parseShardConfig } from '../../model/kv/shard.ts';
import { hasMajority } from '../../model/raft/quorum.ts';
import { later, t } from '../../translations/translate.ts';
import { decisionSentence, RULE_REASONS } from '../rules/ruleReasons.ts';
import { shardConfigText, truncatedOpText } from '../text/op.ts';
import { opOutcomeText } from '../text/opResult.ts';
import {
  count,
  type EventSentence,
  entryLinks,
  factSentence,
  nodeLinks,
  paragraph,
  plural,
  type TextSpan,
  write,
} from '../text/richText.ts';
import { droppedText, shardOpPhrase, shardOpSentence } from './shards.ts';

export type ReplicationEvent = EventOf<
  | 'EntryProposed'
  | 'AppendAccepted'
  | 'AppendRefused'
  | 'EntriesTruncated'
  | 'MatchAdvanced'
  | 'NextBackedUp'
  | 'CommitAdvanced'
  | 'CommitWithheld'
  | 'EntryApplied'
>;

export function replicationSentence(event: ReplicationEvent): EventSentence {
  const node = { node: event.node };
  switch (event.type) {
    case 'EntryProposed': {
      const { index, term, op } = event.entry;
      const what = isShardOp(op) ? shardOpPhrase(op) : op.type === 'noop' ? t`a no-op` : truncatedOpText(op);
      return factSentence(
        write`${node} adds **${what}** to its log as ${entryLinks(event.node, index, index)} (term ${term}).`,
      );
    }
    case 'AppendAccepted':
      return decisionSentence(accepted(event), event.rule, RULE_REASONS.acceptAppend);
    case 'AppendRefused':
      return refused(event);
    case 'EntriesTruncated':
      return decisionSentence(truncated(event), event.rule, RULE_REASONS.findConflict);
    case 'MatchAdvanced': {
      const { follower, from, to, rule } = event;
      const upTo = { entry: { node: follower, index: to } };
      const text = write`As far as ${node} knows, ${{ node: follower }} has its log up to entry ${upTo} now (matchIndex was ${from}).`;
      return decisionSentence(text, rule, RULE_REASONS.advanceMatch);
    }
    case 'NextBackedUp': {
      const { from, to, confirmed, isCompacted, rule } = event;
      const follower = { node: event.follower };
      const text = paragraph(
        confirmed > 0 &&
          write`${follower} had confirmed entries up to ${confirmed}, but seems to have lost some of them.`,
        isCompacted
          ? write`${node} moves nextIndex for ${follower} back from ${from} to **${to}**. That entry isn’t in its log any more, so it sends its snapshot, and goes on after that.`
          : write`${node} moves nextIndex for ${follower} back from ${from} to **${to}** and tries again.`,
      );
      return decisionSentence(text, rule, RULE_REASONS.backUpNext);
    }
    case 'CommitAdvanced':
      return committed(event);
    case 'CommitWithheld': {
      const { index, entryTerm, currentTerm, holders, rule } = event;
      const text = write`${node} **can’t commit** ${entryLinks(event.node, index, index)} yet. A majority has confirmed it (${nodeLinks(holders)}), but it’s from **term ${entryTerm}** and ${node} leads term ${currentTerm}.`;
      return decisionSentence(
        text,
        rule,
        later`A server without this entry could still be elected, if its own last entry is from a later term, and would overwrite it`,
      );
    }
    case 'EntryApplied': {
      const sentence = applied(event);
      const { waitedMs } = event;
      if (waitedMs === undefined) return sentence;
      return {
        ...sentence,
        text: paragraph(sentence.text, write`The committed entry **waited ${waitedMs} ms** for the state machine.`),
      };
    }
  }
}

function truncated({ node, from, to, ownTerm, leaderTerm }: EventOf<'EntriesTruncated'>): readonly TextSpan[] {
  const gone = entryLinks(node, from, to);
  if (leaderTerm === 0) {
    return plural(
      to - from + 1,
      write`${{ node }} **deletes** ${gone}, although it doesn’t conflict with the leader’s log. That’s a **bug**: it should keep it.`,
      write`${{ node }} **deletes** ${gone}, although they don’t conflict with the leader’s log. That’s a **bug**: it should keep them.`,
    );
  }
  return plural(
    to - from + 1,
    write`${{ node }} **deletes** ${gone}: it is from **term ${ownTerm}**, but the leader’s is from **term ${leaderTerm}**.`,
    write`${{ node }} **deletes** ${gone}: entry ${from} is from **term ${ownTerm}**, but the leader’s is from **term ${leaderTerm}**.`,
  );
}

function accepted(event: EventOf<'AppendAccepted'>): readonly TextSpan[] {
  const { prevLogIndex, prevLogTerm, count: sent, added, matchIndex, differsAt } = event;
  const [node, leader] = [{ node: event.node }, { node: event.leader }];
  if (differsAt !== undefined) {
    const what = sent === 0 ? t`the heartbeat` : count(sent, 'entry', 'entries');
    return paragraph(
      write`${node} accepts ${what} from ${leader}, although their logs differ at entry ${differsAt}.`,
      differsAt <= prevLogIndex
        ? write`That’s a **bug**: it should refuse.`
        : write`That’s a **bug**: it should replace that entry.`,
    );
  }
  if (sent === 0) {
    return paragraph(
      write`${node} accepts the heartbeat from ${leader}.`,
      prevLogIndex > 0 && t`As far as it knows, their logs match up to entry ${prevLogIndex} (term ${prevLogTerm}).`,
    );
  }
  const last = { entry: { node: event.node, index: matchIndex } };
  if (added === 0) {
    return paragraph(
      write`${node} already has ${plural(sent, t`the entry`, t`the ${sent} entries`)} from ${leader}.`,
      prevLogIndex === 0
        ? write`As far as it knows, their logs match up to entry ${last}.`
        : write`As far as it knows, their logs match up to entry ${last}, because both have entry ${prevLogIndex} from term ${prevLogTerm}.`,
    );
  }
  const fresh = count(added, 'new entry', 'new entries');
  return paragraph(
    added === sent
      ? write`${node} gets ${fresh} from ${leader}.`
      : write`${node} gets ${fresh} from ${leader}, and ${sent - added} it already had.`,
    prevLogIndex === 0
      ? write`As far as it knows, their logs now match up to entry ${last}.`
      : write`As far as it knows, their logs now match up to entry ${last}, because both have entry ${prevLogIndex} from term ${prevLogTerm}.`,
  );
}

function refused(event: EventOf<'AppendRefused'>): EventSentence {
  const { reason, leaderTerm, term, prevLogIndex, prevLogTerm, ownTerm, conflictIndex, rule } = event;
  const [node, leader] = [{ node: event.node }, { node: event.leader }];
  switch (reason) {
    case 'old-term': {
      const text = write`${node} **rejects** AppendEntries from ${leader}: the message is from **term ${leaderTerm}**, and ${node} is already in **term ${term}**.`;
      return decisionSentence(text, rule, later`A leader that has been replaced must not change logs any more`);
    }
    case 'missing': {
      const text =
        conflictIndex <= 1
          ? write`${node} **rejects** AppendEntries from ${leader}: entry ${prevLogIndex} is missing, because its log is empty.`
          : write`${node} **rejects** AppendEntries from ${leader}: entry ${prevLogIndex} is missing, because its log ends at entry ${conflictIndex - 1}.`;
      return decisionSentence(text, rule, RULE_REASONS.acceptAppend);
    }
    case 'own-rule': {
      const text = write`${node} **rejects** AppendEntries from ${leader}: your own code says that the logs differ, but they match.`;
      return decisionSentence(text, rule, RULE_REASONS.acceptAppend);
    }
    case 'term-differs': {
      const own = { entry: { node: event.node, index: prevLogIndex } };
      const text = write`${node} **rejects** AppendEntries from ${leader}: its entry ${own} is from **term ${ownTerm ?? 0}**, but the leader’s is from **term ${prevLogTerm}**.`;
      return decisionSentence(text, rule, RULE_REASONS.acceptAppend);
    }
  }
}

function committed(event: EventOf<'CommitAdvanced'>): EventSentence {
  const { node, from, to, holders, rule } = event;
  const what = entryLinks(node, from + 1, to);
  if (holders.length === 0) {
    const text = write`${{ node }} commits ${what}, because the leader has committed that far.`;
    return decisionSentence(text, rule, RULE_REASONS.followCommit);
  }
  const { term, currentTerm, voters, lists } = event;
  const isOrdinary = !lists && term === currentTerm && 2 * holders.length > voters;
  const text = isOrdinary
    ? write`${{ node }} commits ${what}, confirmed by **${holders.length} of ${voters}**.`
    : paragraph(write`${{ node }} commits ${what}.`, commitEvidenceText(event));
  return decisionSentence(text, rule, RULE_REASONS.advanceCommit);
}

/** For joint consensus and for a wrong commit, says which copies the leader counted, and whether they were enough. */
function commitEvidenceText(event: EventOf<'CommitAdvanced'>): readonly TextSpan[] {
  const { from, to, term, currentTerm, holders, voters, lists } = event;
  const entry = plural(to - from, t`the entry`, t`entry ${to}`);
  const has = (id: NodeId) => holders.includes(id);
  const [now, old] = lists ?? [];
  const where = now
    ? copies(now.filter(has), now.length, count(now.length, 'new voter'))
    : copies(holders, voters, count(voters, 'server'));
  const isMinority = lists ? !hasMajority(lists, has) : 2 * holders.length <= voters;
  const tooFew = write`That’s a **bug**: it takes more than half.`;
  const tooOld = write`That’s a **bug**: in term ${currentTerm}, copies alone aren’t enough.`;
  if (old) {
    const ofOld = copies(old.filter(has), old.length, count(old.length, 'old voter'));
    const stored = write`By its count, ${entry} is on ${where} and on ${ofOld}.`;
    if (isMinority) return paragraph(stored, tooFew);
    return term === currentTerm
      ? paragraph(stored, write`It’s from the current **term ${term}**.`)
      : paragraph(stored, write`But it’s from the old **term ${term}**.`, tooOld);
  }
  if (isMinority) return paragraph(write`By its count, ${entry} is on ${where}.`, tooFew);
  return paragraph(write`By its count, ${entry} is on ${where}, but from the old **term ${term}**.`, tooOld);
}

/** Returns `at least 3 of 5 servers (n1, n2 and n3)`: the leader knows only confirmed copies. `all` is the text `5 servers`. */
function copies(holders: readonly NodeId[], voters: number, all: string): readonly TextSpan[] {
  if (holders.length === 0) return write`at least **0 of ${all}**`;
  return holders.length < voters
    ? write`at least **${holders.length} of ${all}** (${nodeLinks(holders)})`
    : write`**${holders.length} of ${all}** (${nodeLinks(holders)})`;
}

function applied({
  node,
  entry,
  result,
  repeated,
  overtakenBy,
  changesMembers,
  isDropped,
}: EventOf<'EntryApplied'>): EventSentence {
  const { index, op } = entry;
  const at = entryLinks(node, index, index);
  const what = truncatedOpText(op);
  // A group knows a repeated step of a move by its configuration, so another client may have asked first.
  if (repeated && isShardOp(op)) {
    const text = write`${{ node }} applies ${at}, but skips **${what}**, because its group has already done that.`;
    return decisionSentence(text, 'fenceShard', RULE_REASONS.fenceShard);
  }
  if (repeated && 'clientId' in op) {
    const clerk = { node: op.clientId };
    const text = overtakenBy
      ? write`${{ node }} **skips** ${at} (${what}): request ${op.requestId} of ${clerk} is too old, because request ${overtakenBy} has already run.`
      : write`${{ node }} **skips** ${at} (${what}): request ${op.requestId} of ${clerk} has already run.`;
    return decisionSentence(text, 'applyOnce', RULE_REASONS.applyOnce);
  }
  if (isDropped) return factSentence(paragraph(write`${{ node }} applies ${at}: **${what}**.`, droppedText(op)));
  if (isShardOp(op)) return shardOpSentence(node, index, op, result?.ok === true);
  if (op.type === 'noop') return factSentence(write`${{ node }} applies ${at}: a **no-op**, which changes nothing.`);
  const applies = write`${{ node }} applies ${at}: **${what}**.`;
  if (changesMembers) return factSentence(paragraph(applies, t`It uses these members from now on.`));
  if (op.type === 'config')
    return factSentence(paragraph(applies, t`This took effect when the entry was added to the log.`));
  if (op.type === 'value' || !result) return factSentence(applies);
  if (op.type === 'join' || op.type === 'leave' || op.type === 'move')
    return factSentence(
      paragraph(applies, result.ok ? t`This creates a new configuration.` : t`This changes nothing.`),
    );
  if (op.type === 'vput' && result.ok) return factSentence(paragraph(applies, configWriteText(op)));
  if (op.type === 'get' || op.type === 'query' || !result.ok || result.wasMissing)
    return factSentence(write`${{ node }} applies ${at}: **${what}** ${opOutcomeText(op, result)}.`);
  return factSentence(applies);
}

/** Explains a client's write of a shard configuration to `NEXT_CONFIG_KEY` or `CONFIG_KEY`. Returns '' for other writes. */
function configWriteText({ key, value }: KvOp): string {
  const config = parseShardConfig(value);
  if (config === null) return '';
  if (key === NEXT_CONFIG_KEY) return t`This announces configuration ${shardConfigText(config)}.`;
  return key === CONFIG_KEY ? t`This activates configuration ${shardConfigText(config)}.` : '';
}
