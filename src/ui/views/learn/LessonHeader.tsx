// The header of the lesson's column.
import { ChevronDown, X } from 'lucide-react';
import { countStops } from '../../../model/scenario/director.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import { LessonMenu, ScenarioMenu } from '../../lazy/LazyViews.tsx';
import { selectIsPresenting, selectScenario } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { setPresenting } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { LazyMenu } from '../../widgets/LazyMenu.tsx';

/** Shows the title of the lesson or presented scenario, and a menu to open another. */
export function LessonHeader() {
  const { title, script } = usePage(selectScenario);
  const isPresenting = usePage(selectIsPresenting);
  const isScenario = isPresenting && countStops(script) === 0;
  const buttonContent = (
    <>
      <span>{isScenario ? t`Scenarios` : t`Lessons`}</span> <ChevronDown aria-hidden />
    </>
  );
  const menu = isScenario ? ScenarioMenu : LessonMenu;
  return (
    <header className="lesson-header">
      <h2 className="lesson-title">{scenarioText(title)}</h2>
      {/* The browser's menu prints at once, and drawing a handout takes seconds. */}
      {countStops(script) > 0 && (
        <p className="lesson-print">
          {t`Print a handout`}: {shortcutText('$mod+p')}
        </p>
      )}
      <LazyMenu key={`${isScenario}`} menu={menu} className="button bare lesson-list" content={buttonContent} />
      {isPresenting && (
        <Button
          className="bare icon"
          aria-label={t`Leave the presentation`}
          title={t`Leave the presentation  Esc`}
          onClick={() => setPresenting(false)}
        >
          <X aria-hidden />
        </Button>
      )}
    </header>
  );
}
