// The script of the page's run. Load it lazily, because it needs the parser.

import { backgroundEngine, session } from '../app/pageSession.ts';
import { createLiveScript, type LiveScript } from './liveScript.ts';
import { scriptHistory } from './pageHistory.ts';

export const liveScript: LiveScript = createLiveScript(session, scriptHistory, backgroundEngine.runLines);
