// The pace of free play: a request that the user has sent gets as much time for each hop as in a lesson.
import { isMessageOfRequest } from '../../model/kv/requestTrail.ts';
import { followedRequestOf } from '../store/followedRequest.ts';
import type { PageState } from '../store/store.ts';
import { createMessagePace } from './lessonPace.ts';
import { speedFor } from './speed.ts';

/** Creates a function that gives the factor for the speed in each frame. It never changes a speed that the user has chosen. */
export function createRequestPace(): (state: PageState) => number {
  let attempt = '';
  let messagePace = createMessagePace();
  return (state) => {
    const { world, speed } = state;
    const request = world && speed === speedFor(world.setup) ? followedRequestOf(state) : null;
    if (!world || !request?.clerk.pending) return 1;
    const { op, attempts } = request.clerk.pending;
    // After a redirect, the way to the leader is new to the user too.
    const current = `${request.operation.calledStep} ${attempts}`;
    if (current !== attempt) [attempt, messagePace] = [current, createMessagePace()];
    const own = world.bus.filter((one) => isMessageOfRequest(world, one, op));
    // Once the answer has left, the slower followers no longer matter.
    const answers = own.filter(({ message }) => message.type === 'ClerkReply');
    return Math.min(1, messagePace(world, answers.length > 0 ? answers : own));
  };
}
