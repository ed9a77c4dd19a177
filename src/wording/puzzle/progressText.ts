// Tells the reader of an open puzzle where the moves have led, and how to go on.
import { offeredMoves } from '../../model/scenario/puzzleMoves.ts';
import { nodeOf, type World } from '../../model/world.ts';
import { scenarioText } from '../../translations/scenarioText.ts';
import { t } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';

/** Empty if there is nothing to say. */
export function progressText(world: World): string {
  const { progress } = world.director.stop ?? {};
  if (!progress) return '';
  const { lost, remark } = progress;
  if (lost)
    return sentences(t`The goal is out of reach.`, lost.text === null ? t`No move is left.` : scenarioText(lost.text));
  if (remark !== null) return scenarioText(remark);
  return world.bus.length === 0 ? nextMovesText(world) : '';
}

/** Names the moves that lead on from an empty network. */
function nextMovesText(world: World): string {
  const moves = offeredMoves(world);
  const timeouts = moves
    .flatMap((move) => (move.type === 'timeout' ? move.nodes : []))
    .flatMap((one) => (one.kind === 'id' && nodeOf(world, one.id)) || []);
  const clerk = timeouts.find(({ kind }) => kind === 'clerk')?.id;
  const [canRestart, canSnapshot] = ['restart', 'snapshot'].map((one) => moves.some(({ type }) => type === one));
  const ways = [
    clerk !== undefined && t`${clerk} can time out and ask again.`,
    moves.some(({ type }) => type === 'call') && t`A client can send a request.`,
    moves.some(({ type }) => type === 'heartbeat') && t`A leader can send heartbeats.`,
    timeouts.some(({ kind }) => kind === 'server') && t`A server can time out and start an election.`,
    canRestart && canSnapshot && t`A server can take a snapshot, or restart.`,
    canRestart && !canSnapshot && t`A server can restart.`,
    !canRestart && canSnapshot && t`A server can take a snapshot.`,
  ];
  return sentences(...ways);
}
