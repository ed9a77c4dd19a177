// The time to explain a cluster's logs grows with their elections, and no faster.

import { analyzeLogLines } from '../src/debug/clusterLogs/logs.fixture.ts';
import { type Benchmark, timed } from './row.ts';
import { upTo } from './sampleTrace.ts';

const MEMBERS = ['a', 'b', 'c'].map((letter) => letter.repeat(16));
const FIRST_MS = Date.UTC(2030, 0, 1);

/** Returns an etcd member's log, with an election a minute. All members restart before every tenth. */
function memberLog(id: string, elections: number): string[] {
  return upTo(elections).flatMap((number) => {
    const term = number + 1;
    const leader = MEMBERS[number % MEMBERS.length];
    const restart = ['etcdmain: etcd Version: 3.4.23', `raft: newRaft ${id} [peers: [], term: ${term - 1}, commit: 4]`];
    const win = [`raft: ${id} became candidate at term ${term}`, `raft: ${id} became leader at term ${term}`];
    const vote = `raft: ${id} [logterm: 1, index: 4, vote: 0] cast MsgVote for ${leader} [logterm: 1, index: 4] at term ${term}`;
    const texts = [
      ...(number % 10 === 0 ? restart : []),
      ...(id === leader ? win : [vote]),
      `raft: raft.node: ${id} elected leader ${leader} at term ${term}`,
      'etcdserver: apply request took too long',
      'mvcc: finished scheduled compaction',
    ];
    return texts.map((text, i) => {
      const time = new Date(FIRST_MS + number * 60_000 + i * 100).toISOString();
      return `${time.replace('T', ' ').slice(0, -1)} I | ${text}`;
    });
  });
}

/** Milliseconds for one report, in the best of five rounds. A small one is repeated, so that no round escapes garbage collection. */
function measure(elections: number, repeats = 1): number {
  const files = MEMBERS.map((id) => memberLog(id, elections));
  function explain(): void {
    if (analyzeLogLines(files)[0]?.elections.length !== elections) throw new Error('elections are missing');
  }
  return Math.min(...upTo(5).map(() => timed(() => upTo(repeats).forEach(explain)))) / repeats;
}

export const elections: Benchmark = {
  name: 'cluster logs: ten times the elections, with restarts',
  budget: 19.7,
  aim: 15,
  unit: 'times',
  async run() {
    const ms = measure(5000);
    return { value: ms / measure(500, 10), detail: `${Math.round(ms)} ms for 5,000` };
  },
};
