// Reads a typed text as a command or a condition of the scenario language.

import { hasChinese } from '../../../faq/terms.ts';
import { machineData } from '../../../model/kv/kv.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { serversOf } from '../../../model/world.ts';
import { parseCommand } from '../../../scenario/parse.ts';
import { printCommand } from '../../../scenario/printCommand.ts';
import { parseTrigger } from '../../../scenario/triggers.ts';
import { t } from '../../../translations/translate.ts';
import { syntaxErrorText } from '../../../wording/scenario/errors.ts';
import { addBreakpoint } from '../../actions/breakpoints.ts';
import { freeClerk } from '../../actions/clientActions.ts';
import { parseRequest } from '../../actions/typedRequest.ts';
import { session } from '../../app/pageSession.ts';
import { selectSelectedNode } from '../../store/selectors.ts';
import { pageStore } from '../../store/store.ts';
import { conditionErrorText } from '../../widgets/condition/errorText.ts';
import type { Result } from './result.ts';

const UNTIL = /^\s*(run\s+)?until\s+/i;
const FIELD = /^\s*n\d+\.\w/i;

/** Signs of the scenario language: `until`, a process such as `n3`, a comparison, or a call such as `put x 1`. */
const CODE = /^\s*(run\s+)?until\s|\b[ncw]\d+\b|[<>=]|^\s*(put|get|append) (?!a \w+ \w)\w\b/i;

const QUESTION =
  /[?？]|\b(why|what|how|when|where|who|which|can|could|should|will|would|does|do|did|if)\b|^\s*(is|are)\b/i;

export const looksLikeCode = (typed: string): boolean =>
  CODE.test(typed) && !QUESTION.test(typed) && !hasChinese(typed);

/** Searches that would parse as requests. */
const NO_REQUEST = /^\s*(append entr(y|ies)|append only|get started|get elected|\w+ (vs|or|and|和))(\s|$)|[?？]\s*$/i;
const REQUEST_START = /^\s*(c\d+\s+)?(put|get|append|cas|vput)\s/i;
/** A short text that can hardly be anything but a write. */
const SHORT_WRITE = /^\s*(put|cas)(\s+\w+){1,3}\s*$/i;

function isStored(key: string): boolean {
  const { world } = pageStore.getState();
  return world !== null && serversOf(world).some(({ machine }) => Object.hasOwn(machineData(machine), key));
}

/** Reads a request such as `put color red`, for the picked client or else a free one. */
function typedRequest(typed: string, setup: Setup): ReturnType<typeof parseRequest> | null {
  if (setup.clerks === 0 || NO_REQUEST.test(typed)) return null;
  const state = pageStore.getState();
  const picked = selectSelectedNode(state);
  const request = parseRequest(typed, (picked?.kind === 'clerk' ? picked : freeClerk(state.world))?.id ?? 'c1', setup);
  if (typeof request === 'string' || request.call.type !== 'delete') return request;
  // `delete server` and `delete entries` are searches, unless there is such a key.
  return isStored(request.call.key) ? request : null;
}

export function typedCommand(typed: string, setup: Setup): Result[] {
  const read = parseCommand(typed.trim(), setup);
  const command = read.ok ? read.command : typedRequest(typed, setup);
  if (command === null || typeof command === 'string') return [];
  return [{ id: 'typed', kind: t`Command`, label: printCommand(command), run: () => void session.perform(command) }];
}

/** Whether a request could as well be a search, like `get link`: it names neither a client nor a key that the store has. */
export function mayBeSearch(typed: string, setup: Setup): boolean {
  if (looksLikeCode(typed) || /^\s*c\d+\s/.test(typed) || parseCommand(typed.trim(), setup).ok) return false;
  const request = typedRequest(typed, setup);
  return request !== null && typeof request !== 'string' && 'key' in request.call && !isStored(request.call.key);
}

const readCondition = (typed: string, setup: Setup) =>
  parseTrigger(typed.replace(UNTIL, '').trim(), { setup, script: pageStore.getState().scenario.script });

/** Returns a result that adds a breakpoint and runs to it, if the text is a condition. The word `until` is optional. */
export function typedCondition(typed: string, setup: Setup): Result[] {
  const read = readCondition(typed, setup);
  if (!read.ok) return [];
  const condition = read.text;
  const run = () => void (addBreakpoint(condition) && session.runToBreakpoint(true, condition));
  return [{ id: 'typed-condition', kind: t`Time`, label: t`Run until ${condition}`, run }];
}

/** Returns the parser's error if the text is a command with a mistake. A question never is. */
export function commandMistake(typed: string, setup: Setup): string | null {
  const isRequest = looksLikeCode(typed) ? REQUEST_START.test(typed) : SHORT_WRITE.test(typed) && !QUESTION.test(typed);
  const request = isRequest ? typedRequest(typed, setup) : null;
  if (typeof request === 'string') return request;
  if (!looksLikeCode(typed)) return null;
  if (UNTIL.test(typed) || FIELD.test(typed)) {
    const condition = readCondition(typed, setup);
    return condition.ok ? null : conditionErrorText(condition.error);
  }
  const read = parseCommand(typed.trim(), setup);
  if (read.ok) return null;
  const { error } = read;
  const isUnknownWord = error.code === 'unexpected' && error.wanted === 'command' && error.meant.length === 0;
  return isUnknownWord ? null : syntaxErrorText(error);
}
