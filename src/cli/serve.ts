// `raft-playground serve`: serves the page on this machine.

import { portOption, serveAndOpenPage } from './page/showPage.ts';
import { errorWithHelp, flag, helpText, readCommandLine } from './shell/options.ts';
import { packageCommand, runProgram } from './shell/program.ts';

const COMMAND = {
  synopsis: `${packageCommand()} serve [--port N] [--open]`,
  about: "Serves the page on 127.0.0.1 and prints its address. Other machines can't reach it. Ctrl+C stops it.",
  operands: {},
  options: { port: portOption(), open: flag('open the page in your browser') },
  notes: ["Exit status: 2 if the command can't be read or no port can be used."],
};

await runProgram(helpText(COMMAND), async (words) => {
  const { values, operands } = readCommandLine(COMMAND, words);
  if (operands.length > 0) throw errorWithHelp(COMMAND, `To show a file or a link, use "${packageCommand()} open".`);
  await serveAndOpenPage(null, values.port, values.open);
  return 0;
});
