// The engine's thread as it is built for the page, with the tools in a file of their own.
import { once } from 'node:events';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { build } from 'vite';
import { beforeAll, describe, expect, it } from 'vitest';
import { LONG } from '../../scripts/suites.ts';
import { loadJobBook } from '../content/books/books.ts';
import { PRESETS } from '../content/presets/presets.ts';
import { DEFAULT_JOB } from '../model/jobs/mapreduce.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { parse } from '../scenario/parse.ts';
import type { EngineReply, EngineRequest, WithRequestId } from '../wire/protocol.ts';

const ROOT = join(import.meta.dirname, '../..');
const FOLDER = join(ROOT, '.cache/thread');

/** A browser's thread, as far as this one needs it. */
const START = `
  const { parentPort } = require('node:worker_threads');
  globalThis.self = { postMessage: (reply) => parentPort.postMessage(reply) };
  import(${JSON.stringify(pathToFileURL(join(FOLDER, 'thread.mjs')).href)}).then(() => {
    parentPort.on('message', (data) => self.onmessage({ data }));
  });`;

beforeAll(async () => {
  await build({
    root: ROOT,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    build: {
      ssr: 'src/worker/thread.ts',
      outDir: FOLDER,
      emptyOutDir: true,
      target: 'node26',
      rolldownOptions: { output: { entryFileNames: 'thread.mjs', chunkFileNames: '[name]-[hash].mjs' } },
    },
  });
});

const read = ({ id, text }: { readonly id: string; readonly text: string }) => {
  const parsed = parse(text);
  if (!parsed.ok) throw new Error(`${id} can't be read.`);
  return { id, scenario: parsed.scenario };
};
const scenarios = PRESETS.map(read);

/** What most presets don't do. */
const FAULTS = `clerks 2
workload
await leader
pause any follower
crash leader
wait 500
resume servers
restart down
disk n1 failing
wait 2000
restart down
wait 2000
expect no violation
end
`;

/** Runs scenarios in one new thread, one after the other, and returns the ids of those that don't do what they say. */
async function failing(chosen: (scenario: Scenario) => boolean, among = scenarios): Promise<string[]> {
  const data = await loadJobBook({ job: DEFAULT_JOB });
  const thread = new Worker(START, { eval: true });
  const ask = async (body: EngineRequest): Promise<EngineReply> => {
    thread.postMessage({ id: 0, body });
    const [reply] = (await once(thread, 'message')) as [WithRequestId<EngineReply>];
    return reply.body;
  };
  const failed: string[] = [];
  for (const { id, scenario } of among) {
    if (!chosen(scenario)) continue;
    const reply = await ask({ type: 'trial', scenario, data });
    if (reply.type !== 'trialled' || !reply.ok) failed.push(`${id}: ${JSON.stringify(reply)}`);
  }
  await thread.terminate();
  return failed;
}

describe('the built thread runs every preset', () => {
  it('of a cluster', LONG, async () => {
    expect(await failing(({ setup }) => setup.job === null && setup.shards === 0)).toEqual([]);
  });

  it('of a sharded store', LONG, async () => {
    expect(await failing(({ setup }) => setup.shards > 0)).toEqual([]);
  });

  it('of a MapReduce job', LONG, async () => {
    expect(await failing(({ setup }) => setup.job !== null)).toEqual([]);
  });

  it.each(['prevote on', 'window 4', 'read-index on', 'lease-reads on', 'follower-reads on'])(
    'and the same faults with %s, from the start or later',
    LONG,
    async (option) => {
      const later = `${option.endsWith(' on') ? 'switch' : 'change'} ${option}`;
      for (const text of [`${option}\n${FAULTS}`, FAULTS.replace('await leader', `await leader\n${later}`)])
        expect(await failing(() => true, [read({ id: text, text: `raft 1\n${text}` })])).toEqual([]);
    },
  );

  it('and the same faults in each network', async () => {
    const texts = ['', 'network labrpc unreliable\n'].map((network) =>
      read({ id: `${network}faults`, text: `raft 1\n${network}${FAULTS}` }),
    );
    expect(await failing(() => true, texts)).toEqual([]);
  });
});
