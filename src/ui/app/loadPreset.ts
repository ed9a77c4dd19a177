// Opens a preset that the user has chosen.
import { beginsWithLogs } from '../../model/scenario/director.ts';
import { pageStore } from '../store/store.ts';
import { openTab, showArea } from '../store/view.ts';
import { session } from './pageSession.ts';

/** Starts a preset scenario in the Play area. In presentation mode, it waits at its first caption. */
export async function loadPreset(id: string): Promise<void> {
  const [{ findPresetOrLesson }, { parse }] = await Promise.all([
    import('../../content/presets/presets.ts'),
    import('../../scenario/parse.ts'),
  ]);
  const next = findPresetOrLesson(id);
  if (!next) return;
  const { tab, screen } = pageStore.getState();
  showArea('play');
  openTab(tab);
  const parsed = parse(next.text);
  if (!parsed.ok) return;
  const autoplay = screen.kind !== 'presentation';
  const cursor = autoplay || beginsWithLogs(parsed.scenario.script) ? 'opening' : { tick: 0 };
  await session.load(parsed.scenario, { preset: id, cursor, autoplay });
}
