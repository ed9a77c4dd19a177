// The history of texts for the page's run. It needs the parser, so it starts with the browser's history, not with the page.
import { session } from '../app/pageSession.ts';
import { createScriptHistory, type ScriptHistory } from './scriptHistory.ts';

export const scriptHistory: ScriptHistory = createScriptHistory(session);
