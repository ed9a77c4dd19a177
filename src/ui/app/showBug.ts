// Runs the shortest scenario that shows a bug.
import { bugScenario } from '../../content/bugs/bugScripts.ts';
import type { BugId } from '../../model/setup.ts';
import { BUG_TEXTS } from '../../wording/bugs.ts';
import { playText } from './playText.ts';

export const showBug = (bug: BugId): Promise<void> => playText(bugScenario(bug, BUG_TEXTS[bug]));
