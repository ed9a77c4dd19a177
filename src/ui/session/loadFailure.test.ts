import { expect, it } from 'vitest';
import { addJobInputText } from './jobData.ts';
import { loadFailureText } from './loadFailure.ts';
import { pageOf, read } from './page.fixture.ts';

it('promises a run after a reload only if the tab keeps all of it', () => {
  const page = pageOf(read('raft 1'));
  page.ask({ type: 'load', scenario: page.state().scenario, cursor: 'opening' });
  const kept = { ...page.state(), keepsRuns: true };
  addJobInputText('diary', 'one two');
  expect(loadFailureText(kept)).toContain('your run is still there');
  expect(loadFailureText({ ...kept, keepsRuns: false })).toContain('aren’t being kept');
  expect(loadFailureText({ ...kept, keepsRuns: null })).not.toContain('run');
  expect(loadFailureText({ ...kept, world: null })).not.toContain('run');
  expect(loadFailureText({ ...kept, screen: { kind: 'recording' } })).toContain('doesn’t keep files');
  expect(loadFailureText({ ...kept, scenario: read('raft 1\njob wordcount input diary') })).toContain('keep files');
});
