// The logs of real clusters (logs.fixture.ts), in the forms in which people have them.
import { describe, expect, it } from 'vitest';
import { bySuite, LONG, longUnless } from '../../../scripts/suites.ts';
import { smallCorrectTrace, toNdjson } from '../importers/traceSteps.fixture.ts';
import { ACTUAL_ELECTIONS, analyzeLogLines, CAUSES_BY_FAULT, openLogLines, sampleLogLines } from './logs.fixture.ts';
import { parseLogTime } from './logTime.ts';
import type { LoggedCluster } from './report.ts';

type Logs = readonly (readonly string[])[];

const course = ({ elections, members }: LoggedCluster) =>
  elections.map(({ term, leader, cause }) => [term, members.find(({ id }) => id === leader)?.name, cause]);

/** Each line with its member and its time. A line without a time has that of the one before. */
function stamped(logs: Logs) {
  return logs.map((lines, i) => {
    let ms = parseLogTime(lines.find((line) => parseLogTime(line)) ?? '')?.ms ?? 0;
    return lines.map((line) => {
      ms = Math.max(ms, parseLogTime(line)?.ms ?? ms);
      return { line, ms, member: `m${i + 1}`, iso: new Date(ms).toISOString() };
    });
  });
}

type Stamped = ReturnType<typeof stamped>[number][number];

const each = (wrap: (one: Stamped) => string) => (logs: Logs) => stamped(logs).map((lines) => lines.map(wrap));
const merged = (wrap: (one: Stamped) => string) => (logs: Logs) => [
  stamped(logs)
    .flat()
    .sort((a, b) => a.ms - b.ms)
    .map(wrap),
];
const syslogTime = (iso: string) => `Dec ${iso.slice(8, 10)} ${iso.slice(11, 19)}`;

const FORMS: Readonly<Record<string, (logs: Logs) => Logs>> = {
  'as they were written': (logs) => logs,
  'in another order': (logs) => logs.toReversed(),
  'with clocks that are hours apart': (logs) =>
    logs.map((lines, i) => lines.map((line) => line.replace(/([T ])06:/, `$1${['19', '02', '11'][i]}:`))),
  'joined by cat': (logs) => [logs.flat()],
  'with the newest line first': (logs) => logs.map((lines) => lines.toReversed()),
  'rotated, with an overlap': (logs) =>
    logs.flatMap((lines) => [lines.slice(lines.length / 2), lines.slice(0, lines.length / 2 + 5)]),
  'copied from a web page': each(({ line }) => `> ${line.replaceAll(' ', '\u00a0')}`),
  'from journalctl': merged(({ line, iso, member }) => `${syslogTime(iso)} ${member}.lan server[812]: ${line}`),
  'from journalctl -o json': merged(({ line, ms, member }) =>
    JSON.stringify({ __REALTIME_TIMESTAMP: `${Math.round(ms * 1000)}`, _HOSTNAME: member, _PID: '7', MESSAGE: line }),
  ),
  'from Docker’s json-file': each(({ line, iso }) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: iso })),
  'from docker compose, in colour': merged(({ line, member }) => `\u001b[36m${member}-1  | \u001b[0m${line}\r`),
  'from a node of Kubernetes': each(({ line, iso }) => `${iso} stderr F ${line}`),
  'from kubectl': merged(({ line, iso, member }) => `[pod/${member}/server] ${iso} ${line}`),
};

