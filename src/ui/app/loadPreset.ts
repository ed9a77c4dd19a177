// Opens a preset that the user has chosen.
import { session } from '../session/pageSession.ts';
import { pageStore } from '../store/store.ts';
import { openTab, showArea } from '../store/view.ts';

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
  const begin = screen.kind === 'presentation' ? { cursor: { tick: 0 } } : { autoplay: true };
  const parsed = parse(next.text);
  if (parsed.ok) await session.load(parsed.scenario, { preset: id, ...begin });
}
