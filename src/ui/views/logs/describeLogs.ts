// The table of logs in sentences: stores, snapshots, entries, and the decision that is drawn over them.

import type { NodeId } from '../../../model/base/ids.ts';
import { groupStores, hasData, type StoreData, valueOfKey } from '../../../model/kv/stores.ts';
import type { World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { keyOrValueText, opText } from '../../../wording/text/op.ts';
import {
  andList,
  capitalize,
  joinWithCommas,
  joinWithSemicolons,
  sentences,
  withFullStop,
} from '../../../wording/text/richText.ts';
import { decisionLines } from '../../figures/decisionTexts.ts';
import { areVerdictsHidden, isHiddenByTest } from '../../figures/hiddenVerdicts.ts';
import { storeStatusText } from '../../figures/names.ts';
import type { PictureSource } from '../../figures/pictureSource.ts';
import { PAIR_GAP, pairText, shortened } from '../../figures/valueTexts.ts';
import { isPlainPicture } from '../../lessons/plainPicture.ts';
import type { LessonSceneSpec } from '../../lessons/sceneSpec.ts';
import { lastIndexOf } from './axis/columns.ts';
import { logChanges } from './axis/logChanges.ts';
import { roleText } from './board/boardFacts.ts';
import { type BoardRow, boardTable } from './board/boardTable.ts';
import { columnHeading } from './board/variableTexts.ts';
import { cellStateText } from './cells.ts';
import { type LogGroup, logGroups } from './logGroups.ts';
import { serverFaults } from './serverFaults.ts';
import { keysByImportance } from './stores/storeTexts.ts';
import { shownDecision } from './visiblePart.ts';

/** A text needn't fold what a small screen folds. */
const AMPLE_ROOM = { width: 10_000, height: 2000 };
const PLAY_SCENE: LessonSceneSpec = { shown: 'both', hides: [], named: [] };
/** In Play, the grid has the other entries, and a store's details have the other keys. */
const MAX_PLAY_ENTRIES = 5;
const MAX_KEYS = 8;
const MAX_LETTERS = 60;

function shownGroup({ world, group }: PictureSource): LogGroup | undefined {
  const groups = logGroups(world);
  return groups.find((one) => one.group === group) ?? groups[0];
}

/** Without the stage, the head of each row stands for its server. */
export function describeRowHeads(source: PictureSource): readonly string[] {
  const { world, events, scene } = source;
  const servers = shownGroup(source)?.servers ?? [];
  const faults = serverFaults(world, servers, true);
  const hidesOld = isHiddenByTest('old leader', world, events);
  return servers.map((server, row) => {
    const term = !scene?.hides.includes('terms') && t`term ${server.raft.currentTerm}`;
    // The network's description has the cuts, with their directions.
    const marks = (faults[row] ?? []).filter(({ kind }) => kind !== 'cut').map(({ text }) => text);
    return withFullStop(joinWithCommas(server.id, roleText(world, server, servers, hidesOld), term, ...marks));
  });
}

export function describeLogs(source: PictureSource): readonly string[] {
  const { world, events, scene, about, missing, keepsSessions, replaced } = source;
  const shown = shownGroup(source);
  if (!shown || missing.includes('state') || missing.includes('logs')) return [];
  const { rows } = boardTable(
    {
      world,
      scene: scene ?? PLAY_SCENE,
      group: shown.group,
      servers: shown.servers,
      splits: 0,
      pointed: about?.kind === 'entry' ? about.index : null,
      keepsSessions,
      replaced,
      skipped: source.skipped,
      isAsking: areVerdictsHidden(world, events),
      hidesApplied: isHiddenByTest('applied', world, events),
    },
    AMPLE_ROOM,
  );
  const logs = sharedTexts(rows.map((row) => [row.server.id, logText(row, scene)]));
  const [index] = scene ? [] : logChanges(shown.servers, world).conflicts;
  const withStores = missing.includes('applied') ? [] : logGroups(world);
  return [
    ...(scene ? describeDataColumns(rows, scene) : withStores.flatMap((group) => describeStores(world, group))),
    ...logs.map(({ ids, text }) => t`Log of ${andList(ids)}: ${text}`),
    ...(index === undefined ? [] : [t`The logs differ at index ${index}.`]),
    ...describeDecision(source, shown),
  ];
}

/** Servers with the same text share it, so that the one that differs stands out. Empty texts are left out. */
function sharedTexts(texts: readonly (readonly [NodeId, string])[]): readonly { ids: NodeId[]; text: string }[] {
  const distinct = [...new Set(texts.map(([, text]) => text))].filter((text) => text !== '');
  return distinct.map((text) => ({ text, ids: texts.flatMap(([id, own]) => (own === text ? id : [])) }));
}

function logText({ server, snapshot, entries }: BoardRow, scene: LessonSceneSpec | null): string {
  const last = lastIndexOf(server);
  if (last === 0) return t`it is empty.`;
  const cells = entries.toSorted((a, b) => a.index - b.index).slice(scene ? 0 : -MAX_PLAY_ENTRIES);
  const runs: { state: string; texts: string[] }[] = [];
  for (const cell of cells) {
    const { index, entry } = cell;
    const [state, op] = [capitalize(cellStateText(cell)), shortened(opText(entry.op), MAX_LETTERS)];
    if (runs.at(-1)?.state !== state) runs.push({ state, texts: [] });
    runs
      .at(-1)
      ?.texts.push(joinWithCommas(t`index ${index}`, !scene?.hides.includes('terms') && t`term ${entry.term}`, op));
  }
  const contents = snapshot?.data && pairsText(snapshot.data, Object.keys(snapshot.data), snapshot.appended);
  return sentences(
    t`it ends at index ${last}.`,
    snapshot && t`A snapshot covers it through index ${snapshot.index}.`,
    contents && t`The snapshot has ${contents}.`,
    cells.length < server.raft.log.entries.size && t`Older entries are left out here.`,
    ...runs.map(({ state, texts }) => t`${state}: ${joinWithSemicolons(texts)}. [as entries in one state]`),
  );
}

function fewOf(keys: readonly string[], textOf: (key: string) => string): string {
  const rest = keys.length - MAX_KEYS;
  return andList([...keys.slice(0, MAX_KEYS).map(textOf), ...(rest > 0 ? [t`${rest} more [as keys]`] : [])]);
}

const pairsText = (data: StoreData, keys: readonly string[], appended: readonly string[]): string =>
  fewOf(keys, (key) => pairText(data, key, MAX_LETTERS, appended));

function describeDataColumns(rows: readonly BoardRow[], { columns }: LessonSceneSpec): readonly string[] {
  return (columns ?? [null]).flatMap((column, i) => {
    const textOf = ({ data, isBehind }: BoardRow): string =>
      joinWithCommas(
        ...(data[i] ?? '').split('\n').flatMap((line) => line.split(' '.repeat(PAIR_GAP))),
        isBehind && t`behind [as store]`,
      );
    return sharedTexts(rows.map((row) => [row.server.id, textOf(row)])).map(({ ids, text }) =>
      withFullStop(
        column ? t`${columnHeading(column)} for ${andList(ids)}: ${text}` : t`Store of ${andList(ids)}: ${text}`,
      ),
    );
  });
}

function describeStores(world: World, { group, servers }: LogGroup): readonly string[] {
  const stores = groupStores(world, group);
  if (!stores?.keys.length) return [];
  const keys = keysByImportance(world, servers, stores, []);
  const texts = [...stores.byServer].map(([id, store]): [NodeId, string] => {
    const { data, status } = store;
    if (!hasData(store)) return [id, withFullStop(storeStatusText(store))];
    const has = (key: string): boolean => valueOfKey(data, key) !== null;
    const differing = new Set(store.differing);
    const lacking = fewOf(
      keys.filter((key) => differing.has(key) && !has(key)),
      (key) => shortened(keyOrValueText(key), MAX_LETTERS),
    );
    const text = sentences(
      withFullStop(pairsText(data, keys.filter(has), store.appended) || t`it is empty.`),
      lacking && t`It lacks ${lacking}.`,
      status === 'behind' && t`It is behind.`,
      status === 'different' && t`It differs from what it should have.`,
    );
    return [id, text];
  });
  return sharedTexts(texts).map(({ ids, text }) => t`Store of ${andList(ids)}: ${text}`);
}

function describeDecision(source: PictureSource, { servers }: LogGroup): readonly string[] {
  const { world, events, scene, about, selection, isRecording, isPlaying, isStepMarked } = source;
  if (isPlaying || isPlainPicture(world)) return [];
  const named = scene?.named.flatMap((one) => (one.kind === 'node' ? [one.id] : [])) ?? [];
  const pointed = about?.kind === 'entry' ? about.index : null;
  const onlyIndex = scene?.hides.includes('messages') ? pointed : undefined;
  const decision = shownDecision(world, events, {
    servers,
    named,
    about,
    selection,
    isRecording,
    onlyIndex,
    isStepMarked,
  });
  return decision ? decisionLines(decision, !scene?.hides.includes('terms')).map(withFullStop) : [];
}
