// Opens the default run of a page area.
import type { Scenario } from '../../model/scenario/scenario.ts';
import { varying } from '../../translations/scenarioText.ts';
import type { AreaId } from '../store/areas.ts';
import { readStorage, STORAGE_KEYS } from '../store/saved/storage.ts';
import { BLANK_SCENARIO } from '../store/store.ts';
import { showArea } from '../store/view.ts';
import { FIRST_LESSON } from './firstScenario.ts';
import { session } from './pageSession.ts';

/**
 * The Play area's default cluster. It has no script. With this seed, the first candidate wins. It has two clients, one for each
 * side of a partition. An entry for `put x 1` has 29 bytes, so the tenth such write makes the servers compact their logs.
 */
export const QUIET_CLUSTER: Scenario = {
  ...BLANK_SCENARIO,
  title: varying`Your cluster`,
  setup: { ...BLANK_SCENARIO.setup, seed: 106, clerks: 2, snapshot: 350 },
};

/** Opens an area with its default content: a quiet cluster in Play, the current lesson in Learn. */
export async function openDefaultRun(area: AreaId): Promise<void> {
  showArea(area);
  if (area === 'play') await session.load(QUIET_CLUSTER, { autoplay: true });
  else if (area === 'learn') {
    // On a first visit, load only the first lesson, which is already in the bundle.
    if (readStorage(STORAGE_KEYS.lessons) === null)
      await session.load(FIRST_LESSON.scenario, { preset: FIRST_LESSON.id, cursor: { tick: FIRST_LESSON.tick } });
    else await (await import('../lessons/openLesson.ts')).resumeLesson();
  }
}
