// Starts to keep the user's runs and first tries. Loading this module does that, and the build puts it into the file
// that opens links and areas (scripts/build/parts.ts). So it starts with whichever download of that file succeeds.
import { watchFirstTries } from '../../lessons/firstTries.ts';
import { watchPresentedQuiz } from '../../lessons/presentedQuiz.ts';
import { pageStore } from '../../store/store.ts';
import { watchVisits } from '../history/visits.ts';
import { pageOpened } from '../pageOpened.ts';
import { backgroundEngine } from '../pageSession.ts';

void pageOpened.then(() => {
  watchFirstTries(pageStore, backgroundEngine);
  watchPresentedQuiz();
  watchVisits();
});
