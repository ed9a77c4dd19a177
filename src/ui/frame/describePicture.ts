// Says in sentences what a picture shows, for readers who can't see it. Each view words its part with the functions that it draws
// with, so what a lesson or an open question hides is missing here too.
import { serversOf } from '../../model/world.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { andList } from '../../wording/text/richText.ts';
import type { PictureSource } from '../figures/pictureSource.ts';
import { describeLogs, describeRowHeads } from '../views/logs/describeLogs.ts';
import { describeWords } from '../views/mapreduce/describeWords.ts';
import { describeMessages, describeNetwork } from '../views/stage/describeNetwork.ts';
import { describeProcesses, describeVerdicts } from '../views/stage/describeProcesses.ts';

/** Returns short paragraphs, without those of a scene's figures. Messages come last, because they are many, and matter least. */
export function describePicture(source: PictureSource): readonly string[] {
  const shown = source.scene?.shown ?? 'both';
  if (shown === 'neither') return describeHighlights(source);
  const hasStage = shown !== 'logs';
  return [
    ...(hasStage ? describeProcesses(source) : describeRowHeads(source)),
    ...describeNetwork(source),
    ...(hasStage ? describeVerdicts(source) : []),
    ...(shown === 'servers' ? describeWords(source.world) : describeLogs(source)),
    ...describeHighlights(source),
    ...(hasStage ? describeMessages(source) : []),
  ];
}

/** A lesson's text may say "these three", and leave the names to the picture. */
function describeHighlights({ about, world }: PictureSource): readonly string[] {
  if (about?.kind === 'entry') return [t`Highlighted: index ${about.index} on ${andList(about.nodes)}.`];
  const sets = about?.kind === 'nodes' ? about.sets : about?.kind === 'log' ? [about.nodes] : [];
  const everyServer = serversOf(world)
    .map(({ id }) => id)
    .join();
  return sets.flatMap((ids, i) => {
    const label = about?.kind === 'nodes' && about.labels?.[i];
    if (ids.length === 0) return [];
    if (label) return t`Highlighted as “${scenarioText(label)}”: ${andList(ids)}.`;
    return ids.join() === everyServer ? [] : t`Highlighted: ${andList(ids)}.`;
  });
}
