// How long the search takes to build its index, and to answer.
import { QUESTIONS } from '../src/content/questions/questions.ts';
import { allEntries } from '../src/faq/entries.ts';
import { createIndex } from '../src/faq/entryIndex.ts';
import { loadFaq } from '../src/faq/faq.ts';
import { loadQuestionWordings, withQuestionWordings } from '../src/faq/questionWordings.ts';
import { t } from '../src/translations/translate.ts';
import { type Benchmark, percentile95, timed } from './row.ts';

export const index: Benchmark = {
  name: 'questions, building the index',
  budget: 905,
  unit: 'ms',
  isAlone: true,
  async run() {
    const wordings = await loadQuestionWordings('en');
    return timed(() => void createIndex([withQuestionWordings(allEntries(), wordings)]));
  },
};

export const answer: Benchmark = {
  name: 'questions, an answer, 95th percentile',
  budget: 28.2,
  unit: 'ms',
  async run() {
    const faq = await loadFaq('en');
    return percentile95(QUESTIONS.map(({ question }) => timed(() => void faq.ask(t(question)))));
  },
};
