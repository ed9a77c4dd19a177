import { describe, expect, it } from 'vitest';
import { PRESETS } from '../content/presets/presets.ts';
import { parse } from '../scenario/parse.ts';
import { indexCatalogues } from '../translations/catalogue.ts';
import { withTranslation } from '../translations/translate.ts';
import type { ExportFormat } from '../wire/protocol.ts';
import { exportRun } from './exportRun.ts';

const CRASH = `raft 1
title A leader crashes; another one is elected
nodes 3  seed 3
await leader
call c1 put "a;b" "<1> #2"
await committed "a;b"="<1> #2" on 2
cut leader > any follower
crash leader
await leader
heal
restart any down
call c1 put x 2
wait 1000
`;

function exported(text: string, format: ExportFormat, until = 100_000): string {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.errors[0]));
  return exportRun({ scenario: parsed.scenario, format, until });
}

describe('a trace', () => {
  const linesOf = (text: string, until?: number) =>
    exported(text, 'trace', until)
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));

  it('has each request before its arrival, and each arrival before its reply', () => {
    const kinds = new Map<number, string>();
    for (const { e, id } of linesOf(CRASH, 600))
      if (/^(call|recv|reply|back)$/.test(e)) kinds.set(id, `${kinds.get(id) ?? ''} ${e}`);
    expect([...kinds.values()]).toContain(' call recv reply back');
    expect([...kinds.values()].filter((one) => !/^ call( recv( reply)?)?( back)?$/.test(one))).toEqual([]);
  });

  it('ends with a failure only if a guarantee was broken', () => {
    const verdicts = (text: string) => linesOf(text, 200).filter(({ e }) => e === 'verdict');
    const twoLeaders = (bug: string) => `raft 1\nnodes 2  seed 1\n${bug}\ntimeout n1, n2\nwait 50\nend\n`;
    expect(verdicts(twoLeaders(''))).toEqual([]);
    expect(verdicts(twoLeaders('bug half-quorum'))).toMatchObject([
      { verdict: 'fail', said: ['I19', 'I1'].map((id) => expect.stringContaining(`check ${id} failed. n1 `)) },
    ]);
  });
});

describe('a sequence diagram', () => {
  // What Mermaid's own grammar allows on such a line. Anything else in a text would end it.
  const text = '(?:[^#;%<>"\\n]|#\\d+;)+';
  const line = new RegExp(`^  (participant \\w+|\\w+(->>|-x)\\w+: ${text}|Note over \\w+: ${text}|%% .*)$`);

  it('has only lines that Mermaid can read', () => {
    const [first, ...lines] = exported(CRASH, 'mermaid', 300).trimEnd().split('\n');
    expect(first).toBe('sequenceDiagram');
    expect(lines.filter((one) => !line.test(one))).toEqual([]);
    expect(lines.join()).toMatch(/c1->>n\d: put a#59;b #34;#60;1#62; #35;2#34;,/);
    expect(lines.join()).toMatch(/ n\d-xn\d: heartbeat,/);
  });

  it('begins later when it would be too long for Mermaid', () => {
    const diagram = exported('raft 1\nnodes 5  seed 1\n', 'mermaid', 4000);
    expect(diagram.length).toBeLessThanOrEqual(50_000);
    expect(diagram.length).toBeGreaterThan(49_900);
    expect(diagram).toContain('%% The diagram begins later');
    expect(diagram.startsWith('sequenceDiagram\n  participant n1\n')).toBe(true);
  });
});

describe('a ShiViz log', () => {
  it('has the form that its first line describes, with clocks that fit together', () => {
    const log = exported(CRASH, 'shiviz', 300);
    const [form = '', delimiter, ...rest] = log.split('\n');
    expect(delimiter).toBe('');
    const body = rest.join('\n');
    const found = [...body.matchAll(new RegExp(form, 'g'))];
    expect(found.map(([whole]) => `${whole}\n`).join('')).toBe(body);
    const own: Record<string, number> = {};
    for (const { groups } of found) {
      const { host = '', clock = '' } = groups ?? {};
      const told: Record<string, number> = JSON.parse(clock);
      expect(told[host]).toBe((own[host] ?? 0) + 1);
      own[host] = told[host] ?? 0;
      for (const [other, count] of Object.entries(told)) expect(count).toBeLessThanOrEqual(own[other] ?? 0);
    }
    expect(Object.keys(own).sort()).toEqual(['c1', 'n1', 'n2', 'n3']);
  });
});

describe('in another language', () => {
  const a = {
    'leader, term {term}': 'Leader，任期 {term}',
    'to {to}: {short}': '发给 {to}：{short}',
    'group {gid}': '组 {gid}',
  };
  const inChinese = (text: string, format: ExportFormat, until: number) =>
    withTranslation({ language: 'zh-Hans', texts: indexCatalogues([{ a }]), scenarios: new Map() }, () =>
      exported(text, format, until),
    );

  it('a trace is the same, because programs read it', () => {
    const sharded = PRESETS.find(({ text }) => text.includes('  groups 2'))?.text ?? '';
    const trace = inChinese(sharded, 'trace', 20);
    expect(trace).toMatch(/\(group \d+\)/);
    expect(trace).toBe(exported(sharded, 'trace', 20));
  });

  it('a diagram is translated, but not Mermaid’s keywords', () => {
    expect(inChinese(CRASH, 'mermaid', 50)).toMatch(/^ {2}Note over n\d: Leader，任期 1$/m);
  });

  it('a ShiViz log is translated, and keeps the form that its first line describes', () => {
    const [form = '', , ...rest] = inChinese(CRASH, 'shiviz', 50).split('\n');
    const body = rest.join('\n');
    expect(body).toContain('\n发给 n');
    expect([...body.matchAll(new RegExp(form, 'g'))].map(([whole]) => `${whole}\n`).join('')).toBe(body);
  });
});

it.each(['trace', 'mermaid', 'shiviz'] as const)('a delete is in the export as %s', (format) => {
  const text =
    'raft 1\nnodes 3\nawait leader\ncall c1 put lock me\ncall c1 delete lock\nawait answered\nwait 200\nend\n';
  expect(exported(text, format, 1000)).toMatch(/\bdel(ete)?\b.{0,12}lock/);
});
