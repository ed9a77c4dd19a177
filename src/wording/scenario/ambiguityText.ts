// Names the choices for a line that has more than one reading, and so gets no correction.
import type { Ambiguity } from '../../scenario/readings/proposal.ts';
import { type AimedCommand, UNDO_SELECTORS } from '../../scenario/undoCommands.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';

export function ambiguityText(ambiguity: Ambiguity): string {
  switch (ambiguity.code) {
    case 'which-server':
      return aimedCommandText(ambiguity.command);
    case 'second-draw': {
      const { noun } = ambiguity;
      const draw = verbatim`any ${noun}`;
      const several = verbatim`any 2 ${noun}s`;
      return sentences(
        t`“${draw}” chooses again in each line, and “${several}” chooses two at once.`,
        sameServerText(noun),
      );
    }
    case 'old-leader': {
      const keep = verbatim`let old = leader`;
      const { check } = ambiguity;
      return t`The leader may have changed by now. Write “${keep}” above the fault, and “${check}” here.`;
    }
    case 'initial-member': {
      const { server, changeRole, addSpare } = ambiguity;
      return sentences(
        t`${server} is a member from the start. To change its role, write “${changeRole}”.`,
        addSpare && addSpareText(addSpare.line, addSpare.setupLine),
      );
    }
    case 'side-by-side': {
      const { first, second } = ambiguity;
      return t`“${first}” and “${second}” are two selectors. Write only one of them, or put a comma between them for both.`;
    }
    case 'no-side': {
      const { partition, cut } = ambiguity;
      return sentences(
        t`A partition needs “|” between its sides, and a server on no side is alone. Write a line such as “${partition}”.`,
        cut && t`To cut only one link, write “${cut}”.`,
      );
    }
    case 'alone-or-together': {
      const { alone, together } = ambiguity;
      return t`Write “${together}” to keep these servers together, or “${alone}” to leave each of them alone.`;
    }
    case 'inner-links':
      return t`Here “rest” would include the servers that the line names. List the other servers by name.`;
    case 'no-unit': {
      const seconds = verbatim`wait ${ambiguity.amount}s`;
      const ms = verbatim`wait ${ambiguity.amount}ms`;
      return t`A time without a unit is in milliseconds. Write “${seconds}” or “${ms}”.`;
    }
    case 'server-or-key': {
      const remove = verbatim`remove ${ambiguity.server}`;
      return t`To take a server out of the cluster, write “${remove}”.`;
    }
  }
}

function addSpareText(line: string, setupLine: string): string {
  return t`To add a new server, write “${line}”, which needs “${setupLine}” or more in the setup.`;
}

function sameServerText(noun: string): string {
  const keep = verbatim`let s = any ${noun}`;
  return t`To mean one server in several lines, name it above them, as in “${keep}”, and write “$s” in each.`;
}

/** Says how to select the server that such a command is meant for. */
export function aimedCommandText(command: AimedCommand): string {
  if (command === 'add')
    return t`A new server must be a spare. With five servers, write “spares 1” in the setup, and “add n6” here.`;
  if (command === 'mend') return sentences(t`Write “heal” to end all cuts.`, sameServerText('follower'));
  const line = verbatim`${command} ${UNDO_SELECTORS[command]}`;
  switch (command) {
    case 'connect':
      return t`Write “${line}” for all disconnected servers, or name one, such as n3. “heal” also ends cuts and partitions.`;
    case 'resume':
      return t`Write “${line}” for all paused servers, or name one, such as n3.`;
    case 'promote':
      return t`Write “${line}” for all learners, or name one, such as n3.`;
    case 'restart':
      return t`Write “${line}” for all crashed servers, or name one, such as n3. “restart any up” restarts a running one.`;
    default:
      return t`Write “${line}” for all crashed servers, or name one, such as n3.`;
  }
}
