// Chooses the labels of the request that playback follows. Unlike other labels, they stay on until their message arrives.
import type { ClientOp } from '../../../../model/kv/kv.ts';
import { isMessageOfRequest } from '../../../../model/kv/requestTrail.ts';
import type { Envelope } from '../../../../model/network/message.ts';
import { isLostAtCut, nodeOf, type World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { opText, truncate } from '../../../../wording/text/op.ts';
import { type Box, clamp, type Point } from '../../../figures/geometry.ts';
import { messageLabel } from '../../../figures/messageAppearance.ts';
import type { Size } from '../../../theme/sizes.ts';
import { textWidth } from '../../../theme/textWidth.ts';

const MAX_LABEL_CHARS = 20;

/** Labels one message of each type: the oldest, because no later message can take that place. Of a broadcast, it's the slowest. */
export function requestLabels(world: World, op: ClientOp): ReadonlyMap<Envelope, string> {
  const own = world.bus
    .filter((one) => isMessageOfRequest(world, one, op))
    .filter((one) => nodeOf(world, one.to)?.health === 'up' && !isLostAtCut(world, one))
    .sort((a, b) => a.sentAt - b.sentAt || b.deliverAt - a.deliverAt);
  const oldest = own.filter((one) => one === own.find(({ message }) => message.type === one.message.type));
  return new Map(oldest.map((one) => [one, truncate(labelText(one, op), MAX_LABEL_CHARS)]));
}

function labelText({ message }: Envelope, op: ClientOp): string {
  if (message.type === 'AppendEntries') return opText(op);
  return message.type === 'AppendEntriesReply' ? t`stored [as reply]` : messageLabel({ message });
}

/** As in .request-label (message.css). */
const FONT_SIZE = 12;
const HEIGHT = 18;
const PADDING = 5;
const GAP = 3;

/** Puts the label above or below its message, and keeps it on the stage. */
export function requestLabelBox(text: string, at: Point, radius: number, isBelow: boolean, stage: Size): Box {
  const width = textWidth(text, FONT_SIZE, { font: 'code' }) + 2 * PADDING;
  const top = isBelow ? at.y + radius + GAP : at.y - radius - GAP - HEIGHT;
  return {
    x: clamp(at.x - width / 2, 0, stage.width - width),
    y: clamp(top, 0, stage.height - HEIGHT),
    width,
    height: HEIGHT,
  };
}
