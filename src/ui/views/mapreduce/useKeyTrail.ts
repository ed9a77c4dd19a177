// Asks the engine's worker where a key is, whenever the job's files or attempts change.
import { useEffect, useMemo, useState } from 'react';
import { countJobFiles } from '../../../model/jobs/jobFileCounts.ts';
import type { KeyTrail } from '../../../model/jobs/keyTrail.ts';
import type { World } from '../../../model/world.ts';
import { session } from '../../app/pageSession.ts';
import { type FollowedKey, followedKeyIn } from './followedKey.ts';

/** With an empty `key`, a frequent one is followed. Returns null until the first answer about this job. */
export function useKeyTrail(world: World, key: string): FollowedKey | null {
  const [answer, setAnswer] = useState<{ readonly trail: KeyTrail; readonly world: World } | null>(null);
  const [files, { attempts }] = [countJobFiles(world), world.ghost];
  // biome-ignore lint/correctness/useExhaustiveDependencies: the answer depends on the worker's copy of these
  useEffect(() => {
    // Answers come in the order of the questions.
    void session.followKey(key || null).then(setAnswer);
  }, [key, files, attempts]);
  const followed = useMemo(() => answer && followedKeyIn(answer.world, answer.trail), [answer]);
  return answer?.world.job === world.job ? followed : null;
}
