// Sentences for the events of snapshots (§7).

import type { EventOf } from '../../model/event.ts';
import { later, t } from '../../translations/translate.ts';
import { decisionSentence, RULE_REASONS } from '../rules/ruleReasons.ts';
import { type EventSentence, paragraph, plural, type TextSpan, write } from '../text/richText.ts';

export type SnapshotEvent = EventOf<'SnapshotTaken' | 'SnapshotInstalled' | 'SnapshotIgnored'>;

export function snapshotSentence(event: SnapshotEvent): EventSentence {
  const node = { node: event.node };
  switch (event.type) {
    case 'SnapshotTaken': {
      const { before, after, rule } = event;
      const text = paragraph(
        write`${node} takes a snapshot up to ${lastIncluded(event)}.`,
        before !== undefined &&
          after !== undefined &&
          (before === after ? t`Its log stays as it is.` : t`Its log shrinks from ${before} to ${after} bytes.`),
      );
      return decisionSentence(text, rule, RULE_REASONS.takeSnapshot);
    }
    case 'SnapshotInstalled': {
      const { leader, kept, rule } = event;
      const text = paragraph(
        write`${node} installs a snapshot from ${{ node: leader }} up to ${lastIncluded(event)}.`,
        kept === 0
          ? t`It replaces the whole log.`
          : plural(kept, t`The log keeps the entry after that.`, t`The log keeps the ${kept} entries after that.`),
      );
      return decisionSentence(text, rule, RULE_REASONS.installSnapshot);
    }
    case 'SnapshotIgnored': {
      const { leader, lastIncludedIndex, commitIndex, reason, rule } = event;
      if (reason === 'old-term') {
        const text = write`${node} ignores a snapshot from ${{ node: leader }} up to entry ${lastIncludedIndex}: it’s from an earlier term.`;
        return decisionSentence(text, rule, later`A leader that has been replaced must not change logs any more`);
      }
      const text = write`${node} ignores a snapshot from ${{ node: leader }} up to entry ${lastIncludedIndex}: it has already committed up to **entry ${commitIndex}**.`;
      return decisionSentence(text, rule, later`An old snapshot would take the server back to an earlier state`);
    }
  }
}

/** Returns `entry 7 (term 2)`. Term 0 means that a recording lacks the term, so it is left out. */
function lastIncluded(event: EventOf<'SnapshotTaken' | 'SnapshotInstalled'>): readonly TextSpan[] {
  const { lastIncludedIndex: index, lastIncludedTerm: term } = event;
  return term === 0 ? write`**entry ${index}**` : write`**entry ${index}** (term ${term})`;
}
