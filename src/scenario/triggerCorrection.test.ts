import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { correctionOf } from './correction.ts';
import { parse } from './parse.ts';
import { adviceOnTrigger } from './triggerCorrection.ts';
import { parseTrigger } from './triggers.ts';

const TEXT = 'raft 1\nnodes 7  clients 1\ncall c1 put color red\n';
const read = parse(TEXT);
if (!read.ok) throw new Error('The scenario has an error.');
const { scenario } = read;

function adviceFor(typed: string) {
  const result = parseTrigger(typed, scenario);
  return result.ok ? null : adviceOnTrigger(typed, result.error, scenario);
}

it.each([
  ['n2 down', 'n2.role = down'],
  ['n2 down and (n3 follower or n1 crashes)', 'n2.role = down and (n3.role = follower or n1 crashes)'],
  ['committed color=red on majority', 'committed color=red on 4'],
  ['n2 stops', 'n2 crashes'],
  ['n2 crahses', 'n2 crashes'],
])('corrects the breakpoint %s', (typed, correction) => expect(adviceFor(typed)).toMatchObject({ correction }));

it('guesses nothing that would be refused too', () => {
  expect(adviceFor('stale read')).toMatchObject({ correction: null, error: { meant: [] } });
});

it('corrects a refused breakpoint as the script corrects that condition', async () => {
  const subject = fc.constantFrom('n2', 'node 3', 'server4', 'B', 'leader', 'c1', 'color', 'no');
  const rest = fc.constantFrom('down', 'not follower', 'pending', 'answered', 'has color = red', '= red committed');
  let compared = 0;
  const isSame = fc.property(subject, rest, (who, what) => {
    const typed = `${who} ${what}`;
    const text = `${TEXT}expect ${typed}`;
    const [advice, result] = [adviceFor(typed), parse(text)];
    if (advice?.correction) expect(parseTrigger(advice.correction, scenario).ok).toBe(true);
    const correction = result.ok ? null : correctionOf(text, result.errors[0]);
    const label = correction && 'label' in correction ? correction.label : undefined;
    if (!advice || !label) return;
    compared++;
    const meaning = (one: string) => ({ ...parseTrigger(one, scenario), text: '' });
    expect(meaning(advice.correction ?? ''), typed).toEqual(meaning(label.replace('expect ', '')));
  });
  await fc.assert(isSame, { seed: 1, numRuns: 50 });
  expect(compared).toBeGreaterThan(10);
});
