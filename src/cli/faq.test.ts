import { afterAll, expect, it } from 'vitest';
import { bySuite } from '../../scripts/suites.ts';
import { ENGLISH } from '../translations/catalogue.ts';
import { setTranslation } from '../translations/translate.ts';
import { call } from './command.fixture.ts';

afterAll(() => setTranslation(ENGLISH));

const CALLS: [string, number, RegExp][] = [
  ['What is a term', 0, /^What is a term\?\n {2}A term .*\n {2}#v=1&q=what-is-a-term\n\n/],
  ['如何防止脑裂', 0, /^Raft .*脑裂/],
  [
    '如何防止脑裂 --json --lang en',
    0,
    /^\{"results":\[\{"title":"How [^"]*","answer":"[^"]+","link":"#v=1&q=split-brain"\}/,
  ],
  ['split brain --json --lang zh', 0, /^\{"results":\[\{"title":"[^"]*脑裂/],
  ['pizza \u001b[m', 1, /^There is no answer to this question\. Try other words, or fewer\.\n$/],
  ['pizza --json', 1, /^\{"results":\[\],"closest":\[\]\}\n$/],
  ['split brain pizza oven recipe', 1, /^Closest questions:\n\nHow .*split brain/],
  ['split brain pizza oven recipe --json', 1, /^\{"results":\[\],"closest":\[\{"title":"How [^"]*split brain/],
  ['does raft survive a treacherous node', 1, /^Closest questions:\n\nHow many servers/],
  ['split brain --json', 0, /\}\],"closest":\[\]\}\n$/],
  ['--json', 2, /^Type a question\./],
];

// The Chinese index takes long to build.
for (const [cases, suite] of bySuite(CALLS, ([words]) => !words.includes('脑裂')))
  it.each(cases)('faq %j ends with %i', suite, async (words, status, output) => {
    const called = await call('faq', words);
    expect(called.stdout + called.stderr).toMatch(output);
    expect(called.status).toBe(status);
  });
