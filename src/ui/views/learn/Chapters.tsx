// Which lesson this is, and the way to all others: the chapters, with what the reader has finished.
import { MenuButton, MenuGroup, MenuGroupLabel, MenuItemRadio, MenuProvider } from '@ariakit/react';
import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { CHAPTERS } from '../../../content/lessons/lessons.ts';
import { openLesson, quizId } from '../../lessons/openLesson.ts';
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
      </ButtonMenu>
    </MenuProvider>
  );
}
