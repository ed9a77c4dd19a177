// The menu of all lessons, grouped by path and chapter, with the finished lessons ticked.

import { MenuButton, MenuGroup, MenuGroupLabel, MenuItem, MenuItemRadio, MenuProvider } from '@ariakit/react';
import { Check } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { DRAW_LESSON_ID } from '../../../content/drawings.ts';
import type { Chapter, LearningPath } from '../../../content/lessons/lesson.ts';
import { MAIN_PATH, PATHS, quizId } from '../../../content/lessons/lessons.ts';
import { chapterMinutes } from '../../../content/lessons/minutes.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { t } from '../../../translations/translate.ts';
import { runAction } from '../../actions/action.ts';
import { DRAW_LESSON_ACTION, DRAW_LOGS_ACTION, PRACTICE_ACTION } from '../../actions/pageActions.ts';
import { openLesson, openQuiz } from '../../lessons/openLesson.ts';
import { currentLessonId } from '../../lessons/route.ts';
import { finishedQuiz, storedQuiz } from '../../lessons/storedQuiz.ts';
import { readLessonProgress } from '../../store/saved/progress.ts';
import { selectIsSheetOpen } from '../../store/selectors.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';
import './lessonMenu.css';

/** Returns a chapter's menu items: its lessons, then its quiz. */
const itemsOf = (chapter: Chapter) => [
  ...chapter.lessons.map(({ id, title, summary }) => ({ id, title: scenarioText(title), summary: t(summary) })),
  ...(chapter.hasNoQuiz
    ? []
    : [
        {
          id: quizId(chapter),
          title: t`Test yourself`,
          summary: t`Each try has other numbers. Get all answers right to earn the tick.`,
        },
      ]),
];

const selectOpenLessonId = (state: PageState) => (selectIsSheetOpen(state) ? '' : (currentLessonId(state) ?? ''));

/** Starts open, because the menu is loaded lazily on the first click. `children` is the button's content. */
export default function LessonMenu(props: { readonly className: string; readonly children: ReactNode }) {
  const lesson = usePage(selectOpenLessonId);
  // Opening the menu renders it again, so that it has the ticks that were earned since.
  const [isOpen, setOpen] = useState(true);
  const { finished } = readLessonProgress();
  return (
    <MenuProvider open={isOpen} setOpen={setOpen} values={{ lesson }} defaultActiveId={lesson}>
      <MenuButton {...props} />
      <ButtonMenu
        className="lesson-menu more-below"
        aria-label={t`Lessons`}
        getAnchorRect={(button) => button?.parentElement?.getBoundingClientRect() ?? null}
      >
        <div className="lesson-columns">
          {PATHS.flatMap((path) =>
            path.chapters.map((chapter) => (
              <Group key={chapter.id} path={path} chapter={chapter} finished={finished} />
            )),
          )}
          <DrawnLogsGroup finished={finished} />
        </div>
      </ButtonMenu>
    </MenuProvider>
  );
}

function DrawnLogsGroup({ finished }: { readonly finished: readonly string[] }) {
  return (
    <MenuGroup>
      <MenuGroupLabel className="lesson-path">{t`Exam questions about logs`}</MenuGroupLabel>
      {[DRAW_LESSON_ACTION, PRACTICE_ACTION, DRAW_LOGS_ACTION].map((action) => (
        <MenuItem key={action.id} className="menu-item" onClick={() => void runAction(action)}>
          {t(action.label)}
          {action === DRAW_LESSON_ACTION && finished.includes(DRAW_LESSON_ID) && (
            <Check aria-label={t`Finished [as a lesson]`} />
          )}
        </MenuItem>
      ))}
    </MenuGroup>
  );
}

interface GroupProps {
  readonly path: LearningPath;
  readonly chapter: Chapter;
  readonly finished: readonly string[];
}

function Group({ path, chapter, finished }: GroupProps) {
  const minutes = chapterMinutes(chapter);
  return (
    <MenuGroup>
      {chapter === path.chapters[0] && (
        <p className="lesson-path" role="presentation">
          {path === MAIN_PATH ? t`The main path: ${t(path.title)}` : t`A further path: ${t(path.title)}`}
        </p>
      )}
      <MenuGroupLabel className="heading menu-heading">
        {t(chapter.title)}{' '}
        <span
          className="lesson-minutes"
          title={t`This chapter takes about ${minutes} minutes.`}
        >{t`${minutes} min`}</span>
      </MenuGroupLabel>
      {itemsOf(chapter).map(({ id, title, summary }) => (
        <MenuItemRadio
          key={id}
          id={id}
          className="menu-item"
          name="lesson"
          value={id}
          title={summary}
          hideOnClick
          onClick={() => void openLesson(id)}
        >
          {title}
          {finished.includes(id) && <Check aria-label={t`Finished [as a lesson]`} />}
        </MenuItemRadio>
      ))}
      <LastScore id={quizId(chapter)} />
    </MenuGroup>
  );
}

/** Leads to a quiz's finished attempt while a later one is under way. */
function LastScore({ id }: { readonly id: string }): ReactNode {
  const finished = storedQuiz(id)?.stop && finishedQuiz(id);
  if (!finished) return null;
  return (
    <MenuItem className="menu-item" onClick={() => void openQuiz(id, finished)}>
      {t`Your last score, to hand in`}
    </MenuItem>
  );
}
