// A plain picture is for readers who know none of Raft's words, such as those of the first lesson.
import { stopsOf } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import { verbatim } from '../../translations/translate.ts';

/** Links and homework still open revision lVhZ of the first lesson, which is plain without saying so. Only it has this stop. */
const STOP_OF_PLAIN_REVISION = verbatim`The leader sends it the snapshot instead. Once again, all five agree: x = 7.`;

/**
 * Whether to leave out the names of messages, the entries' terms, the cards of votes and of the logs, and the legend. `plain` in
 * any `show` line asks for that in the whole lesson. Once the reader has left the lesson's run, nothing is left out.
 */
export const isPlainPicture = ({ script, director }: World): boolean =>
  director.handStep === null &&
  stopsOf(script).some(({ show, text }) => show?.includes('plain') || text === STOP_OF_PLAIN_REVISION);
