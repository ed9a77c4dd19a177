// The buttons for the moves that a puzzle offers: those of the servers, and those of each message in the network.

import { type ReactNode, useEffect, useRef } from 'react';
import { messageId } from '../../../model/network/message.ts';
import type { AllowedMove } from '../../../model/scenario/puzzle.ts';
import { messageMoveTypes, processMoves } from '../../../model/scenario/puzzleMoves.ts';
import type { Puzzle } from '../../../model/scenario/scenario.ts';
import { type Node, nodeOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { briefMessageText, MOVE_LABELS } from '../../../wording/puzzle/puzzleTexts.ts';
import { opText } from '../../../wording/text/op.ts';
import { focusSource } from '../../browser/focusSource.ts';
import { scrollIntoSight } from '../../browser/scrollIntoSight.ts';
import { makeMove } from '../../lessons/puzzleControl.ts';
import { Button } from '../../widgets/Button.tsx';
import { MessageList } from '../../widgets/MessageList.tsx';

export function PuzzleMoves({ world, puzzle }: { readonly world: World; readonly puzzle: Puzzle }): ReactNode {
  // The newest messages come first, because the next move is usually about one of them.
  const envelopes = world.bus.toSorted((a, b) => b.sentAt - a.sentAt || a.seq - b.seq);
  const network = useRef<HTMLDivElement>(null);
  // On a phone, the messages that a move has sent can be out of sight. The keyboard's focus scrolls by itself.
  useEffect(() => {
    if (world.step === world.director.stop?.step || world.director.stop?.progress?.lost || focusSource() === 'key')
      return;
    const sent = world.bus.filter(({ sentAt }) => sentAt === world.now).length;
    const rows = [...(network.current?.querySelectorAll('li') ?? [])].slice(0, sent);
    for (const row of rows.reverse()) scrollIntoSight(row);
  }, [world]);
  return (
    <>
      <div className="puzzle-servers">
        {puzzle.allowed.map((allowed) => (
          <ServerButtons key={JSON.stringify(allowed)} world={world} allowed={allowed} />
        ))}
      </div>
      <div className="puzzle-network" ref={network}>
        <h3 className="heading">{t`Messages in the network, newest first`}</h3>
        <MessageList
          envelopes={envelopes}
          textOf={({ message }) => briefMessageText(message)}
          buttonsOf={(envelope) =>
            messageMoveTypes(puzzle).map((type) => ({
              label: t(MOVE_LABELS[type]),
              run: () => void makeMove({ type, message: messageId(envelope) }),
            }))
          }
        />
      </div>
    </>
  );
}

function labelOf(allowed: AllowedMove): string {
  if (allowed.type !== 'call') return t(MOVE_LABELS[allowed.type]);
  const clerk = allowed.clerk.kind === 'id' ? allowed.clerk.id : '';
  return t`${clerk}: “${opText(allowed.call)}” to`;
}

/** Says when a move is possible. */
function conditionOf({ type }: AllowedMove, node: Node | undefined): string {
  if (node?.kind === 'clerk') return t`Only a client that waits for an answer can time out and ask again.`;
  if (type === 'call') return t`A client sends to a leader, and waits for the answer before it sends again.`;
  if (type === 'timeout') return t`Only a running follower or candidate can start an election.`;
  if (type === 'heartbeat') return t`Only a leader sends heartbeats.`;
  return type === 'snapshot' ? t`A snapshot needs newly applied entries.` : t`The puzzle doesn’t offer this move now.`;
}

/** Impossible moves keep their buttons, so that nothing shifts and the focus stays. */
function ServerButtons({ world, allowed }: { readonly world: World; readonly allowed: AllowedMove }): ReactNode {
  const moves = processMoves(world, allowed);
  if (moves.length === 0) return null;
  const label = labelOf(allowed);
  return (
    <p>
      <span>{label}</span>
      {moves.map(({ node, command, isPossible }) => (
        <Button
          key={node}
          className="small"
          aria-label={`${label} ${node}`}
          aria-disabled={!isPossible || undefined}
          title={isPossible ? undefined : conditionOf(allowed, nodeOf(world, node))}
          onClick={() => void makeMove(command)}
        >
          <span translate="no">{node}</span>
        </Button>
      ))}
    </p>
  );
}
