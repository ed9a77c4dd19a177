// Draws the servers' decisions beside them on the ring.
import { memo, useLayoutEffect, useMemo } from 'react';
import { serversOf, type World } from '../../../../model/world.ts';
import { DecisionFigure } from '../../../figures/DecisionFigure.tsx';
import type { Box } from '../../../figures/geometry.ts';
import { selectIsFreePlay } from '../../../store/freePlay.ts';
import {
  selectEvents,
  selectIsRecording,
  selectIsTooFast,
  selectPlaying,
  selectShownTime,
} from '../../../store/selectors.ts';
import { selectIsStill } from '../../../store/stillPicture.ts';
import { usePage } from '../../../store/store.ts';
import type { StageLayout } from '../layout/layoutTypes.ts';
import { type Disc, messageSpace } from '../messages/messageSpace.ts';
import { membershipByServer, oldLeaders, roleLabel, serverRemarkText } from '../servers/serverTexts.ts';
import { useStable } from '../useStable.ts';
import { VerdictNotes } from '../VerdictNotes.tsx';
import type { LongLabels } from './cardObstacles.ts';
import { layoutVerdicts } from './layoutVerdicts.ts';
import { type RingVerdict, ringVerdicts, verdictsBesideStory, withoutTerms } from './ringVerdicts.ts';
import './verdicts.css';

interface Props {
  readonly layout: StageLayout;
  /** A lesson or an answer speaks of the verdicts, so they aren't shortened for a message. */
  readonly keepsWords: boolean;
  /** The boxes of other words on the ring, such as the note that names the servers' key. */
  readonly notes: readonly Box[];
  /** Gets the boxes of the verdicts, so that the labels of messages can avoid them. */
  readonly onPlaced: (boxes: readonly Box[]) => void;
  /** False until a lesson has introduced terms. */
  readonly hasTerms: boolean;
}

export default function Verdicts({ world, ...props }: Props & { readonly world: World }) {
  const isTooFast = usePage(selectIsTooFast);
  const isRecording = usePage(selectIsRecording);
  const events = usePage(selectEvents);
  const hasStory = usePage(selectIsFreePlay) && !props.keepsWords;
  const isPlaying = usePage(selectPlaying);
  const all = isTooFast
    ? []
    : hasStory
      ? verdictsBesideStory(world, events, isPlaying)
      : ringVerdicts(world, events, isRecording);
  const verdicts = useStable(props.hasTerms ? all : all.map(withoutTerms));
  const longLabels = useStable(verdicts.length > 0 ? longLabelsOf(world) : {});
  // A card that dodged moving messages couldn't be read. If there is no place off their routes, they pass above it.
  const pausedAt = usePage((state) => (selectIsStill(state) ? selectShownTime(state) : null));
  const messages = useStable(pausedAt === null ? [] : messageSpace(world, props.layout, pausedAt));
  // A card gives way to the messages that a stop is about. At a question, its reason explains the answer.
  const { stop } = world.director;
  const keepsWords = props.keepsWords && !(stop?.action.do === 'stop' && stop.about?.kind === 'messages');
  return verdicts.length > 0 && <Cards {...props} {...{ messages, verdicts, longLabels, keepsWords }} />;
}

function longLabelsOf(world: World): LongLabels {
  const servers = serversOf(world);
  const labels = servers.flatMap((server) => {
    const remark = serverRemarkText(server);
    if (remark === null) return [];
    const part = membershipByServer(world, servers).get(server.id) ?? 'voter';
    return [[server.id, [roleLabel(server, oldLeaders(world).has(server.id), part), remark]] as const];
  });
  return Object.fromEntries(labels);
}

const Cards = memo(function Cards({
  keepsWords,
  notes,
  messages,
  verdicts,
  longLabels,
  layout,
  onPlaced,
  hasTerms,
}: Props & {
  readonly messages: readonly Disc[];
  readonly verdicts: readonly RingVerdict[];
  readonly longLabels: LongLabels;
}) {
  const placed = useMemo(
    () => layoutVerdicts(verdicts, layout, longLabels, messages, keepsWords, notes),
    [verdicts, layout, longLabels, messages, keepsWords, notes],
  );
  useLayoutEffect(() => {
    onPlaced(placed.map(({ box }) => box));
    return () => onPlaced([]);
  }, [placed, onPlaced]);
  const cards = verdicts.map(({ node }) => (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: it takes no focus, and the picture’s description has its text
    <g key={node} className="ring-verdict" aria-hidden="true">
      <DecisionFigure shapes={placed.find((one) => one.node === node)?.shapes ?? []} />
    </g>
  ));
  return (
    <>
      {cards}
      <VerdictNotes
        verdicts={verdicts}
        placed={placed}
        hasTerms={hasTerms}
        resizesStage={Boolean(layout.size.isAlone)}
      />
    </>
  );
});
