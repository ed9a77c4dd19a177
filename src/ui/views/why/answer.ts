// Asks the engine the open question, and keeps its answer for the page and for an exported picture.
import { createStore } from 'zustand/vanilla';
import type { StepIndex } from '../../../model/base/ids.ts';
import { t } from '../../../translations/translate.ts';
import type { Explanation, OtherFuture } from '../../../wire/why.ts';
import { session } from '../../app/pageSession.ts';
import { MAX_LINK_STEPS } from '../../app/permalink.ts';
import { currentCursor } from '../../session/requests.ts';
import { selectArea } from '../../store/selectors.ts';
import { pageStore, type Selection } from '../../store/store.ts';
import { replyErrorText } from '../../workers/remote.ts';

export type Question = Extract<Selection, { kind: 'event' }>;

export interface Answer {
  readonly question: Question | null;
  readonly explanation: Explanation | null;
  /** The future without the question's lost message. */
  readonly future: OtherFuture | null;
  /** Why the explanation or the future is missing. */
  readonly problem: string | null;
}

export const NO_ANSWER: Answer = { question: null, explanation: null, future: null, problem: null };

export const answerStore = createStore<Answer>()(() => NO_ANSWER);

/** An answer is dropped if the user has asked something else in the meantime. */
export async function fetchAnswer(question: Question): Promise<void> {
  const answer = await answerTo(question);
  if (pageStore.getState().selection === question) answerStore.setState({ ...NO_ANSWER, question, ...answer });
}

/** A link to one of a picture's earlier steps has run only that far. A lesson would take the move for the reader's. */
async function runAhead(step: StepIndex): Promise<void> {
  const state = pageStore.getState();
  if (selectArea(state) === 'learn' || step > MAX_LINK_STEPS) return;
  await session.seek({ step });
  if (pageStore.getState().selection === state.selection) await session.seek(currentCursor(state));
}

async function answerTo({ ref: event, lost }: Question): Promise<Partial<Answer>> {
  if (event.step > pageStore.getState().headStep) await runAhead(event.step);
  if (event.step > pageStore.getState().headStep) return { problem: t`It hasn’t happened yet at this moment.` };
  const why = await session.askWhy({ type: 'why', event });
  const explanation = why.type === 'why' ? why.explanation : null;
  if (!explanation)
    return {
      problem: replyErrorText(why) ?? t`This run has no such event. Close this, and pick one from the list of events.`,
    };
  if (!lost) return { explanation };
  const whatIf = await session.askWhy({ type: 'whatIf', event, lost });
  const future = whatIf.type === 'whatIf' ? whatIf.future : null;
  if (!future)
    return {
      explanation,
      problem: replyErrorText(whatIf) ?? t`The message ${lost} can’t be lost here. Pick another one.`,
    };
  await session.seek(currentCursor(pageStore.getState())); // the reply brings the new branch
  return { explanation, future };
}
