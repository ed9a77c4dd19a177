// Loads a view with the translation of the questions. If that fails, they're shown in English.

import type { ComponentType } from 'react';
import { loadQuestionTexts } from '../../translations/load.ts';
import { type LazyView, lazyView } from './lazyView.ts';

export const lazyWithQuestions = (load: () => Promise<{ default: ComponentType<object> }>): LazyView<object> =>
  lazyView(async () => {
    const [view] = await Promise.all([load(), loadQuestionTexts().catch(() => {})]);
    return view;
  });
