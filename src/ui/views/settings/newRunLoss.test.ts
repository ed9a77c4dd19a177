import { expect, it } from 'vitest';
import { editorWith } from '../../script/editor.fixture.ts';
import { read } from '../../session/page.fixture.ts';
import { newRunLossText } from './newRunLoss.ts';

it.each([
  ['heal', 'heal', /^$/],
  ['by hand\n@9 expect leader', 'by hand\n@9 expect leader', /^$/],
  ['awiat leader', '', /drops your latest edits\. Undo/],
  ['heal', '', /everything but the setup\. Undo/],
  ['by hand\n@5 crash n1', '', /your 1 command\. Undo/],
  ['by hand\n@5 crash n1\n@9 note Look', '', /commands and notes .*2 lines\)\. Undo/],
])('says what a new run takes from %j', async (typed, kept, said) => {
  const { type, state } = await editorWith('raft 1');
  await type(`raft 1\n${typed}`);
  expect(newRunLossText(state(), read(`raft 1\nnodes 3\n${kept}`))).toMatch(said);
});
