// Runs the clip of an answer. It's apart from the other tools, so that a link to a question doesn't wait for them.
import { findClip } from '../engine/trials/findClip.ts';
import type { EngineReply, EngineRequest } from '../wire/protocol.ts';
import { engineBugReply } from './run.ts';

export function clipReply({ scenario, cues, data }: Extract<EngineRequest, { type: 'findClip' }>): EngineReply {
  try {
    return { type: 'foundClip', clip: findClip(scenario, cues, data) };
  } catch (error) {
    return engineBugReply(error);
  }
}
