// The caption of a request that the user follows. Its words stay the same from the call to the answer, and its steps get ticked.
import { type FollowedRequest, requestProgress } from '../../model/kv/followedRequest.ts';
import { hasFastReads } from '../../model/raft/reads.ts';
import type { World } from '../../model/world.ts';
import { t } from '../../translations/translate.ts';
import { truncatedOpText } from '../text/op.ts';
import type { CaptionText } from './captionText.ts';

export function requestCaption(world: World, request: FollowedRequest): CaptionText {
  const { clerk, op } = request.operation;
  const leader = request.leader.id;
  const title = t`${clerk} has sent “${truncatedOpText(op)}”.`;
  if (op.type === 'get' && hasFastReads(world.setup)) return { title, detail: t`This read skips the log.` };
  const progress = requestProgress(world, request);
  const steps = [
    { text: t`Reach leader ${leader}`, isDone: progress.isAtLeader },
    { text: t`Copy to a majority`, isDone: progress.isOnMajority },
    { text: t`Commit [as step of a request]`, isDone: progress.isCommitted },
    { text: t`Apply [as step of a request]`, isDone: progress.isApplied },
    { text: t`Answer ${clerk} [as step of a request]`, isDone: progress.isAnswered },
  ];
  return { title, detail: '', steps };
}
