import { describe, expect, it } from 'vitest';
import { runTrial } from '../../engine/trials/trial.ts';
import { listOf } from '../../model/base/list.ts';
import type { Statement } from '../../model/scenario/scenario.ts';
import { parse } from '../../scenario/parse.ts';
import { indexCatalogues } from '../../translations/catalogue.ts';
import { withTranslation } from '../../translations/translate.ts';
import { read } from '../session/page.fixture.ts';
import { entry, logOf, put, server, worldOf } from '../tests/sampleWorld.fixture.ts';
import { splitLessonText } from '../widgets/textPieces.ts';
import { findMentions, mentionHighlight, vocabularyOf } from './mentions.ts';
import { lessonScenes } from './scene.ts';

function scriptOf(...lines: string[]): readonly Statement[] {
  const read = parse(['raft 1', ...lines].join('\n'));
  if (!read.ok) throw new Error(JSON.stringify(read.errors));
  return read.scenario.script;
}

describe('the names in a text', () => {
  const words = vocabularyOf(
    scriptOf('start n1 a', 'repeat 2 { start n1 b }', 'call c1 put x a', 'call c1 append x b'),
  );
  const found = (text: string) => findMentions(text, words).map(({ from, to }) => text.slice(from, to));

  it.each([
    ['n1 asks c2, in term 12.', ['n1', 'c2', 'term 12']],
    ['Entry 3 of n1, and entries 4 and 5.', ['Entry 3', 'n1', 'entries 4', '5']],
    ['It is to set x to 7, and y = up.', ['x to 7', 'y = up']],
    ['x is ab, but x is lost, and it is 3.', ['x is ab']],
    ['A leader has a log with a and b. What comes after a?', ['a', 'b', 'a']],
    ['No server can number n1’s bits.', ['n1']],
  ])('%s', (text, names) => expect(found(text)).toEqual(names));

  it('are found in a translated text, and keep its marks on their line', () => {
    const forms = {
      'term {n} [as name in a lesson]': '任期 {n}',
      'entry {n} [as name in a lesson]': '条目 {n}',
      '{entry} of {id} [as name in a lesson]': '{id} 的{entry}',
    };
    const text = '但 n1 的条目 3 来自任期 12。条目 4 是 a，在 a 之后。';
    const chinese = { language: 'zh-Hans', texts: indexCatalogues([{ forms }]), scenarios: new Map() } as const;
    const names = withTranslation(chinese, () => findMentions(text, words));
    expect(names.map(({ named }) => named)).toEqual([
      { kind: 'node', id: 'n1' },
      { kind: 'index', index: 3, of: 'n1' },
      { kind: 'term', term: 12 },
      { kind: 'index', index: 4, of: null },
      { kind: 'entry', value: 'a' },
      { kind: 'entry', value: 'a' },
    ]);
    expect(splitLessonText(text, names)).toContainEqual(expect.objectContaining({ text: '任期 12', after: '。' }));
  });

  it('leave the text as it is, and share a word with the glossary', () => {
    const text = '“n1’s log” (term 2) has b, an entry.';
    const pieces = splitLessonText(text, findMentions(text, words));
    expect(pieces.map((one) => (typeof one === 'string' ? one : one.before + one.text + one.after)).join('')).toBe(
      text,
    );
    expect(pieces).toContainEqual(expect.objectContaining({ text: 'term 2', meaning: expect.any(String), after: ')' }));
  });

  it('have the colour of their thing, and none if it has two', () => {
    const log = { ...logOf(2), entries: listOf([entry(1, 2, put('x', '5'))]) };
    const machine = { kind: 'kv', data: { x: '5' }, sessions: {} } as const;
    const world = worldOf([server('n1', { log, currentTerm: 4 }, { machine }), server('n2', { log: logOf(1) })]);
    const value = { kind: 'value', key: 'x', value: '5' } as const;
    expect([mentionHighlight(value, world, true).term, mentionHighlight(value, world, false).term]).toEqual([2, 4]);
    const termAt = (of: string | null) => mentionHighlight({ kind: 'index', index: 1, of }, world, true).term;
    expect([termAt('n1'), termAt('n2'), termAt(null)]).toEqual([2, 1, null]);
    expect(mentionHighlight({ kind: 'node', id: 'n9' }, world, true).things).toEqual([]);
  });
});

