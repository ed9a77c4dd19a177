// The checks follow the servers without building worlds. They must see the states that the page shows.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { longUnless } from '../../../scripts/suites.ts';
import { nodeOf, type ServerNode } from '../../model/world.ts';
import { contentsOf } from '../findings/recordingContents.ts';
import { openRecordingText } from '../importers/traceSteps.fixture.ts';
import { raftServerOf } from './groups.ts';
import { recordedRun } from './recordedRun.ts';
import { BLANK_SERVER, type ServerState, serverAfter, withComingRole } from './serverState.ts';

const FOLDER = join(import.meta.dirname, '..', 'importers', 'testdata');

const summary = ({ currentTerm, votedFor, role, log, lastApplied, durable }: ServerState) =>
  [currentTerm, votedFor, role, lastApplied, durable.currentTerm, durable.votedFor]
    .concat([log, durable.log].flatMap(({ base, baseTerm, entries, bytes }) => [base, baseTerm, entries.size, bytes]))
    .join();

for (const name of readdirSync(FOLDER).filter((file) => file.endsWith('.ndjson.gz'))) {
  const suite = longUnless(name === 'ok-snapshot.ndjson.gz');
  it(`the checks and the page have the same servers after each step of ${name}`, suite, () => {
    const recording = openRecordingText(gunzipSync(readFileSync(join(FOLDER, name))).toString());
    const source = recordedRun(recording);
    const servers = new Map<string, ServerState>();
    const [checked, shown]: [string[], string[]] = [[], []];
    let world = source.start;
    for (const [i, event] of recording.steps.entries()) {
      world = source.step(world).world;
      const id = raftServerOf(event);
      if (id === null) continue;
      const step = withComingRole(event, recording.steps, i + 1);
      const after = serverAfter(servers.get(id) ?? BLANK_SERVER, step, contentsOf(recording));
      servers.set(id, after);
      const { raft, disk } = nodeOf(world, id) as ServerNode;
      checked.push(summary(after));
      shown.push(summary({ ...raft, role: raft.role.kind, durable: disk.durable }));
    }
    expect(new Set(checked).size).toBeGreaterThan(10);
    expect(checked).toEqual(shown);
  });
}
