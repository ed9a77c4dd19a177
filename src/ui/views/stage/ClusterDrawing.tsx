// Draws the servers, clerks and messages at the time shown, and handles the gestures on them.

import { type FocusEvent, type KeyboardEvent, memo, useMemo, useState } from 'react';
import type { GroupId, NodeId } from '../../../model/base/ids.ts';
import { messageId } from '../../../model/network/message.ts';
import { leadersOf, shownMembers } from '../../../model/raft/group.ts';
import { currentPuzzle } from '../../../model/scenario/director.ts';
import { groupIds, idsOfKind, memberIds } from '../../../model/scenario/processes.ts';
import { MAIN_GROUP } from '../../../model/scenario/setup.ts';
import type { HiddenFeature } from '../../../model/scenario/shownPart.ts';
import { clerksOf, hasActiveWorkload, isCut, nodeOf, serversOf, type World, workersOf } from '../../../model/world.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { type Box, cubicPath } from '../../figures/geometry.ts';
import { areVerdictsHidden, isHiddenByTest, markedViolations } from '../../figures/hiddenVerdicts.ts';
import { messageAppearance } from '../../figures/messageAppearance.ts';
import { possibleKeysInStop, selectedKeys, shownKey } from '../../figures/shownKey.ts';
import { isStaleRead } from '../../figures/staleRead.ts';
import { TailGradients } from '../../figures/TailGradients.tsx';
import { lazyView } from '../../lazy/lazyView.ts';
import { arrowSteps } from '../../lessons/sideArrows.ts';
import { selectCheckedKey } from '../../store/checkedKey.ts';
import { selectIsWorkloadPlaying } from '../../store/freePlay.ts';
import { selectProblemNodes } from '../../store/problem.ts';
import {
  selectIsLesson,
  selectIsStepMarked,
  selectLessonFocus,
  selectMissingData,
  selectSelection,
} from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { groupBorderColor } from '../../theme/groupColor.ts';
import { ARROW_KEY_GROUP } from './arrowKeyGroup.ts';
import { ClerkCard, lastOperations, shardNeedOf } from './clients/ClerkCard.tsx';
import { looksLikeAnswer } from './clients/earlierRead.ts';
import { EventEffects } from './effects/Effects.tsx';
import { GestureLines, PartitionQuestion } from './gestures/Gestures.tsx';
import { selectionFromElement, useGestures } from './gestures/useGestures.ts';
import type { JobCards } from './job/JobCards.tsx';
import type { jobLinkShapes } from './job/jobCurves.ts';
import type { layoutJob } from './job/layoutJob.ts';
import { cardPlace, layoutStage, serverPlace } from './layout/layoutStage.ts';
import type { PartitionSide, StageLayout } from './layout/layoutTypes.ts';
import { routesOf } from './layout/routes.ts';
import { useLayoutTransition } from './layout/useLayoutTransition.ts';
import { clerksInLesson, highlightedLinks, highlightedProcesses, type StageFocus } from './lessonFocus.ts';
import { MessageCanvas } from './messages/MessageCanvas.tsx';
import { MessagesInFlight } from './messages/Messages.tsx';
import { jointLabels } from './network/jointLabels.ts';
import { Partition } from './network/Partition.tsx';
import { isMostOfShardedStore, networkPartitionOf } from './network/sides.ts';
import { LinkLines, RequestLine, SideArea, SideLabel } from './network/Wires.tsx';
import { KeyNote, layoutKeyNote } from './servers/KeyNote.tsx';
import { ProcessHighlights } from './servers/ProcessHighlights.tsx';
import { RingOutlines } from './servers/RingOutlines.tsx';
import { ServerMark } from './servers/ServerMark.tsx';
import { ServerNames } from './servers/ServerNames.tsx';
import { needsKeyNote, showsAppend } from './servers/serverData.ts';
import { membershipByServer, oldLeaders, termBadgeText } from './servers/serverTexts.ts';
import { MIN_RADIUS_FOR_NAME } from './shards/layoutGroups.ts';
import { StepBand } from './step/StepBand.tsx';
import { findStepMarks } from './step/stepMarks.ts';
import { useStable } from './useStable.ts';
import './stage.css';

