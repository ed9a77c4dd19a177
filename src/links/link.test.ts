import * as fc from 'fast-check';
import { deflateSync, strToU8 } from 'fflate';
import { describe, expect, it } from 'vitest';
import { bySuite, propertySuites } from '../../scripts/suites.ts';
import { PRESETS } from '../content/presets/presets.ts';
import { ENGINE_VERSION } from '../model/base/version.ts';
import { SCENARIO_LIMITS } from '../model/scenario/setup.ts';
import { scenarioArbitrary } from '../scenario/arbitrary.fixture.ts';
import { parse } from '../scenario/parse.ts';
import { print } from '../scenario/print.ts';
import { scenarioSourceText } from '../scenario/sourceText.ts';
import { linkProblemText } from '../wording/problems/linkProblem.ts';
import { decodeLink, encodeLink, type Link, linkSource, revisionOf, scenarioOfLink } from './link.ts';
import { compressText, decompressText } from './packing.ts';
import { PINNED_LINKS } from './pinnedLinks.fixture.ts';

const NINE_COMMANDS = `raft 1
nodes 5  seed 42

@400 call c1 put x 1
@900 partition leader, any follower | rest
+200 call c1 put x 2
@1900 call c1 put y 3
@2600 heal
@3000 crash n4
@3500 restart n4
@4000 timeout n2
@4200 call c1 get x
`;

const bare: Link = {
  engine: ENGINE_VERSION,
  preset: null,
  text: NINE_COMMANDS,
  cursor: null,
  view: { tab: null, speed: null, selection: null },
  fingerprint: null,
};

const full: Link = {
  ...bare,
  cursor: { step: 1834, tick: 4213 },
  view: { tab: 'clients', speed: 0.05, selection: 'n3' },
  fingerprint: '0123456789abcdef',
};

function opened(hash: string): Link {
  const result = decodeLink(hash);
  if (!result.ok) throw new Error(linkProblemText(result.error));
  return result.link;
}

function refusal(hash: string): string {
  const result = decodeLink(hash);
  return result.ok ? 'opened' : result.error.code;
}

describe('a link', () => {
  it('says again what was put into it', () => {
    for (const link of [bare, full]) {
      expect(opened(encodeLink(link))).toEqual(link);
      expect(opened(`#${encodeLink(link)}`)).toEqual(link);
    }
  });

  for (const [part, suite] of propertySuites({ seed: 42, numRuns: 60 }))
    it('carries every scenario', suite, async () => {
      await fc.assert(
        fc.property(scenarioArbitrary, (scenario) => {
          const text = print(scenario);
          const { preset, text: carried } = opened(encodeLink({ ...full, ...linkSource(scenario, null) }));
          expect(scenarioOfLink({ preset, text: carried })).toEqual(parse(text));
        }),
        part,
      );
    });

  for (const [part, suite] of propertySuites({ seed: 43, numRuns: 1_000 }))
    it('carries any text, whichever way it is written', suite, async () => {
      await fc.assert(
        fc.property(fc.string({ unit: 'grapheme', minLength: 1 }), (text) => {
          expect(opened(encodeLink({ ...bare, text })).text).toBe(text);
        }),
        part,
      );
    });

  it('of a scenario of nine commands is shorter than 250 characters, with cursor, view and fingerprint', () => {
    expect(encodeLink(full).length).toBeLessThan(250);
  });

  it('leaves as it is what packing would only lengthen', () => {
    expect(encodeLink({ ...bare, engine: 1, text: 'É 7!' })).toBe('v=1&e=1&k=Q4y6&t=%C3%89+7!');
    expect(encodeLink(bare)).toMatch(/&s=[\w-]+$/);
  });

  for (const [presets, suite] of bySuite(PRESETS, (_, i) => i % 6 === 0))
    it('to a preset names it and holds only what was done by hand', suite, () => {
      for (const { id, text } of presets) {
        const parsed = parse(text);
        if (!parsed.ok) throw new Error(id);
        expect(linkSource(parsed.scenario, id)).toEqual({ preset: id, revision: revisionOf(text), text: '' });
        const played = {
          ...parsed.scenario,
          userCommands: [{ tick: 300, after: 1, command: { type: 'heal' } as const }],
        };
        const source = linkSource(played, id);
        expect(source).toEqual({ preset: id, revision: revisionOf(text), text: 'by hand\n@300.1 heal\n' });
        expect(scenarioOfLink(opened(encodeLink({ ...bare, ...source })))).toMatchObject({
          ok: true,
          scenario: { script: played.script, userCommands: played.userCommands },
        });
        const changed = { ...parsed.scenario, setup: { ...parsed.scenario.setup, seed: 99 } };
        expect(linkSource(changed, id)).toEqual({ preset: null, text: scenarioSourceText(changed) });
      }
    });

  it('names a text that it does not carry with its digest', () => {
    const plan = { digest: '0123456789abcdef' };
    const textOf = (line: string) => {
      const read = parse(`raft 1\n${line}\n`);
      if (!read.ok) throw new Error(line);
      return linkSource(read.scenario, null, plan).text;
    };
    expect(textOf('job wordcount  input letters')).toContain('input letters 0123456789abcdef\n');
    expect(textOf('job wordcount  input text "a b"')).not.toContain(plan.digest);
    expect(textOf('nodes 3')).not.toContain(plan.digest);
  });
});

