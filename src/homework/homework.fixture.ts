// A small lesson, and the files that students hand in for it.
import { builtInScenario } from '../content/builtInScenario.ts';
import { lessonRevision } from '../links/studentLink.ts';
import { type HandIn, handInText } from './handIn.ts';

export const LESSON_TEXT = `raft 1
title A leader alone
nodes 3

timeout n1
await leader n1
wait 100
stop n1 leads.

question How many of three servers may crash? {
  choice One
    correct
    because The other two are a majority.
  choice Two
    because One of three is no majority.
}
reveal

goal Crash a follower. {
  reach count of up = 2
  solve crash n2
}

question Is n2 still up? {
  choice Yes
    if n2.role != down
    because It wasn’t the one.
  choice No
    if n2.role = down
    because It has crashed.
}
reveal
end
`;

export const LESSON = builtInScenario(LESSON_TEXT);

/** The same lesson with comments of every form, each of which has the word "secret". */
export const COMMENTED_TEXT = LESSON_TEXT.replace('nodes 3', '# secret\nnodes 3\n＃ secret')
  .replace('choice One', 'choice One # secret')
  .replace('solve crash n2', 'solve crash n2#secret');

/** A student who gets everything right. */
export const RIGHT_ANSWERS: HandIn['answers'] = [
  { stop: 2, choice: 1, moves: [] },
  { stop: 3, moves: ['@500 crash n2'] },
  { stop: 4, choice: 2, moves: ['@500 crash n2'] },
];

export function studentFile(name: string, work: Partial<HandIn> = {}): string {
  const lesson = { id: null, title: LESSON.title, revision: lessonRevision(LESSON), seed: 1 };
  return handInText({ name, lesson, answers: RIGHT_ANSWERS, code: {}, ...work });
}

/** A file for LESSON, as version 1 of the format wrote it. Never change it. */
export const VERSION_1_FILE = `{
  "format": "raft-playground-homework",
  "version": 1,
  "engine": 7,
  "name": "Zoë 李",
  "lesson": {
    "id": null,
    "title": "A leader alone",
    "revision": "QJY7",
    "seed": 1
  },
  "answers": [
    {
      "stop": 2,
      "choice": 2,
      "moves": []
    },
    {
      "stop": 3,
      "moves": [
        "@500 crash n2"
      ]
    },
    {
      "stop": 4,
      "choice": 2,
      "moves": [
        "@500 crash n2"
      ]
    }
  ],
  "code": {},
  "checksum": "iuk8"
}
`;
