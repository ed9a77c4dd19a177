// Finds what a sentence names, although its picture doesn't draw it.
import type { ShownPart } from '../../model/scenario/shownPart.ts';
import type { StopContents } from '../../model/scenario/stopContents.ts';
import type { MentionTarget } from './mentions.ts';
import { hasLogs, hasServers, type LessonSceneSpec } from './sceneSpec.ts';

export interface Undrawn {
  readonly named: Extract<MentionTarget, { readonly kind: 'node' | 'index' | 'entry' }>;
  /** The part that would draw it. Null if the run doesn't have it at this stop. */
  readonly needs: ShownPart | null;
}

export const drawsClients = (scene: LessonSceneSpec): boolean =>
  (hasServers(scene) && !scene.hides.includes('clients')) || (scene.figures?.includes('history') ?? false);

export function undrawnMentions(
  mentions: readonly MentionTarget[],
  scene: LessonSceneSpec,
  { processes, lastIndex }: StopContents,
): readonly Undrawn[] {
  const { figures = [] } = scene;
  return mentions.flatMap((named): Undrawn[] => {
    if (named.kind === 'term' || named.kind === 'value') return [];
    if (named.kind === 'index' && named.index > lastIndex) return [{ named, needs: null }];
    if (named.kind !== 'node') return hasLogs(scene) ? [] : [{ named, needs: 'logs' }];
    const kind = processes.find(({ id }) => id === named.id)?.kind;
    if (kind === undefined) return [{ named, needs: null }];
    if (kind === 'clerk') return drawsClients(scene) ? [] : [{ named, needs: 'clients' }];
    const isDrawn = hasServers(scene) || (kind === 'server' && (hasLogs(scene) || figures.includes('roles')));
    return isDrawn ? [] : [{ named, needs: 'servers' }];
  });
}