describe('the scenes of a lesson with show lines', () => {
  it('hold until the next such line, whatever the sentences say', () => {
    const scenes = lessonScenes(
      scriptOf(
        'stop Alles.',
        'show servers, clients and logs, terms',
        'call c1 put x 1',
        'stop Die Anfrage steht im Protokoll.',
        'stop A timer, and messages.',
        'about n1',
        'show roles',
        'stop Its log has an entry.',
        'goal Schreiben. { reach answered; solve call c1 put x 2 }',
      ),
    );
    expect(scenes.map(({ shown, hides, figures = [] }) => [shown, ...figures, '-', ...hides].join(' '))).toEqual([
      'both -',
      'both - timers messages',
      'both - timers messages',
      'neither roles - terms timers clients messages',
      'servers roles - terms timers messages',
    ]);
  });

  it('leave the run as it is', () => {
    const run = (seed: number, show: string) => {
      const lines = [
        `seed ${seed}`,
        'await leader',
        show,
        'crash any follower',
        show,
        'stop So.',
        'crash any up',
        'wait 400',
      ];
      const { world } = runTrial(read(['raft 1', ...lines].join('\n')), { until: null });
      return [world.step, world.nodes];
    };
    for (const seed of [1, 2, 3, 4, 5]) expect(run(seed, 'show logs, terms')).toEqual(run(seed, ''));
  });

  it.each([
    ['show logs\nwait 5', 'lone-show'],
    ['+5 show logs\nstop So.', 'timed-show'],
    ['show log\nstop So.', 'unexpected'],
    ['show\nstop So.', 'unexpected'],
  ])('refuse %j at its line', (lines, code) => {
    expect(parse(`raft 1\n${lines}`)).toMatchObject({ errors: [{ line: 2, code }] });
  });
});

describe('the guessed scenes of a lesson without show lines', () => {
  const shown = (...lines: string[]) => lessonScenes(scriptOf(...lines)).map((scene) => scene.shown);
  const [SERVER, ENTRY] = ['about n1\nstop It leads.', 'about entry 1 of n1\nstop It has this.'];

  it('are filled by what a stop is about', () => {
    expect(shown(SERVER, ENTRY, SERVER, SERVER)).toEqual(['servers', 'logs', 'servers', 'servers']);
    expect(shown('about n1\nstop Its log is empty.', 'about log of n1\nstop c1 waits.')).toEqual(['both', 'both']);
  });

  it('stay for a stop that doesn’t say what it’s about, or between two with logs', () => {
    expect(shown(ENTRY, 'stop So what?', 'stop A client waits.')).toEqual(['logs', 'logs', 'both']);
    expect(shown(ENTRY, SERVER, ENTRY)).toEqual(['logs', 'logs', 'logs']);
  });

  it('have the stage wherever the reader acts', () => {
    expect(shown('about log of n1\ngoal Crash it. {\nreach no leader\nhint Click.\nsolve crash n1\n}')).toEqual([
      'both',
    ]);
  });

  it('leave nothing out of a lesson whose words they can’t read', () => {
    expect(lessonScenes(scriptOf('stop 每个节点都有任期。')).map(({ hides }) => hides)).toEqual([[]]);
  });

  it('leave out the timers beside a lease, unless the stop speaks of them', () => {
    const lines = ['stop Heartbeats renew its lease.', 'stop A timeout is longer.', 'stop Done.'];
    expect(lessonScenes(scriptOf(...lines)).map(({ hides }) => hides.includes('timers'))).toEqual([true, false, true]);
  });

  it('leave out terms, timers and clients until a stop speaks of them, and messages where none does', () => {
    const lines = ['stop Five servers.', 'stop Each has a timer.', 'about c1', 'stop It sends its term.', 'stop Done.'];
    expect(lessonScenes(scriptOf(...lines)).map(({ hides }) => hides)).toEqual([
      ['terms', 'timers', 'clients', 'messages'],
      ['terms', 'clients', 'messages'],
      [],
      ['messages'],
    ]);
  });
});
