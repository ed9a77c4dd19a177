// Plays a scenario from its text, in the Play area.
import { parse } from '../../scenario/parse.ts';
import { showArea } from '../store/view.ts';
import { session } from './pageSession.ts';

export async function playScenarioText(text: string): Promise<void> {
  const parsed = parse(text);
  if (!parsed.ok) return;
  showArea('play');
  await session.load(parsed.scenario, { autoplay: true });
}
