// For tests: judges a story's lines about late and copied messages by the events that have delayed or copied them.
import { isEqual } from '../../model/base/isEqual.ts';
import type { Event } from '../../model/event.ts';
import { messageId } from '../../model/network/message.ts';
import { describeEvent } from '../events/sentence.ts';
import { toPlainText } from '../text/richText.ts';

export interface DueArrival {
  readonly event: Event;
  /** Its line, which ends with what the receiver made of it. */
  readonly pattern: RegExp;
}

export const ARRIVAL_LINE =
  /^A copy of .* arrived\. | arrived \d+ ms late\. |^(\d+) delayed or duplicated messages arrived\.$/;

/** Returns the arrivals of the messages that commands have delayed or copied. */
export function dueArrivals(events: readonly Event[]): DueArrival[] {
  const commands = events
    .filter((one) => one.type === 'CommandPerformed' && one.command.type === 'duplicate')
    .map(({ step, n }) => ({ step, n }));
  const delays = new Map<string, { readonly by: number; readonly until: number }>();
  const copies = new Set<string>();
  return events.flatMap((event) => {
    if (!('envelope' in event)) return [];
    const { from, to, deliverAt, copy } = event.envelope;
    const id = messageId(event.envelope);
    const { by = 0, until = 0 } = delays.get(id) ?? {};
    // `deliver` can end a delay early.
    const late = by - Math.max(0, until - event.at);
    if (event.type === 'MessageDelayed') delays.set(id, { by: by + event.by, until: deliverAt + event.by });
    if (event.type === 'MessageHeld') delays.set(id, { by: late, until: 0 });
    if (event.type === 'MessageDuplicated' && commands.some((one) => isEqual(one, event.cause))) copies.add(id);
    if (event.type !== 'MessageDelivered' || (late <= 0 && !copies.has(id))) return [];
    const message = `${from}’s .+? to ${to}`;
    const start = copy > 0 ? `A copy of ${message} arrived` : `${message} arrived ${late} ms late`;
    return { event, pattern: new RegExp(`^${start}\\. (.+)$`) };
  });
}

/** `due` are the arrivals since the action. Each has a line that says what Events says, or one line counts them all. */
export function areArrivalsTold(lines: readonly string[], due: readonly DueArrival[]): boolean {
  const counted = ARRIVAL_LINE.exec(lines[0] ?? '')?.[1];
  if (counted) return lines.length === 1 && Number(counted) === due.length;
  const isTold = ({ event, pattern }: DueArrival, i: number): boolean => {
    const made = pattern.exec(lines[i] ?? '')?.[1];
    return made !== undefined && toPlainText(describeEvent(event)).includes(`. ${made}`);
  };
  return lines.length === due.length && due.every(isTold);
}
