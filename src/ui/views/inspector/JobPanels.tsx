// The inspector panel for a MapReduce coordinator, worker or file store.
import type { JobNode } from '../../../model/jobs/jobNodes.ts';
import { nodeOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { workerCardData as cardOf, coordinatorStatusText, storeStatusText } from '../../../wording/jobs/jobCards.ts';
import { joinWithCommas } from '../../../wording/text/richText.ts';
import { ActionRow } from './ActionRow.tsx';
import { BugList } from './BugList.tsx';
import { Countdowns } from './Countdowns.tsx';
import { type Fact, FactList, PanelHeader } from './Facts.tsx';
import { coordinatorFacts, fileStoreFacts, workerPanelFacts } from './jobFacts.ts';

interface Props {
  readonly node: JobNode;
  readonly world: World;
  readonly before: World | null;
}

export function JobPanel({ node, world, before }: Props) {
  const { id, health } = node;
  const old = before && before !== world ? nodeOf(before, id) : undefined;
  const previousFacts =
    before && old && old !== node && old.kind === node.kind ? jobNodeFacts(old as JobNode, before) : null;
  const bugs = node.kind === 'store' ? [] : node.bugs;
  return (
    <>
      <PanelHeader name={id} phrase={phraseOf(node, world)} />
      <ActionRow
        target={{ kind: 'node', id }}
        ids={[
          health === 'down' ? 'restart' : 'crash',
          health === 'paused' ? 'resume' : 'pause',
          'clock-slow',
          'isolate',
        ]}
      />
      <FactList facts={jobNodeFacts(node, world)} before={previousFacts} />
      <Countdowns node={node} />
      <BugList bugs={bugs} />
    </>
  );
}

export function jobNodeFacts(node: JobNode, world: World): Fact[] {
  switch (node.kind) {
    case 'coordinator':
      return node.health === 'down' && !node.ended ? [] : coordinatorFacts(node, world);
    case 'worker':
      return node.health === 'down' ? [] : workerPanelFacts(node);
    case 'store':
      return fileStoreFacts(node, world);
  }
}

function phraseOf(node: JobNode, world: World): string {
  switch (node.kind) {
    case 'coordinator':
      return coordinatorStatusText(node, world.tally);
    case 'worker': {
      const { word, remark } = cardOf(node);
      return joinWithCommas(t`worker`, word, remark);
    }
    case 'store':
      return node.health === 'up' && node.work.length === 0 ? t`file store` : storeStatusText(node);
  }
}