// Loaded later, because the first picture needs no verdict.
const Verdicts = lazyView(() => import('./verdicts/Verdicts.tsx'));
const Handle = lazyView(() => import('./gestures/Handle.tsx'));
const GroupPanels = lazyView(() => import('./shards/GroupPanels.tsx'));
const DraggedShard = lazyView(() => import('./shards/DraggedShard.tsx'));

/** The extra parts that draw a MapReduce job. They are loaded lazily with JobStage.tsx. */
export interface JobDrawingParts {
  readonly layout: typeof layoutJob;
  readonly wires: typeof jobLinkShapes;
  readonly Marks: typeof JobCards;
}

/** `width` and `height` are in CSS px. `unit` is CSS px per stage unit. */
export interface ClusterDrawingProps {
  readonly world: World;
  readonly width: number;
  readonly height: number;
  readonly unit: number;
  /** The drawing has the whole stage, and isn't a cell of Play's grid. */
  readonly isAlone: boolean;
  /** `lesson` marks what the lesson's stop is about. */
  readonly mode: 'play' | 'lesson';
  /** What a lesson hasn't introduced yet. */
  readonly hides: readonly HiddenFeature[];
}

/** `job` is null if the run has no MapReduce job. */
export function ClusterDrawing({
  world,
  width,
  height,
  unit,
  mode,
  hides,
  isAlone,
  job,
}: ClusterDrawingProps & { readonly job: JobDrawingParts | null }) {
  const { setup, processes, link, links, unplugged, bus } = world;
  const selection = usePage(selectSelection);
  const checkedKey = usePage(selectCheckedKey);
  const problemNodes = usePage(selectProblemNodes);
  const isLesson = usePage(selectIsLesson);
  const [linkOfHandle, setLinkOfHandle] = useState('');
  const hasHandle = usePage(({ screen }) => mode === 'play' && screen.kind === 'play');
  const about = usePage((state) => (mode === 'lesson' ? selectLessonFocus(state) : null));
  const stepEvents = usePage((state) => (mode === 'play' && selectIsStepMarked(state) ? state.events : null));
  const marks = stepEvents && findStepMarks(stepEvents, world);
  const isBusy = usePage(selectIsWorkloadPlaying);
  const missing = usePage(selectMissingData);
  const { clerks: someClerks, groups: someGroups, withoutRaft } = world.ghost.services ?? {};
  const ids = useMemo(() => idsOf(processes, someGroups, someClerks), [processes, someGroups, someClerks]);
  const wiring = useMemo(() => ({ setup, link, links, unplugged }), [setup, link, links, unplugged]);
  const clerks = useStable(hides.includes('clients') ? [] : isAlone && isLesson ? clerksInLesson(world) : ids.clerks);
  const split = useStable(useMemo(() => networkPartitionOf(wiring, ids.servers, ids.clerks), [wiring, ids]));
  const sides = split?.sides ?? NO_SIDES;
  const layout = useLayoutTransition(
    useMemo(() => {
      const size = { width: width / unit, height: height / unit, isAlone };
      return job ? job.layout({ ...ids, clerks }, size) : layoutStage(ids.groups, clerks, size, split);
    }, [ids, clerks, split, width, height, unit, job, isAlone]),
  );
  const { gesture, handlers, confirm, cancel } = useGestures(layout, wiring, unit);
  const [focus, setFocus] = useState<{ readonly node: NodeId | null; readonly message: string | null }>({
    node: null,
    message: null,
  });
  const [verdictBoxes, setVerdictBoxes] = useState<readonly Box[]>([]);
  const lastOperationOf = useMemo(() => lastOperations(world.operations, ids.clerks), [world.operations, ids]);

  const named = [
    ...selectedKeys(world, selection),
    ...(checkedKey === null ? [] : [checkedKey]),
    ...possibleKeysInStop(isLesson ? world.director.stop : null),
  ];
  const keys = new Map(
    ids.groups.map(({ group }) => [group, ids.groups.length > 1 ? null : shownKey(world, group, named)]),
  );
  // A lesson's servers have room for the key. A ring of many servers names it in its middle.
  const mainKey =
    mode === 'play' && !layout.dense && !missing.includes('applied') ? (keys.get(MAIN_GROUP) ?? null) : null;
  const notedKey =
    mainKey !== null && needsKeyNote(serversOf(world), mainKey, layout.servers[0]?.radius ?? 0) ? mainKey : null;
  const keyNote = useMemo(() => (notedKey === null ? null : layoutKeyNote(layout, notedKey)), [layout, notedKey]);
  const areas = areasOf(world, layout, sides, about);
  const noteBoxes = keyNote ? [keyNote.box] : [];
  const labels = areas.length > 0 ? jointLabels(layout, shownMembers(world, MAIN_GROUP), areas, noteBoxes) : [];
  const notes = useStable([...noteBoxes, ...labels.map(({ box }) => box)]);
  const leaders = leadersOf(world);
  const servers = serversOf(world);
  const parts = membershipByServer(world, servers);
  const hidesOld = usePage(({ events }) => isLesson && isHiddenByTest('old leader', world, events));
  const isAsking = usePage(({ events }) => isLesson && areVerdictsHidden(world, events));
  const stale = hidesOld ? new Set<NodeId>() : oldLeaders(world);
  const isAtStop = mode === 'lesson' && world.director.stop?.step === world.step;
  const timerAt = isAtStop && !hides.includes('timers') ? world.now : null;
  const violations = usePage(({ events }) => markedViolations(world, events));
  const alarmed = new Set(problemNodes ?? violations.flatMap((violation) => violation.nodes));
  const picked = selection?.kind === 'node' ? selection.id : null;
  const marked = markedBy(gesture);
  const texts = notes.length > 0 ? [...verdictBoxes, ...notes] : verdictBoxes;
  const focused = focus.node ?? ids.coordinator ?? ids.servers[0];
  const onFocus = (event: FocusEvent) => {
    const target = selectionFromElement(event.target);
    if (target?.kind === 'node') setFocus({ node: target.id, message: focus.message });
    if (target?.kind === 'message') setFocus({ node: focus.node, message: target.id });
  };

  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a picture with parts to act upon, not a field set */}
      <svg
        className={`ring${layout.dense ? ' dense' : ''}${layout.narrow ? ' narrow' : ''}${gesture.kind === 'none' ? '' : ' busy'}`}
        width={width}
        height={height}
        viewBox={`0 0 ${layout.size.width} ${layout.size.height}`}
        role="group"
        aria-label={job ? t`Processes and messages of the job` : t`Servers, clients and messages`}
        {...handlers}
        onFocus={onFocus}
        onKeyDown={(event) => {
          moveFocus(event);
          if (!event.isPropagationStopped()) handlers.onKeyDown(event);
        }}
      >
        <TailGradients />
        {layout.rings.length > 1 && <GroupPanels layer="ground" layout={layout} world={world} />}
        {layout.columns.length > 0 && <Partition layout={layout} world={world} />}
        <g className="sides">
          {areas.map(({ side, look }) => (
            <SideArea key={`${look} ${side.join()}`} layout={layout} side={side} look={look} />
          ))}
        </g>
        {layout.dense && layout.rings.length === 1 && <RingOutlines layout={layout} keys={keys} />}
        {keyNote && <KeyNote {...keyNote} />}
        <ProcessHighlights layout={layout} pointed={marks?.actor ?? highlightedProcesses(about, world).join(' ')} />
        {marks?.paths.map((path) => (
          <StepBand key={`${path.from}>${path.to}`} layout={layout} path={path} />
        ))}
        <LinkLines
          wiring={wiring}
          layout={layout}
          sides={sides}
          wires={job?.wires}
          selected={linkOfHandle || (selection?.kind === 'link' ? `${selection.from}>${selection.to}` : '')}
          pointed={highlightedLinks(about)}
        />
        {labels.map((label) => (
          <SideLabel key={`${label.box.x} ${label.box.y}`} {...label} />
        ))}
        <EventEffects layout={layout} />
        {openRequests(world).map(({ from, to }) => (
          <RequestLine key={from} layout={layout} clerk={from} server={to} cut={isCut(wiring, from, to)} />
        ))}
        {layout.rings.length > 1 && <GroupPanels layer="content" layout={layout} world={world} />}
        <g
          {...ARROW_KEY_GROUP}
          aria-label={job ? t`Coordinator, workers and store` : t`Servers and clients`}
          aria-description={t`The up and down arrow keys move among them. Enter acts on one.`}
        >
          {job && (
            <job.Marks
              world={world}
              layout={layout}
              alarmed={alarmed}
              picked={picked}
              marked={marked}
              focused={focused}
            />
          )}
          {servers.map((server) => {
            const place = serverPlace(layout, server.id);
            return (
              place && (
                <ServerMark
                  key={server.id}
                  server={server}
                  place={place}
                  setup={world.setup}
                  dataKey={keys.get(server.group) ?? null}
                  isAppended={showsAppend(world, server, keys.get(server.group) ?? null)}
                  namesKey={keyNote === null}
                  hasNameInside={layout.rings.length > 1 && place.radius >= MIN_RADIUS_FOR_NAME}
                  badge={termBadgeText(server, place, leaders)}
                  stale={stale.has(server.id)}
                  missing={withoutRaft?.includes(server.group) ? NO_STATE : missing}
                  alarmed={alarmed.has(server.id)}
                  selected={picked === server.id}
                  marked={marked.includes(server.id)}
                  namesIndexes={mode === 'play' && !isBusy}
                  namesData={!isBusy}
                  hasTerm={!hides.includes('terms')}
                  timerAt={timerAt}
                  showsVote={currentPuzzle(world.director) !== null}
                  part={parts.get(server.id) ?? 'voter'}
                  tabIndex={focused === server.id ? 0 : -1}
                />
              )
            );
          })}
          {clerksOf(world).map((clerk) => {
            const place = cardPlace(layout, clerk.id);
            return (
              place && (
                <ClerkCard
                  key={clerk.id}
                  place={place}
                  clerk={clerk}
                  isBusy={isBusy && hasActiveWorkload(clerk, world.now)}
                  {...shardNeedOf(world, clerk, isAsking)}
                  last={looksLikeAnswer(lastOperationOf[clerk.id], world) ? undefined : lastOperationOf[clerk.id]}
                  isStale={isStaleRead(lastOperationOf[clerk.id], violations)}
                  selected={picked === clerk.id}
                  marked={marked.includes(clerk.id)}
                  tabIndex={focused === clerk.id ? 0 : -1}
                />
              )
            );
          })}
        </g>
        {layout.rings.length > 1 && <ShardRoutes bus={bus} layout={layout} />}
        {!job && !layout.dense && layout.rings.length === 1 && (
          <Verdicts
            keepsWords={mode === 'lesson'}
            world={world}
            layout={layout}
            hasTerms={!hides.includes('terms')}
            notes={notes}
            onPlaced={setVerdictBoxes}
          />
        )}
        {hasHandle && <Handle world={world} layout={layout} unit={unit} texts={texts} onLink={setLinkOfHandle} />}
        <MessagesInFlight
          about={about}
          bus={bus}
          wiring={wiring}
          layout={layout}
          focused={focus.message}
          taken={texts}
          markedStep={marks?.step ?? null}
        />
        <GestureLines gesture={gesture} layout={layout} wiring={wiring} />
      </svg>
      <MessageCanvas layout={layout} width={width} height={height} unit={unit} />
      <ServerNames parts={parts} servers={servers} stale={stale} layout={layout} width={width} height={height} />
      {gesture.kind === 'shard' && <DraggedShard gesture={gesture} world={world} unit={unit} width={width} />}
      <PartitionQuestion gesture={gesture} layout={layout} unit={unit} onConfirm={confirm} onCancel={cancel} />
    </>
  );
}

