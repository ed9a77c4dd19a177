// A lesson on paper: each stop with its picture, and the answers at the end.

import type { ReactNode } from 'react';
import { asLectureLink } from '../../../links/lectureLink.ts';
import { encodeLink } from '../../../links/link.ts';
import { firstStopLink } from '../../../links/studentLink.ts';
import { countStops, type LessonStop } from '../../../model/scenario/director.ts';
import { choiceText, scenarioText } from '../../../translations/scenarioText.ts';
import { currentLanguage, t } from '../../../translations/translate.ts';
import { urlWithFragment } from '../../app/permalink.ts';
import { selectIsSourceHidden } from '../../lessons/hiddenSource.ts';
import { linkWithLanguage } from '../../store/singleFile.ts';
import type { PageState } from '../../store/store.ts';

/** A question has a second picture for its answer, in which `stop.right` is set. */
export interface StopPicture {
  readonly stop: LessonStop;
  readonly url: string;
  readonly alt: string;
  /** The story of a stop that shows it, or else null. */
  readonly story: ReactNode;
}

/** Nobody types a longer link. It can still be clicked in a PDF. */
const MAX_PRINTED_LINK_CHARS = 160;

const letterOf = (choice: number): string => String.fromCharCode('A'.charCodeAt(0) + choice);

export function Handout({
  page,
  pictures,
}: {
  readonly page: PageState;
  readonly pictures: readonly StopPicture[];
}): ReactNode {
  const link = firstStopLink(page.scenario, page.preset);
  const url = urlWithFragment(`#${encodeLink(selectIsSourceHidden(page) ? link : asLectureLink(link))}`);
  // Its readers should find the words of their paper.
  const address = currentLanguage() === 'en' ? url : linkWithLanguage(url, currentLanguage());
  const stops = pictures.filter(({ stop }) => stop.right === null);
  const answers = pictures.filter(({ stop }) => stop.right !== null);
  return (
    <>
      <header>
        <h1>{scenarioText(page.scenario.title)}</h1>
        <a href={address}>{address.length > MAX_PRINTED_LINK_CHARS ? t`Open in Raft Playground` : address}</a>
        {stops.length < countStops(page.scenario.script) && (
          <p>{t`This handout ends at your first open question or goal.`}</p>
        )}
      </header>
      {stops.map((picture) => (
        <Stop key={picture.url} {...picture} />
      ))}
      {answers.length > 0 && <h2>{t`Answers [as in a handout]`}</h2>}
      {answers.map((picture) => (
        <Stop key={picture.url} {...picture} />
      ))}
    </>
  );
}

function Stop({ stop: { number, action, right }, url, alt, story }: StopPicture): ReactNode {
  // An answer is below the heading of all answers.
  const Heading = right === null ? 'h2' : 'h3';
  return (
    <section className={action.do === 'question' && right === null ? 'paper-question' : undefined}>
      <div>
        <Heading>
          {number} {action.do === 'goal' && t`Your turn`}
        </Heading>
        {right === null && story}
        <p>{scenarioText(action.text)}</p>
        {action.do === 'question' &&
          action.choices.map(
            ({ text, because }, i) =>
              (right === null || right === i) && (
                <div key={text} className="paper-choice">
                  <b>{letterOf(i)}</b>
                  <p>{choiceText(text, action.text)}</p>
                  {right === i && because && <p>{scenarioText(because)}</p>}
                </div>
              ),
          )}
        {right !== null && story}
      </div>
      <img src={url} alt={alt} />
    </section>
  );
}
