import { describe, expect, it } from 'vitest';
import { BUG_IDS, DEFAULT_SETUP } from '../model/scenario/setup.ts';
import { COMMAND_WORDS } from './commands.ts';
import { CONDITION_WORDS } from './conditions.ts';
import { MANUAL_EXAMPLES, MANUAL_TEXT } from './manual.fixture.ts';
import { parse } from './parse.ts';
import { SELECTOR_WORDS } from './selectors.ts';
import { printAllOptions, SETUP_WORDS } from './setupLines.ts';

describe('the language’s manual', () => {
  it.each(MANUAL_EXAMPLES.map((text) => ({ text, name: text.split('\n')[1] })))('can be tried: $name', ({ text }) => {
    const parsed = parse(text);
    expect(parsed.ok ? [] : parsed.errors).toEqual([]);
  });

  it('has an example of every command, condition, selector, setup word and replaced rule', () => {
    const documented = `${MANUAL_EXAMPLES.join('\n')}\n${[...MANUAL_TEXT.matchAll(/`([^`\n]+)`/g)].map((match) => match[1]).join('\n')}`;
    const words = new Set(documented.split(/[\s,|=>.]+/));
    for (const word of [...COMMAND_WORDS, ...CONDITION_WORDS, ...SELECTOR_WORDS, ...SETUP_WORDS, ...BUG_IDS])
      expect(word.includes(' ') ? documented : words).toContain(word);
  });

  it('has a row for every option of the setup, in the order of their table, with its default', () => {
    const setup = MANUAL_TEXT.slice(MANUAL_TEXT.indexOf('## Setup'), MANUAL_TEXT.indexOf('| `job '));
    const rows = [...setup.matchAll(/^\| `([\w-]+ [^|]*)` \|/gm)].map((match) => match[1]);
    expect(rows).toEqual(printAllOptions(DEFAULT_SETUP));
  });
});
