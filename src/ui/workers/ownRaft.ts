// The one door to the user's own Raft: a thread that is started when the user says so, and ended when it has answered or is told
// to stop. Nothing else starts it: no link, no scenario, no reload.
import type { OwnRaftReply, OwnRaftRequest } from '../../userCode/wasi/protocol.ts';

/** Runs tests in a thread of their own. Hands over each reply, and returns what stops them. */
export function runOwnRaft(request: OwnRaftRequest, onReply: (reply: OwnRaftReply) => void): () => void {
  const thread = new Worker(new URL('../../userCode/wasi/thread.ts', import.meta.url), {
    type: 'module',
    name: 'own Raft',
  });
  const stop = () => thread.terminate();
  const answer = (reply: OwnRaftReply) => {
    if (reply.kind === 'ended' || reply.kind === 'refused') stop();
    onReply(reply);
  };
  thread.onmessage = ({ data }: MessageEvent<OwnRaftReply>) => answer(data);
  thread.onerror = (error) => {
    answer({ kind: 'refused', problem: { code: 'thread-failed', said: error.message } });
  };
  thread.postMessage(request);
  return stop;
}
