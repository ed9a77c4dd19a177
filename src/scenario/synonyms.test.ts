import { describe, expect, it } from 'vitest';
import { didYouMean } from '../wording/scenario/quoting.ts';
import { COMMAND_WORDS } from './commands.ts';
import { parse } from './parse.ts';
import { SETUP_WORDS } from './setupLines.ts';
import { SCRIPT_WORDS } from './statements.ts';
import { suggestWords, synonymsOf } from './synonyms.ts';

describe('the word that was meant', () => {
  it.each(['prevote n', 'prevote N', 'noop non', 'prevote o'])('is not guessed from the spelling in "%s"', (line) => {
    expect(parse(`raft 1\n${line}`)).toMatchObject({ errors: [{ words: ['on', 'off'], meant: [] }] });
  });

  it.each([
    ['kill', 'crash'],
    ['stop', 'pause'],
    ['boot', 'restart'],
    ['sleep', 'wait'],
    ['assert', 'expect'],
    ['Kill', 'crash'],
    ['crahs', 'crash'],
  ])('for "%s" in a script is "%s"', (typed, meant) => {
    expect(suggestWords(typed, SCRIPT_WORDS)[0]).toBe(meant);
  });

  it.each([
    ['clients', 'clerks'],
    ['servers', 'nodes'],
    ['drop-rate', 'loss'],
    ['sede', 'seed'],
  ])('for "%s" in the setup is "%s"', (typed, meant) => {
    expect(suggestWords(typed, SETUP_WORDS)[0]).toBe(meant);
  });

  it('is never the word itself, and none where nothing is near', () => {
    expect(suggestWords('crash', COMMAND_WORDS)).not.toContain('crash');
    expect(suggestWords('banana', COMMAND_WORDS)).toEqual([]);
    expect(didYouMean(suggestWords('stop', SCRIPT_WORDS))).toBe('Did you mean "pause" or "crash"?');
    expect([synonymsOf('constructor'), synonymsOf('banana')]).toEqual([[], []]);
  });
});