describe('opening a link', () => {
  it('tells no link from a bad one', () => {
    expect(['', '#', '#top', '#a=b', '#&&='].map(refusal)).toEqual(Array(5).fill('none'));
  });

  it('says so when the link is of a later version', () => {
    const result = decodeLink(encodeLink(full).replace('v=1', 'v=2'));
    expect(result.ok || linkProblemText(result.error)).toContain('newer version of this page');
  });

  it('notices every cut and every changed letter in the scenario', () => {
    for (const text of [NINE_COMMANDS, 'heal']) {
      const hash = encodeLink({ ...bare, text });
      const from = hash.search(/&k=/) + 3;
      for (let i = from + 1; i < hash.length; i++) {
        expect(refusal(hash.slice(0, i))).toBe('damaged');
        const changed = hash.slice(0, i) + (hash[i] === 'A' ? 'B' : 'A') + hash.slice(i + 1);
        const result = decodeLink(changed);
        // the last letter of base64 may have bits to spare
        if (result.ok) expect(result.link.text).toBe(text);
        else expect(result.error.code).toBe('damaged');
      }
    }
  });

  it('refuses parts that are not what they should be, and leaves out a view that is not', () => {
    const broken = [
      'v=one',
      'v=1&e=x&t=a',
      'v=1&at=1&t=a',
      'v=1&f=12&t=a',
      'v=1&p=A&t=a',
      'v=1',
      'v=1&s=*',
      'v=1&t=%',
      'v=1&s=A',
    ];
    expect(broken.map(refusal)).toEqual(broken.map(() => 'damaged'));
    expect(opened('v=1&t=a&tab=%00&speed=7&sel=%20').view).toEqual({ tab: null, speed: null, selection: null });
    expect(opened('v=1&p=figure-8&speed=1&tab=logs').view).toEqual({ tab: 'logs', speed: 1, selection: null });
  });

  it('stops unpacking where the limit is passed', () => {
    const bomb = deflateSync(strToU8('a'.repeat(5_000_000)), { level: 9 });
    const letters = btoa(String.fromCharCode(...bomb))
      .replaceAll('+', '-')
      .replaceAll('/', '_')
      .replaceAll('=', '');
    expect(refusal(`v=1&s=${letters.slice(0, 300_000)}`)).toBe('damaged');
    expect(decompressText(compressText('a'.repeat(SCENARIO_LIMITS.text)), SCENARIO_LIMITS.text)).toHaveLength(
      SCENARIO_LIMITS.text,
    );
    expect(decompressText(compressText('a'.repeat(SCENARIO_LIMITS.text + 1)), SCENARIO_LIMITS.text)).toBeNull();
    expect(refusal(`v=1&t=${'a'.repeat(SCENARIO_LIMITS.text + 1)}`)).toBe('damaged');
    expect(refusal(`v=1&t=${'a'.repeat(4 * SCENARIO_LIMITS.text)}`)).toBe('too-long');
  });

  for (const [runs, suite] of propertySuites({ seed: 44, numRuns: 5_000 }))
    it('never throws', suite, async () => {
      const part = fc.constantFrom(
        'v=1',
        'v=2',
        'e=1',
        'at=1.2',
        'p=figure-8',
        's=',
        't=raft+1',
        'k=abcd',
        '%',
        '&',
        '=',
        '__proto__=1',
        'constructor=2',
        '#',
      );
      const fragment = fc.oneof(
        fc.array(part, { maxLength: 8 }).map((parts) => parts.join('&')),
        fc.string({ unit: 'binary' }),
        fc.string({ unit: fc.constantFrom(...'ABCabc012-_') }).map((letters) => `v=1&s=${letters}`),
      );
      await fc.assert(
        fc.property(fragment, (hash) => {
          const result = decodeLink(hash);
          if (result.ok) scenarioOfLink(result.link);
          else expect(linkProblemText(result.error)).not.toBe('');
        }),
        runs,
      );
    });
});

