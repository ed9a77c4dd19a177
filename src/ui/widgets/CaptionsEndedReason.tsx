// Names the failed line that ended a scenario's captions, and leads from a changed preset back to the preset itself.
import { PRESETS } from '../../content/presets/presets.ts';
import type { ScriptFailure } from '../../model/scenario/director.ts';
import { t } from '../../translations/translate.ts';
import { captionsEndedText } from '../../wording/problems/scriptEnd.ts';
import { loadPreset } from '../app/loadPreset.ts';
import { selectPreset, selectScenario } from '../store/selectors.ts';
import { usePage } from '../store/store.ts';
import { TextButton } from './Button.tsx';

interface Props {
  readonly failure: ScriptFailure;
  readonly className: string;
}

export default function CaptionsEndedReason({ failure, className }: Props) {
  const { title, script } = usePage(selectScenario);
  // A preset with other settings or edited lines has lost its id, but not its title.
  const original = usePage(selectPreset) === null ? PRESETS.find((one) => one.title === title) : undefined;
  const hasMore = script.some(({ action, line }) => action.do === 'note' && line > failure.line);
  if (!hasMore && !original) return null;
  return (
    <div className={className}>
      <span>{captionsEndedText(failure.problem)}</span>{' '}
      {original && <TextButton onClick={() => void loadPreset(original.id)}>{t`Back to the scenario`}</TextButton>}
    </div>
  );
}
