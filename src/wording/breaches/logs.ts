// How rules about logs, disks and what a leader knows of its followers were broken.
import type { LogBreach } from '../../model/breach.ts';
import type { Texts } from '../coded.ts';
import { entryRange, entryText } from './phrases.ts';

export const LOG_BREACHES: Texts<LogBreach> = {
  'leader-changed-log': ({ node, term, from, to }) =>
    `${node} changed ${entryRange(from, to)} of its own log while it was the leader of term ${term}.`,
  'lost-committed': ({ node, from, to }) =>
    from === to
      ? `${node} lost entry ${from} from its log after committing it.`
      : `${node} lost ${entryRange(from, to)} from its log after committing them.`,
  'terms-out-of-order': ({ node, term, index, termBefore }) =>
    `In ${node}’s log, entry ${index} was from term ${term}, but the entry before it was from term ${termBefore}.`,
  'entry-of-later-term': ({ node, term, index, entryTerm }) =>
    `${node} was in term ${term}, but its last entry (${index}) was from term ${entryTerm}.`,
  'logs-differ': ({ node, term, other, index, differs, own, others }) =>
    differs === index
      ? `${node} and ${other} both had an entry ${index} from term ${term}, but it was ${entryText(own)} on ${node} and ${entryText(others)} on ${other}.`
      : `${node} and ${other} both had an entry ${index} from term ${term}, but entry ${differs} was ${entryText(own)} on ${node} and ${entryText(others)} on ${other}.`,

  'confirmed-beyond-disk': ({ node, term, through, end }) =>
    end === 0
      ? `${node} confirmed entries up to ${through} in term ${term}, but its disk still had an empty log.`
      : `${node} confirmed entries up to ${through} in term ${term}, but its disk still had a log up to entry ${end}.`,
  'confirmed-before-term': ({ node, term, through, storedTerm }) =>
    `${node} confirmed entries up to ${through} in term ${term}, but its disk still had term ${storedTerm}.`,
  'confirmed-other-entry': ({ node, term, through, entryTerm }) =>
    `${node} confirmed entries up to ${through} in term ${term}, but its disk still had another entry ${through}, from term ${entryTerm}.`,
  'counted-beyond-disk': ({ node, term, through, end }) =>
    end === 0
      ? `${node}, the leader of term ${term}, counted its own copies up to entry ${through}, but its disk had an empty log.`
      : `${node}, the leader of term ${term}, counted its own copies up to entry ${through}, but its disk only had entries up to ${end}.`,

  'next-out-of-range': ({ node, peer, nextIndex, matchIndex, end }) =>
    `${node} had nextIndex ${nextIndex} for ${peer}, but matchIndex was ${matchIndex} and its own log ended at ${end}.`,
  'match-went-back': ({ node, term, peer, from, to }) =>
    `${node} moved its matchIndex for ${peer} back from ${from} to ${to} during term ${term}.`,
  'match-untrue'({ node, term, peer, matchIndex, end }) {
    if (end === 0)
      return `${node}, the leader of term ${term}, counted on ${peer} having its entries up to ${matchIndex}, but ${peer}’s log was empty.`;
    return end < matchIndex
      ? `${node}, the leader of term ${term}, counted on ${peer} having its entries up to ${matchIndex}, but ${peer}’s log ended at ${end}.`
      : `${node}, the leader of term ${term}, counted on ${peer} having its entries up to ${matchIndex}, but ${peer}’s log was different there.`;
  },
};
