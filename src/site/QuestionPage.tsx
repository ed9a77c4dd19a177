// The page of a question, which is the playground at its answer, and the index of all questions.

import { Fragment } from 'react';
import { loadJobBook } from '../content/books/books.ts';
import type { Question, Topic } from '../content/questions/question.ts';
import { TOPICS } from '../content/questions/questions.ts';
import { findClip } from '../engine/trials/findClip.ts';
import type { Answer } from '../faq/answer.ts';
import { answerOf } from '../faq/answer.ts';
import { encodeQuestionLink } from '../links/questionLink.ts';
import { QUESTIONS_PATH, questionPath } from '../links/staticPages.ts';
import type { FoundClip } from '../model/scenario/clip.ts';
import { serversOf } from '../model/world.ts';
import { t } from '../translations/translate.ts';
import { pictureOf } from '../ui/answers/picture.ts';
import { scheduleOf, segmentAt, timeAt } from '../ui/answers/schedule.ts';
import { sheetOfAnswer } from '../ui/app/openAnswer.ts';
import { sceneOfParts } from '../ui/lessons/sceneSpec.ts';
import { textWidth } from '../ui/theme/textWidth.ts';
import { OpenChart } from '../ui/views/chart/Chart.tsx';
import { AnswerScreen } from '../ui/views/learn/AnswerScreen.tsx';
import { type LinkItem, LinkList } from './Parts.tsx';
import { type PosterScreen, WithState } from './Poster.tsx';
import type { PlayerPage, StaticPage } from './page.ts';

const questionLinkItem = ({ id, question }: Question): LinkItem => ({ title: t(question), href: questionPath(id) });

const topicAnchor = (topic: Topic): string => `topic-${TOPICS.indexOf(topic) + 1}`;

/** Estimates the height of an answer's texts and buttons on a phone, in px, from the sizes in answerScreen.css. */
function textHeightOf({ question, text, source, links, clip }: Answer): number {
  const height = (words: string, size: number): number => Math.ceil(textWidth(words, size) / 350) * size * 1.35;
  const line = Math.max(0, ...(clip?.stops ?? []).map((stop) => height(stop.line, 15)));
  const small = height(links.map(({ title }) => title).join(' '), 13) + (clip?.bugs.length ? 40 : 0);
  return Math.round(Math.min(400, 79 + height(question, 17) + height(`${text} ${source?.title}`, 14) + line + small));
}

const ignore = (): void => {};

/** A clip stands at its beginning, where the live page starts to play it. A chart has no dots yet. */
function screenOf(answer: Answer, found: FoundClip | null): PosterScreen {
  const sheet = sheetOfAnswer(answer);
  const screen = { state: { screen: { kind: 'sheet', sheet } }, logRows: 0, textHeight: textHeightOf(answer) } as const;
  if (sheet.kind === 'chart') return { ...screen, view: <OpenChart sheet={sheet} answer={answer} /> };
  const props = {
    answer,
    problem: null,
    onDrag: ignore,
    onStop: ignore,
    onToggle: ignore,
    onBack: null,
    onTry: ignore,
  };
  if (!answer.clip || !found) return { ...screen, view: <AnswerScreen {...props} frame={null} /> };
  const segment = segmentAt(scheduleOf(found), 0);
  const { scene, state } = pictureOf(answer.clip, found, segment);
  const view = (
    <WithState state={{ ...state, shownAt: timeAt(segment, 0), playing: segment.speed > 0 }}>
      <AnswerScreen
        {...props}
        frame={{ scene, stop: segment.stop, isAtStop: segment.isAtStop, share: 0, isPlaying: true }}
      />
    </WithState>
  );
  return { ...screen, view, logRows: scene.shown === 'both' ? serversOf(state.world).length : 0 };
}

/** Runs the question's clip, and returns a function that builds its page in the current language. */
export async function questionPage(row: Question): Promise<() => PlayerPage> {
  const { clip } = answerOf(row);
  const found = clip && findClip(clip.scenario, clip, await loadJobBook(clip.scenario.setup));
  const figures = clip?.stops.some(({ show }) => sceneOfParts(show, []).figures) ? (['figures'] as const) : [];
  return () => {
    const answer = answerOf(row);
    return {
      path: questionPath(row.id),
      title: answer.question,
      description: answer.text,
      link: encodeQuestionLink(row.id),
      parts: row.chart ? ['links', 'chart'] : [clip?.scenario.setup.job ? 'job' : 'verdicts', 'answer', ...figures],
      screen: screenOf(answer, found),
      lines: answer.clip?.stops.map(({ line }) => line) ?? [],
      answer,
    };
  };
}

export function questionsPage(): StaticPage {
  const title = t`Questions about Raft`;
  const description = t`Short answers to what people ask about Raft. Most come with a run in which you can watch the answer happen.`;
  return {
    path: QUESTIONS_PATH,
    title,
    description,
    body: (
      <>
        <h1>{title}</h1>
        <p className="lead">{description}</p>
        <nav className="topics">
          {TOPICS.map((topic) => (
            <a key={topicAnchor(topic)} href={`#${topicAnchor(topic)}`}>
              {t(topic.title)}
            </a>
          ))}
        </nav>
        {TOPICS.map((topic) => (
          <Fragment key={topicAnchor(topic)}>
            <h2 id={topicAnchor(topic)}>{t(topic.title)}</h2>
            <LinkList items={topic.questions.map(questionLinkItem)} />
          </Fragment>
        ))}
      </>
    ),
  };
}