describe.each(Object.entries(ACTUAL_ELECTIONS))('the logs of %s', (name, happened) => {
  const names = Object.keys(ACTUAL_ELECTIONS);
  const logs = sampleLogLines(name);
  const [whole] = analyzeLogLines(logs) as [LoggedCluster];

  function nearestTo(time: string | null): number {
    const msOf = (text: string | null) => parseLogTime(text ?? '')?.ms ?? 0;
    const distances = whole.elections.map((election) => Math.abs(msOf(election.time) - msOf(time)));
    return distances.indexOf(Math.min(...distances));
  }

  /** The elections that have a cause, a term or a winner that isn't true. */
  const wrongIn = (clusters: readonly LoggedCluster[]) =>
    clusters
      .flatMap(({ elections }) => elections)
      .filter(({ term, firstTerm, leader, cause, time, evidence }) => {
        const from = term ?? firstTerm;
        const when = time ?? evidence.at(-1)?.time ?? null;
        const i = from === null ? nearestTo(when) : happened.findIndex(([, won]) => won >= from);
        const [deed, won] = happened[i] ?? [];
        const isKnown = whole.members.some(({ id }) => id === leader);
        if (!deed || (term !== null && term !== won) || (isKnown && leader !== whole.elections[i]?.leader)) return true;
        return cause !== 'unknown' && !CAUSES_BY_FAULT[deed].some((right) => right === cause);
      });

  for (const [forms, suite] of bySuite(Object.entries(FORMS), (_, i) => names[i % names.length] === name))
    it.each(forms)('show every election with its cause, %s', suite, (_, form) => {
      const clusters = analyzeLogLines(form(logs));
      expect(clusters.map(course)).toEqual([
        happened.map(([deed, term, winner]) => [term, winner, CAUSES_BY_FAULT[deed][0]]),
      ]);
      expect(clusters[0]?.remarks).toEqual([]);
      expect(clusters[0]?.status).toMatchObject({ leadership: 'leader', leader: whole.elections.at(-1)?.leader });
    });

  it('have a period for each leader, without gaps', () => {
    const { periods } = whole.status;
    expect(periods.flatMap(({ term }) => term ?? [])).toEqual(happened.map(([, term]) => term));
    expect(periods.slice(1).map(({ from }) => from)).toEqual(periods.slice(0, -1).map(({ to }) => to));
    // The followers were down for 9 s, and the leader noticed that within 4 s.
    const longest = Math.max(
      ...periods.map(({ leadership, from, to }) => (leadership === 'none' ? to.ms - from.ms : 0)),
    );
    expect(longest).toBeGreaterThan(5000);
  });

  it('are cited word for word, with their own times', () => {
    for (const { evidence, time } of whole.elections) {
      for (const { file, line, text } of evidence) expect(logs[Number.parseInt(file, 10)]?.[line - 1]).toBe(text);
      expect(evidence.map(({ text }) => text).join()).toContain(time);
    }
  });

  it(
    'give no wrong cause if some are missing, and one alone still shows the kill and the transfer',
    longUnless(name === names[0]),
    () => {
      const alone = logs.flatMap((lines) => analyzeLogLines([lines]));
      const pairs = logs.flatMap((_, i) => analyzeLogLines(logs.toSpliced(i, 1)));
      expect(wrongIn([...alone, ...pairs])).toEqual([]);
      const causes = alone.flatMap(({ elections }) => elections.map(({ cause }) => cause));
      expect(causes).toEqual(expect.arrayContaining(['lost-connection', 'transfer', 'restart']));
    },
  );

  it('give no wrong cause in excerpts', LONG, () => {
    let seed = 1;
    const below = (limit: number) => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % limit;
    };
    for (let i = 0; i < 40; i++) {
      const excerpts = logs.map((lines) => lines.slice(below(lines.length)).slice(0, 1 + below(lines.length)));
      expect(wrongIn(analyzeLogLines(excerpts)), `try ${i}`).toEqual([]);
    }
  });

  it.each(['entering|won|became|leader', 'INFO|info', 'WARN|ERROR|warn|error| [WE] '])(
    'give no wrong cause after a search for %s',
    (words) =>
      expect(wrongIn(analyzeLogLines(logs.map((lines) => lines.filter((line) => line.match(words)))))).toEqual([]),
  );

  it('give no wrong cause if their lines take turns without a prefix', () => {
    const clusters = analyzeLogLines(merged(({ line }) => line)(logs));
    expect(wrongIn(clusters)).toEqual([]);
    // In hashicorp/raft's JSON, no line at all names its member.
    const terms = name === 'hashicorp-json' ? [] : happened.map(([, term]) => term);
    expect(clusters[0]?.elections.map(({ term }) => term)).toEqual(terms);
    expect(clusters[0]?.remarks).toEqual([{ code: 'mixed', file: '0.log' }]);
  });
});

it('tells the logs of different clusters apart', () => {
  const names = Object.keys(ACTUAL_ELECTIONS);
  expect(analyzeLogLines(names.flatMap(sampleLogLines)).map(course)).toEqual(
    names.flatMap((name) => analyzeLogLines(sampleLogLines(name)).map(course)),
  );
});

it('notices two clusters with the same addresses, side by side or one after the other', () => {
  const first = sampleLogLines('hashicorp-text');
  const second = sampleLogLines('hashicorp-json').map((lines) =>
    lines.map((line) => line.replaceAll(':2474', ':2472')),
  );
  expect(analyzeLogLines([first[2] ?? [], second[0] ?? []])[0]?.remarks).toContainEqual(
    expect.objectContaining({ code: 'two-leaders', term: 2 }),
  );
  const [again] = analyzeLogLines([[...(first[1] ?? []), ...(second[1] ?? [])]]);
  expect(again?.remarks).toContainEqual(expect.objectContaining({ code: 'term-goes-back' }));
  expect(again?.elections.flatMap(({ term }) => term ?? [])).toEqual([4, 7, 8, 11, 4]);
});

it('leaves a trace with log lines in it, and what a student printed, to their importers', () => {
  expect(
    openLogLines([...(sampleLogLines('etcd-text')[0] ?? []), toNdjson(smallCorrectTrace().lines)]).clusterLog(),
  ).toBeNull();
  const printed = ['004127 VOTE S2 2 became leader at term 3', '004130 TIMR S1 entering candidate state'];
  expect(openLogLines(printed).clusterLog()).toBeNull();
});
