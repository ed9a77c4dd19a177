// Ten times the input takes about ten times as long, for every importer. Each row is the ratio of the two times.

import { judgeRecordingFile } from '../src/debug/findings/judgeRecordingFile.ts';
import { runGeneratorToEnd } from '../src/debug/importers/importer.ts';
import { openRecordingFile } from '../src/debug/importers/openRecording.ts';
import { etcdLine, etcdMessage, labTesterHtml } from '../src/debug/importers/samples.fixture.ts';
import { toNdjson } from '../src/debug/importers/traceSteps.fixture.ts';
import { type Benchmark, timed } from './row.ts';
import { groupedHeartbeats, trace, upTo } from './sampleTrace.ts';

function etcd(entries: number): string {
  const lines = upTo(entries).flatMap((last) => {
    const msg = etcdMessage('MsgApp', 1, 2, { entries: 1, index: last - 1, logTerm: 2 });
    return [
      etcdLine(last * 3, 'SendAppendEntriesRequest', 1, 'Leader', [2, 1, last - 1, last], msg),
      etcdLine(last * 3 + 1, 'ReceiveAppendEntriesRequest', 2, 'Follower', [2, 1, 0, last - 1], msg),
      etcdLine(last * 3 + 2, 'Ready', 2, 'Follower', [2, 1, 0, last]),
    ];
  });
  return toNdjson(lines);
}

function raftViz(entries: number): string {
  const events = upTo(entries).flatMap((index) => [
    { ts: index * 3, event: 'append_entries', from: 0, to: 1, term: 1, entry_count: 1 },
    { ts: index * 3 + 1, event: 'append_response', from: 1, to: 0, term: 1, success: true },
    { ts: index * 3 + 2, event: 'commit', server: 0, index, command: `put x ${index}` },
  ]);
  return toNdjson(events);
}

function labPage(operations: number): string {
  const History = upTo(operations * 5).map((i) => ({
    ClientId: i % 5,
    Start: i * 200,
    End: i * 200 + 100,
    Description: `put ${i}`,
  }));
  return labTesterHtml([{ History, PartialLinearizations: [History.map((_, Index) => ({ Index }))] }]);
}

const FILES: Readonly<Record<string, (size: number) => string>> = {
  'a trace': (size) => toNdjson(trace(size).lines),
  'a trace with many terms': (size) => toNdjson(trace(size, 2).lines),
  'a trace as one array': (size) => JSON.stringify(trace(size).lines),
  'a trace as a pretty array': (size) => JSON.stringify(trace(size).lines, null, 2),
  'etcd’s trace': etcd,
  'RAFT-VIZ events': raftViz,
  'the lab’s page': labPage,
  'printed lines': (size) => '004127 VOTE S2 asks S0\n'.repeat(size * 5),
};

/** Milliseconds for one import, in the best of three rounds. A small file is repeated, so that no round escapes garbage collection. */
function measure(text: string, repeats = 1): number {
  const bytes = new TextEncoder().encode(text);
  const once = () => {
    const opening = openRecordingFile('a file');
    for (let from = 0; from < bytes.length; from += 1 << 16) opening.push(bytes.subarray(from, from + (1 << 16)));
    runGeneratorToEnd(judgeRecordingFile(opening));
  };
  return Math.min(...upTo(3).map(() => timed(() => upTo(repeats).forEach(once)))) / repeats;
}

export const ratios: Benchmark[] = Object.entries(FILES).map(([name, make]) => ({
  name: `importer: ten times the input, ${name}`,
  budget: 19.7,
  aim: 15,
  unit: 'times',
  run: () => measure(make(5000)) / measure(make(500), 10),
}));

export const groups: Benchmark = {
  name: 'importer: ten times the groups, the same events',
  budget: 3.41,
  aim: 2,
  unit: 'times',
  run: () => measure(toNdjson(groupedHeartbeats(300, 10_000))) / measure(toNdjson(groupedHeartbeats(30, 10_000))),
};
