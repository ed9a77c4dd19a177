// `raft-playground open`: shows a scenario, a recording, a cluster's logs or a link in the page.

import { chooseFiles } from '../debug/cli/open/chooseFiles.ts';
import { recordingWithSources } from '../debug/cli/open/recordingWithSources.ts';
import type { PageContent } from './page/pageServer.ts';
import { readPageContent } from './page/readPageContent.ts';
import { portOption, serveAndOpenPage } from './page/showPage.ts';
import { errorWithHelp, flag, helpText, readCommandLine } from './shell/options.ts';
import { packageCommand, runProgram } from './shell/program.ts';
import { isFolder } from './shell/readFile.ts';

const COMMAND = {
  synopsis: `${packageCommand()} open FILE...|FOLDER|LINK [--port N] [--no-open]`,
  about: 'Serves the page on 127.0.0.1, prints its address, and opens it in your browser. Ctrl+C stops it.',
  operands: {
    FILE: 'a scenario, a recording, or the logs of a real cluster. Recordings and logs may be compressed with gzip',
    FOLDER: 'the first recording in it that fails, or else its first recording, or else all its logs',
    LINK: 'a link to a run, in quotes: a whole address, or the part from #',
  },
  options: { port: portOption(), 'no-open': flag('only print the address') },
  notes: ["Exit status: 2 if the command, the file or the link can't be read, or no port can be used."],
};

async function contentOf(operands: readonly string[]): Promise<PageContent> {
  const [name] = operands;
  if (name === undefined) throw errorWithHelp(COMMAND, 'Name a file, a folder or a link.');
  if (operands.length > 1 || isFolder(name)) return chooseFiles(operands);
  const shown = await readPageContent(name);
  return 'recording' in shown ? recordingWithSources(shown.recording) : shown;
}

await runProgram(helpText(COMMAND), async (words) => {
  const { values, operands } = readCommandLine(COMMAND, words);
  await serveAndOpenPage(await contentOf(operands), values.port, !values['no-open']);
  return 0;
});
