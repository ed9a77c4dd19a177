// At every stop of every lesson and answer, each server's snapshot and the end of its log can be read back from the table.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LONG } from '../../../../../scripts/suites.ts';
import { loadJobBook } from '../../../../content/books/books.ts';
import { LESSONS } from '../../../../content/lessons/lessons.ts';
import { QUESTIONS } from '../../../../content/questions/questions.ts';
import { lessonPausesOf } from '../../../../engine/tests/lessonPauses.fixture.ts';
import { findClip } from '../../../../engine/trials/findClip.ts';
import { answerOf } from '../../../../faq/answer.ts';
import { snapshotEnd } from '../../../../model/raft/raft.ts';
import { SHOWN_PARTS, SHOWN_VARIABLES, type ShownPart } from '../../../../model/scenario/shownPart.ts';
import type { World } from '../../../../model/world.ts';
import { showWarnings } from '../../../../wording/scenario/showWarnings.ts';
import { pictureOf } from '../../../answers/picture.ts';
import { scheduleOf } from '../../../answers/schedule.ts';
import { lessonSceneAt, lessonScenes } from '../../../lessons/scene.ts';
import { hasLogs, hasServers, type LessonSceneSpec } from '../../../lessons/sceneSpec.ts';
import { read } from '../../../session/page.fixture.ts';
import { isSingle, lastIndexOf } from '../axis/columns.ts';
import { type LogGroup, logGroups } from '../logGroups.ts';
import { boardTable } from './boardTable.ts';
import { tableWidth } from './layoutBoard.ts';

/** The board's sizes in page units, as measured in a browser: alone, and below the cluster, where each row adds to its height. */
const SCREENS: Record<string, { alone: [number, number]; below: [number, number, number] }> = {
  laptop: { alone: [878, 594], below: [878, 44, 24] },
  phone: { alone: [390, 403], below: [390, 42, 20] },
  'answer on a phone': { alone: [390, 337], below: [390, 42, 20] },
  projector: { alone: [392, 480], below: [392, 40, 20] },
  'wide projector': { alone: [392, 360], below: [306, 40, 20] },
};

interface Stop {
  name: string;
  world: World;
  scene: LessonSceneSpec;
}

function tableOn(screen: string, { world, scene }: Stop, { group, servers }: LogGroup) {
  const { alone, below } = SCREENS[screen]!;
  const [width, height] = scene.shown === 'logs' ? alone : [below[0], below[1] + servers.length * below[2]];
  const about = world.director.stop?.about;
  const pointed = about?.kind === 'entry' ? about.index : null;
  const source = { world, scene, group, servers, splits: 0, pointed, keepsSessions: true, isAsking: false };
  return { width, ...boardTable(source, { width, height }) };
}

function faultsOf({ width, rows, layout }: ReturnType<typeof tableOn>) {
  const entries = new Set(rows.flatMap(({ entries }) => entries.map(({ index }) => index)));
  const isFolded = layout.columns.some((column) => !isSingle(column) && column.kind !== 'snapshot');
  return [
    tableWidth(layout) > width && 'too wide',
    entries.size <= 6 && isFolded && 'a short log is folded',
    ...rows.flatMap(({ server, snapshot, cells }) => {
      // A reader takes an index from the heading above the right edge of a box.
      const underSnapshot = layout.columns.filter(({ first }) => first <= (snapshot?.index ?? 0));
      const dropped = layout.columns.findLast(({ last }) => last <= (snapshot?.base ?? 0))?.last ?? 0;
      const drawnSnapshot = underSnapshot.at(-1)?.last ?? 0;
      const drawnEnd = cells.at(-1)?.column.last ?? dropped;
      return [
        dropped !== server.raft.log.base && `the log of ${server.id} seems to begin after ${dropped}`,
        drawnSnapshot !== snapshotEnd(server.raft) && `the snapshot of ${server.id} seems to end at ${drawnSnapshot}`,
        drawnEnd !== lastIndexOf(server) && `the log of ${server.id} seems to end at ${drawnEnd}`,
      ];
    }),
  ].filter(Boolean);
}

const faultsAt = (stop: Stop) =>
  (hasLogs(stop.scene) ? logGroups(stop.world) : []).flatMap((group) =>
    Object.keys(SCREENS).flatMap((screen) =>
      faultsOf(tableOn(screen, stop, group)).map((fault) => `${stop.name}, ${screen}: ${fault}`),
    ),
  );

function stopsOf({ id, text }: { id: string; text: string }) {
  const scenario = read(text);
  const scenes = lessonScenes(scenario.script);
  return lessonPausesOf(scenario).map(({ world }) => ({
    name: `${id} ${world.director.stop?.number}`,
    world,
    scene: lessonSceneAt(scenes, world, false),
  }));
}

const stopsOfLesson = (id: string) => stopsOf(LESSONS.find((lesson) => lesson.id === id)!);

