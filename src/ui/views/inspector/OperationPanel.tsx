// The inspector panels for a client and for a client request.

import type { ReactNode } from 'react';
import { at } from '../../../model/base/list.ts';
import { isKvOp } from '../../../model/kv/kv.ts';
import type { Operation } from '../../../model/kv/operation.ts';
import { findOperation } from '../../../model/kv/requestTrail.ts';
import { requestSendCount } from '../../../model/kv/sendCount.ts';
import { CONTROLLER_GROUP, NO_OWNER, shardOf } from '../../../model/kv/shard.ts';
import type { ShardConfig } from '../../../model/kv/shardConfig.ts';
import { MAIN_GROUP } from '../../../model/scenario/setup.ts';
import { type ClerkNode, clerksOf, nodeOf, type PendingOp, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { requestWaitText } from '../../../wording/captions/waiting.ts';
import { workloadText } from '../../../wording/scenario/commandText.ts';
import { groupName } from '../../../wording/shards/groupNames.ts';
import { durationText } from '../../../wording/text/amounts.ts';
import { opText, shardConfigText } from '../../../wording/text/op.ts';
import { fullResultText } from '../../../wording/text/opResult.ts';
import { joinWithCommas, secondsText } from '../../../wording/text/richText.ts';
import { inspectSelection } from '../../actions/inspect.ts';
import { session } from '../../app/pageSession.ts';
import { selectShownTick } from '../../store/selectors.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button, TextButton } from '../../widgets/Button.tsx';
import { ActionRow } from './ActionRow.tsx';
import { Countdowns } from './Countdowns.tsx';
import { type Fact, FactList, fact, multiValueFact, PanelHeader } from './Facts.tsx';
import { SkipNote } from './SkipNote.tsx';
import { clerkStatusText } from './statusText.ts';

/** `offset` is the request's index in world.operations. */
export function OperationPanel({ offset, world }: { readonly offset: number; readonly world: World }) {
  const operation = at(world.operations, offset);
  if (!operation) {
    return (
      <>
        <PanelHeader name={t`Call`} phrase="" />
        <p className="secondary">{t`This request hasn’t been sent yet at this moment.`}</p>
      </>
    );
  }
  const { clerk, op, calledStep, returnedStep } = operation;
  const waiting = waitingClerk(world, offset);
  return (
    <>
      <PanelHeader name={opText(op)} phrase={t`sent by ${clerk}`} />
      <SkipNote world={world} offset={offset} />
      {operation.givenUpAt !== undefined && (
        <p className="secondary request-note">{t`${clerk} has given up, and will never know the outcome. The linearizability check allows that it ran, and that it didn’t.`}</p>
      )}
      <FactList facts={operationFacts(world, operation, offset)} />
      {waiting && <WaitsFor clerk={waiting} world={world} />}
      <div className="action-row">
        <Button
          className="small"
          onClick={() => void session.seek({ step: calledStep })}
        >{t`Go to the request`}</Button>
        {returnedStep === null ? (
          waiting &&
          !world.ghost.services && (
            <Button
              className="small"
              onClick={() => void session.perform({ type: 'give-up', nodes: [{ kind: 'id', id: clerk }] })}
            >{t`Give up`}</Button>
          )
        ) : (
          <Button
            className="small"
            onClick={() => void session.seek({ step: returnedStep })}
          >{t`Go to the answer`}</Button>
        )}
      </div>
    </>
  );
}

/** Picks a request, which marks its messages, its entries and its key. */
export function RequestLink({ offset, label }: { readonly offset: number; readonly label: string }): ReactNode {
  return (
    <p className="secondary">
      <TextButton onClick={() => inspectSelection({ kind: 'operation', offset })}>{label}</TextButton>
    </p>
  );
}

function WaitsFor({ clerk, world }: { readonly clerk: ClerkNode; readonly world: World }) {
  const now = useThrottled('inspector', selectShownTick);
  const text = requestWaitText(world, clerk, now);
  return text && <p className="secondary">{text}</p>;
}

export function ClerkPanel(props: { readonly clerk: ClerkNode; readonly world: World; readonly before: World | null }) {
  const { clerk, world, before } = props;
  const old = before ? nodeOf(before, clerk.id) : undefined;
  const down = clerk.health === 'down';
  const last = findOperation(world, (operation) => operation.clerk === clerk.id);
  const factsOf = world.ghost.services ? recordedClerkFacts : clerkPanelFacts;
  return (
    <>
      <PanelHeader name={clerk.id} phrase={joinWithCommas(t`client`, clerkStatusText(clerk))} />
      <ActionRow
        target={{ kind: 'node', id: clerk.id }}
        ids={[clerk.load ? 'load-stop' : 'put', 'give-up', down ? 'restart' : 'crash']}
      />
      {last !== null && !clerk.load && <SkipNote world={world} offset={last} />}
      {last !== null && <RequestLink offset={last} label={t`Show its last request`} />}
      <FactList facts={factsOf(clerk)} before={old?.kind === 'clerk' && old !== clerk ? factsOf(old) : null} />
      <WaitsFor clerk={clerk} world={world} />
      <Countdowns node={clerk} />
    </>
  );
}

/** Returns the client that still waits for the reply to this operation. */
function waitingClerk(world: Pick<World, 'nodes'>, offset: number): ClerkNode | undefined {
  return clerksOf(world).find(({ pending }) => pending?.operation === offset);
}

/** `offset` is the request's index in world.operations. */
function operationFacts(world: World, operation: Operation, offset: number): Fact[] {
  const { op, calledAt, returnedAt, result, server } = operation;
  const tries = requestSendCount(world, offset);
  return [
    ...(world.ghost.services
      ? []
      : [
          fact(
            'requestId',
            op.requestId,
            t`If the client repeats the request, the id stays the same and it runs only once`,
          ),
        ]),
    fact(t`sent [as label]`, `${secondsText(calledAt)} s`),
    fact(
      t`answered [as label]`,
      returnedAt === null
        ? unansweredText(world, operation, offset)
        : t`${secondsText(returnedAt)} s, after ${durationText(returnedAt - calledAt)}`,
    ),
    ...(result ? [fact(t`answer [as to a client]`, fullResultText(op, result))] : []),
    ...(server ? [fact(t`by [as server that answered]`, server)] : []),
    ...(tries === null ? [] : [fact(t`tries`, tries)]),
  ];
}

function unansweredText(world: World, { clerk, givenUpAt }: Operation, offset: number): string {
  if (givenUpAt !== undefined) return t`given up`;
  if (waitingClerk(world, offset)) return t`not yet [as answered]`;
  // A recording doesn't say why a client has stopped waiting.
  return world.ghost.services ? t`no answer` : t`never: ${clerk} crashed`;
}

/** Shows which server the client asked last or will ask next. */
function askedFact({ server, group, backingOff }: PendingOp): Fact {
  const asked = group === MAIN_GROUP ? server : t`${server} of ${groupName(group)} [as server of a group]`;
  if (backingOff === 'not-leader') return fact(t`asks next`, asked, t`The last server refused`);
  return fact(t`asked last`, backingOff === 'wrong-group' ? t`${asked}, which refused` : asked);
}

/** Shows the key's shard and its owner, according to the client's configuration. */
function keyFacts({ op }: PendingOp, config: ShardConfig | null): Fact[] {
  if (config === null || !isKvOp(op)) return [];
  const shard = shardOf(op.key, config.shards.length);
  const owner = config.shards[shard] ?? NO_OWNER;
  return [
    fact(
      t`shard`,
      owner === NO_OWNER
        ? t`${shard}, owned by nobody in configuration ${config.num}`
        : t`${shard}, owned by ${groupName(owner)} in configuration ${config.num}`,
      t`The latest configuration that the client knows`,
    ),
  ];
}

function leadersFact(leaders: ClerkNode['leaders']): Fact {
  const about = t`The server that answered last`;
  const known = Object.entries(leaders);
  if (known.length === 0) return fact(t`asks first [as client]`, t`any server`, about);
  if (known.every(([gid]) => Number(gid) === MAIN_GROUP))
    return fact(t`asks first [as client]`, known[0]?.[1] ?? '', about);
  const parts = known.map(([gid, server]): [string, string] => [
    Number(gid) === CONTROLLER_GROUP ? t`controller` : gid,
    server,
  ]);
  return multiValueFact(t`asks first [as client]`, parts, t`The server that answered last, of each group`);
}

function recordedClerkFacts({ pending }: ClerkNode): Fact[] {
  const asked =
    pending && pending.attempts > 0 ? [fact(t`asked last`, pending.server), fact(t`tries`, pending.attempts)] : [];
  return [fact(t`busy with`, pending ? opText(pending.op) : t`nothing [as value]`), ...asked];
}

export function clerkPanelFacts(clerk: ClerkNode): Fact[] {
  const { pending, queue, leaders, config, nextRequestId, load, rate, inbox } = clerk;
  return [
    fact(t`busy with`, pending ? opText(pending.op) : t`nothing [as value]`),
    ...(pending
      ? [
          askedFact(pending),
          ...keyFacts(pending, config),
          fact(t`tries`, pending.attempts),
          ...(pending.via ? [fact(t`asks only`, pending.via, t`This request is only for this server`)] : []),
        ]
      : []),
    ...(queue.length > 0
      ? [fact(t`queue`, queue.map(({ op }) => opText(op)).join(', '), t`Requests waiting for this one`)]
      : []),
    leadersFact(leaders),
    ...(config ? [fact(t`config`, shardConfigText(config), t`The latest configuration it knows`)] : []),
    fact(t`next number`, nextRequestId, t`The number of its next request. It’s never used twice, even after a crash`),
    ...(load ? [fact(t`load [as requests]`, workloadText(load))] : []),
    ...(rate !== 1000 ? [fact(t`clock`, t`${rate / 1000}× speed`)] : []),
    ...(inbox.length > 0 ? [fact(t`inbox`, String(inbox.length), t`Messages that arrived during the pause`)] : []),
  ];
}
