import { expect, it } from 'vitest';
import { bySuite } from '../../scripts/suites.ts';
import { builtInScenario } from '../content/builtInScenario.ts';
import { LESSONS } from '../content/lessons/lessons.ts';
import { withLectureMark } from '../scenario/forStudents.ts';
import { asLectureLink, isBuiltInLectureLink } from './lectureLink.ts';
import { decodeLink } from './link.ts';
import { firstStopLink, lessonRevision, studentLink } from './studentLink.ts';

it.each([
  ['v=1&e=8&r=abcd&p=terms&stop=1', true],
  ['v=1&e=8&r=abcd&p=terms&stop=1&speed=0.02', false],
  ['v=1&p=terms&stop=1', false],
])('tells whether %s is a link for the lecture', (hash, isLecture) => {
  const decoded = decodeLink(hash);
  expect(decoded.ok ? isBuiltInLectureLink(decoded.link) : decoded).toBe(isLecture);
});

for (const [lessons, suite] of bySuite(LESSONS, (_, i) => i % 6 === 0))
  it('gives out the same homework and the same link during a lecture', suite, () => {
    for (const { id, text } of lessons) {
      const [plain, marked] = [builtInScenario(text), builtInScenario(withLectureMark(text))];
      expect(studentLink(marked, id)).toEqual(studentLink(plain, id));
      expect(lessonRevision(marked)).toBe(lessonRevision(plain));
      expect(isBuiltInLectureLink(studentLink(marked, id))).toBe(false);
      expect(isBuiltInLectureLink(asLectureLink(firstStopLink(marked, id)))).toBe(true);
    }
  });
