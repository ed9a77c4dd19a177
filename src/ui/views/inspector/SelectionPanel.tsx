// Shows the details of the selected object, and offers to explain its state.
import { nodeOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectIsRecording, selectLacksServerState } from '../../store/selectors.ts';
import type { Selection } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { EntryPanel } from './EntryPanel.tsx';
import { PanelHeader } from './Facts.tsx';
import { ClerkPanel, OperationPanel } from './OperationPanel.tsx';
import { ServerPanel, StateMachineSection } from './ServerPanel.tsx';
import { SnapshotPanel } from './SnapshotPanel.tsx';
import { StorePanel } from './StorePanel.tsx';
import { WhyCards } from './WhyCards.tsx';

// A plain cluster needs none of these.
const JobPanel = lazyView(async () => ({ default: (await import('./JobPanels.tsx')).JobPanel }));
const ServiceSection = lazyView(async () => ({ default: (await import('./ServiceSection.tsx')).ServiceSection }));
const ShardDetails = lazyView(() => import('./shards/ShardDetails.tsx'));
const GroupDetails = lazyView(() => import('./shards/GroupDetails.tsx'));
// A shared moment rarely opens with one of these.
const LinkPanel = lazyView(async () => ({ default: (await import('./LinkPanel.tsx')).LinkPanel }));
const FoldPanel = lazyView(() => import('./fold/FoldPanel.tsx'));
const MessagePanel = lazyView(async () => ({ default: (await import('./MessagePanel.tsx')).MessagePanel }));

interface Props {
  readonly selection: Selection;
  readonly world: World;
  readonly before: World | null;
}

export function SelectionPanel({ selection, world, before }: Props) {
  // A recorded service has its own state type, so the simulated state machine isn't shown.
  const hasMachine = !useThrottled('inspector', selectIsRecording);
  const node = selection.kind === 'node' ? nodeOf(world, selection.id) : undefined;
  const isStateless = useThrottled('inspector', selectLacksServerState);
  if (isStateless && selection.kind === 'node' && !world.ghost.services)
    return <PanelHeader name={selection.id} phrase={t`Its state isn’t in this file.`} />;
  const details = (
    <>
      <SelectedHead selection={selection} world={world} before={before} />
      <WhyCards selection={selection} world={world} />
      {node?.kind === 'server' && world.ghost.services ? (
        <ServiceSection id={node.id} world={world} before={before} />
      ) : null}
      {node?.kind === 'server' && hasMachine ? (
        <StateMachineSection server={node} world={world} before={before} />
      ) : null}
    </>
  );
  const fold = selection.kind === 'fold' ? selection : selection.kind === 'entry' && selection.fold;
  if (!fold) return details;
  return (
    <FoldPanel
      key={`${fold.node} ${fold.first} ${fold.last}`}
      fold={fold}
      world={world}
      picked={selection.kind === 'entry' ? selection.index : null}
    >
      {details}
    </FoldPanel>
  );
}

function SelectedHead({ selection, world, before }: Props) {
  switch (selection.kind) {
    case 'node': {
      const node = nodeOf(world, selection.id);
      if (!node) return <p className="secondary">{t`There’s no ${selection.id} in this run.`}</p>;
      if (node.kind === 'server' && world.ghost.services?.withoutRaft.includes(node.group))
        return <PanelHeader name={node.id} phrase={node.health === 'down' ? t`crashed` : t`a server without Raft`} />;
      if (node.kind === 'server') return <ServerPanel server={node} world={world} before={before} />;
      if (node.kind === 'clerk') return <ClerkPanel clerk={node} world={world} before={before} />;
      return <JobPanel node={node} world={world} before={before} />;
    }
    case 'message':
      return <MessagePanel id={selection.id} world={world} />;
    case 'entry':
      return <EntryPanel node={selection.node} index={selection.index} world={world} />;
    case 'snapshot':
    case 'store': {
      const id = selection.node;
      const server = nodeOf(world, id);
      if (server?.kind !== 'server') return <p className="secondary">{t`There’s no ${id} in this run.`}</p>;
      if (selection.kind === 'snapshot') return <SnapshotPanel server={server} world={world} />;
      return <StorePanel server={server} world={world} picked={selection.key} />;
    }
    case 'shard':
      return <ShardDetails shard={selection.shard} world={world} />;
    case 'group':
      return <GroupDetails group={selection.group} world={world} />;
    case 'operation':
      return <OperationPanel offset={selection.offset} world={world} />;
    case 'link':
      return <LinkPanel from={selection.from} to={selection.to} world={world} before={before} />;
    case 'fold':
    case 'event':
      return null;
  }
}