const NO_SIDES: readonly PartitionSide[] = [];
const NO_STATE = ['state'] as const;

/** Returns the server sets to outline: partition sides without columns, a lesson's sets, or the old and new voters. */
function areasOf(world: World, layout: StageLayout, sides: readonly PartitionSide[], about: StageFocus | null) {
  if (layout.columns.length > 0) return [];
  if (sides.length > 1)
    return sides.flatMap((side) => (isMostOfShardedStore(layout, side) ? [] : [{ side, look: 'apart' as const }]));
  if (layout.rings.length > 1) return [];
  const { voters, outgoing } = shownMembers(world, MAIN_GROUP);
  const own = about?.kind === 'nodes' && (about.sets.length > 1 || about.labels) ? about : null;
  const sets = own?.sets ?? (outgoing ? [outgoing, voters] : []);
  return sets.map((side, i) => ({
    side,
    look: i % 2 === 0 ? ('first' as const) : ('second' as const),
    label: own?.labels?.[i] && scenarioText(own.labels[i]),
  }));
}

/** Returns the process ids by kind and group. A recording with too many processes passes the groups and clerks to show. */
function idsOf(
  processes: World['processes'],
  gids: readonly GroupId[] = groupIds(processes),
  clerks: readonly NodeId[] = idsOfKind(processes, 'clerk'),
) {
  const groups = gids.map((group) => ({ group, ids: memberIds(processes, group) }));
  const [coordinator = null] = idsOfKind(processes, 'coordinator');
  const [store = null] = idsOfKind(processes, 'store');
  const servers = groups.flatMap(({ ids }) => ids);
  return {
    servers,
    groups,
    clerks,
    coordinator,
    workers: idsOfKind(processes, 'worker'),
    store,
  };
}

