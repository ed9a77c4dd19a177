// Which lesson this is, and the way to all others: the chapters, with what the reader has finished.
import { MenuButton, MenuGroup, MenuGroupLabel, MenuItem, MenuItemRadio, MenuProvider } from '@ariakit/react';
import { Check, PenLine } from 'lucide-react';
import type { ReactNode } from 'react';
import { CHAPTERS } from '../../../content/lessons/lessons.ts';
import { runAction } from '../../actions/action.ts';
import { WRITE_LESSON } from '../../actions/pageActions.ts';
import { openLesson, quizId } from '../../lessons/openLesson.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { readProgress } from '../../store/progress.ts';
import { selectPreset } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { ButtonMenu } from '../../widgets/ButtonMenu.tsx';

const QUIZ = 'Questions about a run that nobody has seen before.';

/** The button and its menu, open at once: it's loaded when it's first asked for. `children` is the button's look. */
export default function Chapters(props: { readonly className: string; readonly children: ReactNode }) {
  const lesson = usePage(selectPreset) ?? '';
  const { finished } = readProgress();
  return (
    <MenuProvider defaultOpen values={{ lesson }} defaultActiveId={lesson}>
      <MenuButton {...props} />
      <ButtonMenu className="lesson-menu more-below" aria-label="Lessons">
        {CHAPTERS.map(({ id, title, lessons }) => (
          <MenuGroup key={id}>
            <MenuGroupLabel className="heading menu-heading">{title}</MenuGroupLabel>
            {[...lessons, { id: quizId(id), title: 'Test yourself', summary: QUIZ }].map((one) => (
              <MenuItemRadio
                key={one.id}
                id={one.id}
                className="menu-item"
                name="lesson"
                value={one.id}
                hideOnClick
                onClick={() => void openLesson(one.id)}
              >
                <span>
                  <h3>{one.title}</h3>
                  <p>{one.summary}</p>
                </span>
                {finished.includes(one.id) && <Check aria-label="Finished" />}
              </MenuItemRadio>
            ))}
          </MenuGroup>
        ))}
        {!isEmbedded && (
          <MenuItem className="menu-item" onClick={() => void runAction(WRITE_LESSON)}>
            <span>
              <h3>{WRITE_LESSON.label}</h3>
              <p>Your own stops, questions and goals, as a link for students.</p>
            </span>
            <PenLine aria-hidden />
          </MenuItem>
        )}
      </ButtonMenu>
    </MenuProvider>
  );
}
