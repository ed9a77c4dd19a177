// Decides which link the address bar has for what the page shows.
import { encodeLink } from '../../../links/link.ts';
import { encodeSheetLink } from '../../../links/sheetLink.ts';
import { studentLink } from '../../../links/studentLink.ts';
import { isForStudents } from '../../../scenario/forStudents.ts';
import { selectIsSourceHidden } from '../../lessons/hiddenSource.ts';
import { selectArea, selectOpenSheet } from '../../store/selectors.ts';
import type { PageState } from '../../store/store.ts';
import { sharedLink } from '../permalink.ts';

/** Keeps the browser's history small, and the address one that can be copied whole. Share also offers longer links. */
export const MAX_ADDRESS_CHARS = 16_000;

/** Returns the URL's fragment, with its `#`. It's empty while the run moves, and for what no link can show. */
export function addressFragment(state: PageState): string {
  const link = linkOf(state);
  return link === null || link.length > MAX_ADDRESS_CHARS ? '' : `#${link}`;
}

function linkOf(state: PageState): string | null {
  const { world, recording, isPreview, playing, searching, scenario, preset } = state;
  const sheet = selectOpenSheet(state);
  if (sheet) return encodeSheetLink(sheet);
  if (world === null || selectArea(state) === 'debug' || recording !== null || isPreview) return null;
  // Homework keeps the link that the teacher gave out. A chapter's test has no link, because its text has the answers.
  if (isForStudents(scenario)) return encodeLink(studentLink(scenario, preset));
  return selectIsSourceHidden(state) || playing || searching !== null ? null : encodeLink(sharedLink(state));
}
