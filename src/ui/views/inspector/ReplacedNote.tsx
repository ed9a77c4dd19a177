// Says which entry a server had at an index before the present one (§5.3).
import type { ReactNode } from 'react';
import type { NodeId } from '../../../model/base/ids.ts';
import type { Event } from '../../../model/event.ts';
import type { Entry } from '../../../model/raft/raft.ts';
import { sameEntry } from '../../../model/raft/sameEntry.ts';
import { truncatedOpText } from '../../../wording/text/op.ts';
import { selectEvents } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { rich } from '../../widgets/Rich.tsx';

/** Only the events know a deleted entry, so this finds nothing from before the oldest of them. */
function replacedEntry(events: readonly Event[], node: NodeId, entry: Entry): Entry | undefined {
  return events
    .flatMap((event) => (event.type === 'EntriesTruncated' && event.node === node ? (event.deleted ?? []) : []))
    .findLast((old) => old.index === entry.index && !sameEntry(old, entry));
}

export function ReplacedNote({ node, entry }: { readonly node: NodeId; readonly entry: Entry }): ReactNode {
  const old = replacedEntry(useThrottled('inspector', selectEvents), node, entry);
  if (!old) return null;
  const command = <code translate="no">{truncatedOpText(old.op)}</code>;
  return <p className="secondary">{rich`On ${node}, it has replaced ${command} from term ${old.term}.`}</p>;
}
