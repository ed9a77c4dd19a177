// The lesson editor's warnings about what a picture doesn't draw, although its sentence or its `show` line names it.
import type { Statement } from '../../../model/scenario/scenario.ts';
import { t } from '../../../translations/translate.ts';
import type { TrialReply } from '../../../wire/protocol.ts';
import { showWarnings } from '../../../wording/scenario/showWarnings.ts';
import { mentionsIn, vocabularyOf } from '../../lessons/mentions.ts';
import { lessonScenes } from '../../lessons/scene.ts';
import { drawsClients, type Undrawn, undrawnMentions } from '../../lessons/undrawn.ts';
import type { LineNote } from '../../script/marks.ts';
import { lessonStopsIn } from './lessonText.ts';

/** "A client" and "clients" speak of clients in general. */
const THE_CLIENT = /\bthe client\b/i;

/** Returns at most one warning for each stop. Sentences are checked only as far as the run gets. */
export function pictureWarnings(script: readonly Statement[], run: Pick<TrialReply, 'stops'>): LineNote[] {
  const scenes = lessonScenes(script);
  const words = vocabularyOf(script);
  const ofShow = showWarnings(script);
  return lessonStopsIn(script).flatMap(({ line, action }, i): LineNote[] => {
    const leftOut = ofShow.find((one) => one.line === line);
    if (leftOut) return [{ ...leftOut, tone: 'warning' }];
    const [scene, contents] = [scenes[i], run.stops[i]];
    if (!scene || !contents || !('text' in action)) return [];
    const [first] = undrawnMentions(mentionsIn(action.text, words), scene, contents);
    const [client] = THE_CLIENT.exec(action.text) ?? [];
    if (!first && client && !scene.isGuess && !drawsClients(scene))
      return [{ line, tone: 'warning', text: undrawnText(client.toLowerCase(), 'clients') }];
    return first ? [{ line, tone: 'warning', text: warningText(first) }] : [];
  });
}

function warningText({ named, needs }: Undrawn): string {
  const name =
    named.kind === 'node'
      ? named.id
      : named.kind === 'entry'
        ? named.value
        : t`entry ${named.index} [as name in a lesson]`;
  return needs === null
    ? t`This sentence names ${name}, but the run has no ${name} at this stop.`
    : undrawnText(name, needs);
}

const undrawnText = (name: string, needs: string): string =>
  t`This sentence names ${name}, which isn’t drawn here. Put “${needs}” into a “show” line above it.`;