describe('the ends of snapshots and logs', () => {
  it('can be read in the lessons with the fullest tables', () => {
    expect(['snapshots', 'log-repair', 'replace-servers'].flatMap(stopsOfLesson).flatMap(faultsAt)).toEqual([]);
  });

  it('can be read in every lesson', LONG, () => {
    expect(LESSONS.flatMap(stopsOf).flatMap(faultsAt)).toEqual([]);
  });

  it('can be read in every answer', LONG, async () => {
    const faults: string[] = [];
    for (const { id, clip } of QUESTIONS.map(answerOf)) {
      if (!clip?.stops.some(({ show }) => show.includes('logs'))) continue;
      const found = findClip(clip.scenario, clip, await loadJobBook(clip.scenario.setup));
      for (const segment of scheduleOf(found).filter(({ isAtStop }) => isAtStop)) {
        const { scene, state } = pictureOf(clip, found, segment);
        faults.push(...faultsAt({ name: `${id} ${segment.stop + 1}`, world: state.world, scene }));
      }
    }
    expect(faults).toEqual([]);
  });
});

it('the entry that a stop is about keeps its command on every screen', () => {
  const stop = stopsOfLesson('moving-a-shard').find(({ name }) => name === 'moving-a-shard 6')!;
  const owner = logGroups(stop.world).find(({ group }) => group === 101)!;
  for (const screen of Object.keys(SCREENS)) {
    const { cells, entries } = tableOn(screen, stop, owner).rows[0]!;
    const shown = cells.find(({ column, entry }) => column.kind === 'full' && entry.op.type === 'installShard');
    expect(entries.find(({ index }) => index === shown?.index)?.text, screen).toMatch(/^install/);
  }
});

it('the controller’s log shows the join and folds the queries', () => {
  const stop = stopsOfLesson('shards').find(({ name }) => name === 'shards 3')!;
  const controller = logGroups(stop.world).find(({ servers }) => servers[0]?.id === 's1')!;
  for (const screen of Object.keys(SCREENS)) {
    const { cells } = tableOn(screen, stop, controller).rows[0]!;
    const shown = cells.filter(({ column }) => column.kind === 'full').map(({ entry }) => entry.op.type);
    expect(shown).toContain('join');
    expect(shown.filter((type) => type === 'query').length).toBeLessThan(3);
  }
});

it('every part of `show` is drawn, or else warned about', async () => {
  const start = 'raft 1\nnodes 3\ntimeout n1\nawait leader n1\ncall c1 put x 1\nawait answered\n';
  const { world } = stopsOf({ id: '', text: `${start}stop So.` })[0]!;
  const columns: readonly ShownPart[] = [...SHOWN_VARIABLES, 'requests'];
  const sceneOf = (lines: ShownPart[][]) => {
    const { script } = read(`${start}${lines.map((parts) => `show ${parts.join(', ')}\n`).join('')}stop So.`);
    return { scene: lessonScenes(script)[0]!, warning: showWarnings(script)[0]?.text ?? '' };
  };
  const tableOf = (screen: string, scene: LessonSceneSpec) =>
    tableOn(screen, { name: '', world, scene }, logGroups(world)[0]!);
  const column = (scene: LessonSceneSpec, at: number) =>
    tableOf('laptop', scene).rows.map(({ data }) => data[at]?.replace(/\s+/g, ' '));
  const isDrawn = (part: ShownPart, scene: LessonSceneSpec): boolean => {
    const has = (figure: string) => scene.figures?.some((one) => one === figure) ?? false;
    const isShown = !scene.hides.some((one) => one === part);
    const hasView = hasServers(scene) || hasLogs(scene);
    if (columns.includes(part)) {
      const at = (scene.columns ?? []).map(String).indexOf(part);
      return hasLogs(scene) && `${column(scene, at)}` === `${column(sceneOf([[part]]).scene, 0)}`;
    }
    if (part === 'story') return scene.showsStory === true;
    if (part === 'logs') return hasLogs(scene);
    if (part === 'servers' || part === 'clients' || part === 'timers') return isShown && hasServers(scene);
    if (part === 'messages') return isShown && hasView;
    return part === 'terms' ? isShown && (hasView || has('roles') || has('timeline')) : has(part);
  };
  const drawable = SHOWN_PARTS.filter((part) => part !== 'plain');
  const line = fc.shuffledSubarray(drawable, { minLength: 1, maxLength: 4 });
  const property = fc.property(fc.array(line, { minLength: 1, maxLength: 2 }), (lines) => {
    const { scene, warning } = sceneOf(lines);
    const leftOut = /(?:not for|can’t draw) [^.]*/.exec(warning)?.[0] ?? '';
    for (const part of lines.flat()) expect(isDrawn(part, scene), part).toBe(!leftOut.includes(`“${part}”`));
    for (const screen of hasLogs(scene) ? Object.keys(SCREENS) : [])
      expect(faultsOf(tableOf(screen, scene)), screen).toEqual([]);
  });
  const examples: [ShownPart[][]][] = [
    [[['logs', 'nextIndex', 'matchIndex']]],
    [[['commitIndex', 'lastApplied']]],
    [[['logs'], ['terms']]],
    [[['history', 'terms', 'messages']]],
  ];
  await fc.assert(property, { seed: 1, numRuns: 80, examples });
});