describe('every link ever shipped', () => {
  it.each(PINNED_LINKS)('opens: $what', ({ hash, link }) => {
    expect(opened(hash)).toEqual(link);
    expect(scenarioOfLink(link)).toMatchObject({ ok: true });
  });
});

describe('a link that went through a chat program', () => {
  const address = 'https://example.org/raft/?embed#';
  const links: readonly Link[] = [
    full,
    { ...full, text: 'É (7) 100% a+b.' },
    { ...full, text: '', preset: 'figure-8', revision: 'a-_b', view: { tab: 'logs', speed: 0.05, selection: null } },
    { ...full, text: '', preset: 'figure-8', view: { tab: null, speed: null, selection: 'n1>n3@990.2*1' } },
    { ...bare, text: '', preset: 'terms', stop: 3 },
  ];
  const changes: Readonly<Record<string, (hash: string) => string>> = {
    'a whole address': (hash) => address + hash,
    'a full stop': (hash) => `#${hash}.`,
    'brackets and a comma': (hash) => `(<${address}${hash}>),`,
    'a Chinese full stop, as the browser writes it': (hash) => `#${hash}%E3%80%82`,
    '&amp;': (hash) => hash.replaceAll('&', '&amp;'),
    '&amp; twice': (hash) => hash.replaceAll('&', '&amp;amp;'),
    'encoded percent signs': (hash) => encodeURI(address + hash),
    'an encoded fragment': (hash) => address + encodeURIComponent(hash),
    'an encoded address': (hash) => encodeURIComponent(address + hash),
    'all at once': (hash) =>
      `${address}${encodeURIComponent(hash.replaceAll('&', '&amp;')).replace(/.{30}/g, '$&\n')}).`,
  };

  it.each(Object.entries(changes))('opens with %s', (_, change) => {
    expect(links.map((link) => opened(change(encodeLink(link))))).toEqual(links);
  });

  for (const [blanks, suite] of bySuite(['\n', '\r\n  ', '%20', '\u200b'], (_, i) => i === 0))
    it.each(blanks)('opens with the line break %j at any place', suite, (blank) => {
      for (const link of links) {
        const hash = encodeLink(link);
        for (let i = 0; i <= hash.length; i++)
          expect(opened(`#${hash.slice(0, i)}${blank}${hash.slice(i)}`)).toEqual(link);
      }
    });

  it('keeps the blanks and the last letter of a typed text, unless only the text without it can be read', () => {
    expect(opened('#v=1&t=raft%201%0Anote%20Hello.').text).toBe('raft 1\nnote Hello.');
    expect(opened('#v=1&t=raft+1%0Aheal).').text).toBe('raft 1\nheal');
  });
});
