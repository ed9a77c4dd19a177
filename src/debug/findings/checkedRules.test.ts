import { expect, it } from 'vitest';
import { obstacleText } from './checkedRules.ts';

it('doesn’t give the rules of one obstacle as the number of all unchecked rules', () => {
  expect(obstacleText({ code: 'gaps', rules: 9, field: null })).toBe(
    'Lines are missing or out of order. For that reason, 9 rules weren’t checked.',
  );
});