/** Returns the requests that wait for a server's answer, from clerks and from workers of a replicated coordinator. */
function openRequests(world: World): { readonly from: NodeId; readonly to: NodeId }[] {
  const ofClerks = clerksOf(world).flatMap(({ id, pending }) =>
    pending && !pending.backingOff ? [{ from: id, to: pending.server }] : [],
  );
  const ofWorkers = workersOf(world).flatMap(({ id, request }) =>
    request && nodeOf(world, request.to)?.kind === 'server' ? [{ from: id, to: request.to }] : [],
  );
  return [...ofClerks, ...ofWorkers];
}

function markedBy(gesture: ReturnType<typeof useGestures>['gesture']): readonly NodeId[] {
  if (gesture.kind === 'link') return gesture.to ? [gesture.from, gesture.to] : [gesture.from];
  return gesture.kind === 'lasso' ? gesture.inside : gesture.kind === 'ask' ? gesture.side : [];
}

/** The arrow keys move the focus through the processes, messages or shards, and Home and End go to the first and last. */
function moveFocus(event: KeyboardEvent<SVGSVGElement>): void {
  const from = event.target instanceof SVGElement ? event.target : null;
  const kind = ['[data-node]', '[data-message]', '[data-shard]'].find((selector) => from?.matches(selector));
  if (!from || !kind || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const all = [...event.currentTarget.querySelectorAll<SVGElement>(kind)];
  const by = arrowSteps(event)[event.key];
  const end = event.key === 'Home' ? 0 : event.key === 'End' ? all.length - 1 : null;
  if (by === undefined && end === null) return;
  const next = all[end ?? (all.indexOf(from) + (by ?? 0) + all.length) % all.length];
  next?.focus();
  event.preventDefault();
  event.stopPropagation();
}

/** Draws a dotted route for each shard in flight, in the target group's colour, or grey if a clerk moves the shard. */
const ShardRoutes = memo(function ShardRoutes({ bus, layout }: Pick<World, 'bus'> & { layout: StageLayout }) {
  const routeOf = routesOf(layout);
  return (
    <g className="flight-ways">
      {bus.map((envelope) => {
        const { family, gid } = messageAppearance(envelope.message);
        const route = family === 'shard' && envelope.message.type !== 'InstallShardReply' ? routeOf(envelope) : null;
        if (!route) return null;
        return (
          <path
            key={messageId(envelope)}
            className="flight-way"
            d={cubicPath(route.curve)}
            style={{ stroke: gid === null ? 'var(--text-muted)' : groupBorderColor(gid) }}
          />
        );
      })}
    </g>
  );
});
