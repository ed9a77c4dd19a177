// Names the choices for a line that has more than one reading, and so gets no correction.
import type { Ambiguity } from '../../scenario/readings/proposal.ts';
import { type Aim, type FirstSpare, UNDO_SELECTORS } from '../../scenario/undoCommands.ts';
import { t, verbatim } from '../../translations/translate.ts';
import { sentences } from '../text/richText.ts';

export function ambiguityText(ambiguity: Exclude<Ambiguity, { code: 'refused' }>): string {
  switch (ambiguity.code) {
    case 'which-server':
      return aimedCommandText(ambiguity, ambiguity.drawn);
    case 'not-a-spare': {
      const { server, role, spare } = ambiguity;
      const changeRole = verbatim`add ${server} as ${role}`;
      return sentences(
        spare && addSpareText(spare, verbatim`add ${spare.id} as ${role}`),
        t`To change the role of a member, write “${changeRole}”.`,
      );
    }
    case 'side-by-side':
      return twoSelectorsText(ambiguity.first, ambiguity.second);
    case 'partition-or-cut': {
      const { partition, cut } = ambiguity;
      if (cut === null) return t`A partition needs “|” between its sides. Write a line such as “${partition}”.`;
      return t`Write “${cut}” to cut only the links between them, or “${partition}” to cut them off from all other servers.`;
    }
    case 'alone-or-together': {
      const { alone, together } = ambiguity;
      return t`Write “${together}” to keep these servers together, or “${alone}” to leave each of them alone.`;
    }
    case 'which-repair': {
      const { mend, connect } = ambiguity;
      return t`“heal” repairs the whole network. For only these servers, “${mend}” ends their cuts, and “${connect}” undoes “disconnect”.`;
    }
    case 'no-unit': {
      const { seconds, ms } = ambiguity;
      return t`A time without a unit is in milliseconds. Write “${seconds}” or “${ms}”.`;
    }
    case 'server-or-key': {
      const remove = verbatim`remove ${ambiguity.server}`;
      return t`To take a server out of the cluster, write “${remove}”.`;
    }
  }
}

export const twoSelectorsText = (first: string, second: string): string =>
  t`“${first}” and “${second}” are two selectors. Write only one of them, or put a comma between them for both.`;

function addSpareText({ id, isMissing }: FirstSpare, line: string): string {
  return isMissing
    ? t`A new server must be a spare. Write “spares 1” in the setup, and “${line}” here.`
    : t`A new server must be a spare, and the first spare is ${id}. To add it, write “${line}”.`;
}

/** Says how to select the server that such a command is meant for. `drawn` is the line for a random one, if it's known. */
export function aimedCommandText({ command, spare }: Aim, drawn?: string): string {
  if (command === 'add') {
    if (!spare) return t`Name a server that was removed, such as n1.`;
    return addSpareText(spare, drawn?.replace(/\bany (\d+ )?\w+/, spare.id) ?? verbatim`add ${spare.id}`);
  }
  if (command === 'mend') {
    const keep = verbatim`let s = any follower`;
    return sentences(
      t`Write “heal” to end all cuts.`,
      t`To mean one server in several lines, name it above them, as in “${keep}”, and write “$s” in each.`,
    );
  }
  const line = verbatim`${command} ${UNDO_SELECTORS[command]}`;
  const named = verbatim`${command} n1`;
  switch (command) {
    case 'connect':
      return t`Write “${line}” for all disconnected servers, or name one, as in “${named}”. “heal” also ends cuts and partitions.`;
    case 'resume':
      return t`Write “${line}” for all paused servers, or name one, as in “${named}”.`;
    case 'promote':
      return t`Write “${line}” for all learners, or name one, as in “${named}”.`;
    default:
      return sentences(
        t`Write “${line}” for all crashed servers, or name one, as in “${named}”.`,
        command === 'restart' && drawn && t`“${drawn}” chooses at random, and can restart a running server.`,
      );
  }
}
