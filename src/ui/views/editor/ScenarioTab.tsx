// The Script tab. The editor is large, so its code waits until the run is shown.

import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { openDefaultRun } from '../../app/openDefaultRun.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { selectIsSourceHidden } from '../../lessons/hiddenSource.ts';
import { selectIsTextAhead } from '../../script/scriptText.ts';
import { selectIsLoaded } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { writeScript } from '../../store/view.ts';
import { TextButton } from '../../widgets/Button.tsx';

const PlayScript = lazyView(() => import('./PlayScript.tsx'));

const selectIsHidden = (state: PageState): boolean => selectIsSourceHidden(state) && !selectIsTextAhead(state);

export default function ScenarioTab(): ReactNode {
  const isLoaded = usePage(selectIsLoaded);
  if (usePage(selectIsHidden))
    return (
      <p className="empty">
        <span>{t`This lesson’s text isn’t shown, because it has the answers.`}</span>{' '}
        <TextButton onClick={() => void openDefaultRun('play').then(writeScript)}>{t`New cluster`}</TextButton>
      </p>
    );
  const loading = <div data-editor />;
  return isLoaded ? <PlayScript fallback={loading} /> : loading;
}
