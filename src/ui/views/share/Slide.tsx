// The content of an exported image or video: a caption, the cluster and the logs. Its size is the same on every screen.
import type { ReactNode, Ref } from 'react';
import { countStops } from '../../../model/scenario/director.ts';
import { serversOf, type World } from '../../../model/world.ts';
import { choiceText, scenarioText } from '../../../translations/scenarioText.ts';
import { worldCaption } from '../../../wording/captions/caption.ts';
import { scriptCaption } from '../../../wording/captions/scriptCaption.ts';
import { noBreakBeforeUnits } from '../../../wording/text/amounts.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import { rootFontScale, useSize } from '../../browser/useSize.ts';
import { ScenePicture, WhySlide } from '../../lazy/LazyScreens.tsx';
import { LogBoard, PictureText, Stage } from '../../lazy/LazyViews.tsx';
import { isBetweenStops, lessonState } from '../../lessons/lesson.ts';
import { useLessonScene } from '../../lessons/useLessonScene.ts';
import { selectIsLesson, selectScenario, selectWorld } from '../../store/selectors.ts';
import { notesAtMoment } from '../../store/shared.ts';
import { type PageState, type PageStore, StoreContext, usePage } from '../../store/store.ts';
import { textWidth } from '../../theme/textWidth.ts';
import { SLIDE_SIZE_PX } from './picture.ts';
import './slide.css';

interface Props {
  readonly store: PageStore;
  /** The world of the last frame. The layout is based on this world, so that nothing jumps in a video. */
  readonly last: World;
  /** The slide shows the open answer to "Why?", and grows if that is long. */
  readonly isWhy: boolean;
  readonly ref: Ref<HTMLDivElement>;
}

/** A picture is saved only when its slide has none of these. */
export const SLIDE_LOADING = <div className="slide-loading" />;

export function Slide({ store, last, isWhy, ref }: Props) {
  if (!isWhy && selectIsLesson(store.getState())) {
    return (
      <SlideFrame className="slide of-lesson" ref={ref}>
        <StoreContext value={store}>
          <LessonContent last={last} />
        </StoreContext>
      </SlideFrame>
    );
  }
  return (
    <SlideFrame className={isWhy ? 'slide of-causes' : 'slide'} ref={ref}>
      <StoreContext value={store}>{isWhy ? <WhyContent /> : <Content last={last} />}</StoreContext>
    </SlideFrame>
  );
}

/** The slide is scaled down to the width of its container. */
export function SlideFrame({
  className,
  ref,
  children,
}: Pick<Props, 'ref'> & { readonly className: string; readonly children: ReactNode }) {
  const [room, { width }] = useSize<HTMLDivElement>();
  const style = { '--scale': width / (SLIDE_SIZE_PX.width * rootFontScale()) };
  return (
    <div className="slide-room" ref={room} inert aria-hidden>
      <div className={className} ref={ref} style={style}>
        {children}
      </div>
    </div>
  );
}

function WhyContent() {
  const { title } = usePage(selectScenario);
  return (
    <>
      <WhySlide fallback={SLIDE_LOADING} />
      <p className="slide-foot">{scenarioText(title)}</p>
    </>
  );
}

/** A lesson's text, beside the picture that the screen has for it. */
export function LessonContent({ last }: Pick<Props, 'last'>): ReactNode {
  const world = usePage(selectWorld) ?? last;
  const { title, script } = usePage(selectScenario);
  const sentence = usePage(sentenceOf);
  const scene = useLessonScene(last);
  const hides = scene.hides.filter((what) => what !== 'messages' || world === last);
  const { stop, phase, total } = lessonState(world, countStops(script));
  const question = phase !== 'left' && stop?.action.do === 'question' ? stop.action : null;
  return (
    <>
      <div className="slide-text">
        <p>{noBreakBeforeUnits(question ? scenarioText(question.text) : sentence)}</p>
        {question?.choices.map(({ text, because }, i) => (
          <div key={text} className={i === stop?.right ? 'slide-choice right' : 'slide-choice'}>
            {choiceText(text, question.text)}
            {i === stop?.right && because && <p>{scenarioText(because)}</p>}
          </div>
        ))}
      </div>
      <div className="slide-picture">
        <PictureText scene={{ ...scene, hides }} />
        <ScenePicture world={world} scene={{ ...scene, hides }} />
      </div>
      <p className="slide-foot">
        <span>{scenarioText(title)}</span>
        {stop && <span className="number">{`${stop.number}/${total}`}</span>}
      </p>
    </>
  );
}

function Content({ last }: Pick<Props, 'last'>) {
  const world = usePage(selectWorld) ?? last;
  const { title } = usePage(selectScenario);
  const sentence = noBreakBeforeUnits(usePage(sentenceOf));
  const time = usePage(({ shownAt }) => secondsText(shownAt));
  const scene = useLessonScene(last);
  const servers = serversOf(last);
  const rows = servers.filter(({ group }) => group === servers.at(-1)?.group).length;
  const hasLogs = servers.some(({ raft: { log } }) => log.base + log.entries.size > 0);
  const widthEm = textWidth(sentence, 1, { weight: 650 });
  const length = widthEm > MAX_TEXT_EM.medium ? ' longest' : widthEm > MAX_TEXT_EM.large ? ' long' : '';
  return (
    <>
      <p className={`slide-sentence${length}`}>{sentence}</p>
      <Stage
        fallback={SLIDE_LOADING}
        mode="lesson"
        hides={scene.hides.filter((what) => what !== 'messages' || world === last)}
      />
      <PictureText scene={{ ...scene, shown: hasLogs ? 'both' : 'servers', figures: [] }} />
      {hasLogs && (
        <div className="slide-logs" style={{ '--rows': rows }}>
          <LogBoard fallback={SLIDE_LOADING} world={world} scene={{ ...scene, shown: 'both' }} />
        </div>
      )}
      <p className="slide-foot">
        <span>{scenarioText(title)}</span>
        <span className="number">{time} s</span>
      </p>
    </>
  );
}

/** The text width that fits into two lines of the large font, and into three of the medium one. */
const MAX_TEXT_EM = { large: 70, medium: 150 };

/** Returns a user's note, or the lesson's or scenario's caption while it applies, otherwise a description of the cluster's state. */
function sentenceOf(page: PageState): string {
  const { world, scenario, shownAt } = page;
  const [note] = notesAtMoment(page);
  if (note) return `“${note.action.text}”`;
  if (world === null) return '';
  const state = lessonState(world, countStops(scenario.script));
  const { phase, stop } = state;
  if (phase === 'ask' && stop) return scenarioText(stop.action.text);
  const isOfScript = phase !== 'answered' && !isBetweenStops(state, world);
  return (isOfScript ? scriptCaption(world) : null) ?? worldCaption(world, Math.floor(shownAt)).title;
}
