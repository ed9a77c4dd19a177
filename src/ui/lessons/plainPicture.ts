// The first lesson's readers know none of Raft's words, so its picture prints only those that its texts explain.
import { stopsOf } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import { FIRST_LESSON } from '../app/firstScenario.ts';

const { script: FIRST_SCRIPT } = FIRST_LESSON.scenario;
const FIRST_TEXTS = stopsOf(FIRST_SCRIPT).map(({ text }) => text);

/**
 * Whether to leave out the names of messages, the cards of votes and of the logs, and the legend. The texts identify the lesson,
 * because a handout or a copy has no id. Once the reader has left the lesson's run, nothing is left out.
 */
export const isPlainPicture = ({ script, director }: World): boolean =>
  director.handStep === null &&
  script.length === FIRST_SCRIPT.length &&
  stopsOf(script)
    .map(({ text }) => text)
    .join() === FIRST_TEXTS.join();
