// Compares the card of every step of random runs with the step's transcript, and with the worlds around it.

import { expect, it } from 'vitest';
import { byBreadth, LONG, longUnless } from '../../../../../scripts/suites.ts';
import { randomFaultScenario } from '../../../../cli/randomRuns/faultScenario.ts';
import { randomShardScenario } from '../../../../cli/randomRuns/shardScenario.ts';
import { PRESETS } from '../../../../content/presets/presets.ts';
import { lastIndex, termAt } from '../../../../engine/raft/log.ts';
import { isScriptsTurn } from '../../../../engine/world/step.ts';
import { committedAt } from '../../../../model/ghost.ts';
import { messageId } from '../../../../model/network/message.ts';
import { nodeOf, type ServerNode, serversOf, type World } from '../../../../model/world.ts';
import { eventLine } from '../../../../wording/line.ts';
import type { Fact } from '../Facts.tsx';
import type { LastStep } from '../useLastStep.ts';
import { buildStepCard, type StepCard } from './stepCard.ts';
import { presetStep, stepsOf } from './steps.fixture.ts';

const factTexts = (facts: readonly Fact[]) =>
  facts.flatMap(({ label, parts }) =>
    parts.map(({ name, was, text }) => [label, name, was && `${was} ->`, text].filter(Boolean).join(' ')),
  );

const changesOf = (card: StepCard, id: string) => factTexts(card.changed.find((row) => row.id === id)?.facts ?? []);

/** Where a line of the transcript has each field. */
const FIELDS = {
  term: /@\S+ (?:Append|RequestVote|PreVote|InstallSnapshot)\w* term (\d+)/,
  prevLogIndex: /AppendEntries term \d+ prev (\d+)/,
  prevLogTerm: /AppendEntries term \d+ prev \d+\(t(\d+)/,
  leaderCommit: /\] commit (\d+)/,
  lastLogIndex: /Vote term \d+ last (\d+)/,
  matchIndex: /yes match (\d+)/,
  conflictIndex: /conflict ([1-9]\d*)/,
  requestId: /Clerk\w+ #(\d+)/,
  shard: /InstallShard\w* (\d+)/,
};

function checkMessages(card: StepCard, lines: readonly string[]) {
  for (const [verb, groups] of Object.entries({
    receive: card.got,
    hold: card.held,
    send: card.sent,
    lose: card.lost,
  })) {
    const told = lines.filter((line) => line.split(' ')[2] === verb && /^(\S+ ){3,4}\S+>\S+@/.test(line));
    const ids = groups.flatMap(({ envelopes }) => envelopes.map(messageId));
    expect(ids.sort()).toEqual(told.map((line) => /\S+>\S+@\S+/.exec(line)?.[0]).sort());
    for (const { envelopes, fields } of groups.filter((group) => group.envelopes.length === 1)) {
      const line =
        told.find((text) => text.includes(` ${envelopes.map(messageId)} ${envelopes[0]?.message.type} `)) ?? '';
      for (const [name, pattern] of Object.entries(FIELDS)) {
        const value = pattern.exec(line)?.[1];
        if (value) expect(factTexts(fields), line).toContain(`${name} ${value}`);
      }
      const indexes = [...line.matchAll(/(?:\[|, )(\d+)\(t/g)].map((match) => match[1]);
      if (indexes.length > 0)
        expect(factTexts(fields)).toContain(`entries [${[...new Set([indexes[0], indexes.at(-1)])].join('–')}]`);
    }
  }
}

/** Lines of the transcript, and the change that each of them implies. */
const CHANGES = [
  [/^match (\S+) (\d+) -> (\d+)$/, 'matchIndex $1 $2 -> $3'],
  [/^term (\d+) -> (\d+) by \S+$/, 'currentTerm $1 -> $2'],
  [/^truncate (\d+) t.*/, 'log deleted entry $1'],
  [/^pause$/, 'status up -> paused'],
  [/^start (\w+ \d+) attempt.*/, 'phase reading -> running'],
] as const;

function checkEvents(card: StepCard, lines: readonly string[], world: World) {
  // A leader that steps down or stops in the same step no longer has the values.
  if (lines.some((line) => / (crash|follower term \d+ was leader|candidate term) /.test(line))) return;
  for (const line of lines) {
    const [, id = '', ...words] = line.split(' ');
    const said = words.join(' ');
    // Nor has it any for a removed follower that it has just let go.
    const role = serversOf(world).find((server) => server.id === id)?.raft.role;
    if (words[0] === 'match' && role?.kind === 'leader' && !role.peers.some((peer) => peer.id === words[1])) continue;
    for (const [pattern, change] of CHANGES)
      if (pattern.test(said)) expect(changesOf(card, id), line).toContain(said.replace(pattern, change));
  }
}

function checkServer(changes: readonly string[], old: ServerNode, server: ServerNode, { ghost }: World) {
  for (const field of ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied'] as const) {
    const [was, is] = [old, server].map(({ raft }) => raft[field] ?? 'nobody');
    expect(changes.filter((text) => text.startsWith(field))).toEqual(was === is ? [] : [`${field} ${was} -> ${is}`]);
  }
  // The old log, edited as the card says, is the new one.
  const [edited = [], wanted = []] = [old, server].map(({ raft: { log } }) =>
    Array.from({ length: Math.max(lastIndex(old.raft.log), lastIndex(server.raft.log)) + 1 }, (_, index) =>
      index > log.base ? termAt(log, index) : undefined,
    ),
  );
  for (const text of changes) {
    const [, verb, first, last = first] = /^log (\w+) entr\w+ (\d+)(?: to (\d+))?$/.exec(text) ?? [];
    for (let index = Number(first); index <= Number(last); index++) {
      const isNew = verb === 'added' || verb === 'restored';
      expect(edited[index] === undefined, text).toBe(isNew);
      if (verb === 'compacted' && ghost.violations.length === 0)
        expect(edited[index], text).toBe(committedAt(ghost, server.group, index)?.entry.term);
      edited[index] = isNew ? wanted[index] : undefined;
    }
  }
  expect(edited.join()).toBe(wanted.join());
}

function checkStep(step: LastStep & { isByHand: boolean }) {
  const { before, world, events, isByHand } = step;
  const card = buildStepCard(step, null);
  const lines = events.map(eventLine);
  checkMessages(card, lines);
  checkEvents(card, lines, world);
  const [, who, verb] = lines[0]?.split(' ') ?? [];
  const label = card.occasion?.label ?? '';
  const isScript = !isByHand && isScriptsTurn(before, world.now);
  expect(label.startsWith('line'), lines.join('\n')).toBe(isScript);
  if (isScript && /^line\d/.test(who ?? '') && verb !== 'FAILED') expect(label.replace(' ', '')).toBe(who);
  if (who === 'hand' || who === 'nemesis') expect(label).toBe('command');
  if (verb === 'timer') expect(label).toBe('timer');
  if (verb === 'durable') expect(label).toBe('disk');
  for (const server of serversOf(world)) {
    const old = nodeOf(before, server.id) as ServerNode;
    if (old !== server && old.health !== 'down' && server.health !== 'down')
      checkServer(changesOf(card, server.id), old, server, world);
  }
}

const SEEDS = byBreadth({ sample: [2, 3], full: [2, 3, 4, 5, 6, 7, 8, 9] });

const RUNS = {
  'faults and disks': randomFaultScenario,
  shards: randomShardScenario,
  'a job': (seed: number) => `raft 1\nseed ${seed}\njob wordcount  splits 6  reduces 3\n`,
};

for (const [name, scenario] of Object.entries(RUNS)) {
  it(`each card agrees with the transcript of a run with ${name}`, longUnless(name !== 'a job'), () => {
    for (const step of stepsOf(scenario(1), 250, 1)) checkStep(step);
  });

  it.each(SEEDS)(`each card agrees with the transcript of ${name}, seed %i`, LONG, (seed) => {
    for (const step of stepsOf(scenario(seed), 2500, seed)) checkStep(step);
  });
}

it('each card agrees with the transcript of every preset', LONG, () => {
  for (const { text } of PRESETS) for (const step of stepsOf(text, 400)) checkStep(step);
});

const cardsOf = (script: string) =>
  [...stepsOf(`raft 1\nnodes 3  latency 10  disk 3\n${script}\n`, 200)].map((step) => buildStepCard(step, null));

it('names a line that has no event, and doesn’t repeat a caption', () => {
  expect(
    cardsOf('note Hello.\nwait 5')
      .slice(0, 2)
      .map(({ occasion }) => occasion),
  ).toMatchObject([
    { label: 'line 3', text: 'note …' },
    { label: 'line 4', text: 'wait 5' },
  ]);
});

it('tells of values that appear or vanish: a new leader’s indexes, a finished write, and keys', () => {
  const cards = cardsOf('timeout n1\nawait leader\ncall c1 put x 1\ncall c1 put x 2\ncall c1 delete x');
  const changes = cards.flatMap((card) => changesOf(card, 'n1'));
  expect(changes).toEqual(expect.arrayContaining(['nextIndex 1', 'matchIndex 0', 'on disk 0 of 1 entry -> all of it']));
  expect(changes.filter((text) => text.startsWith('store'))).toEqual([
    'store x = 1',
    'store x = 1 -> 2',
    'store x = 2 -> no such key',
  ]);
});

const changesIn = (script: string, id: string, label: RegExp) =>
  cardsOf(script)
    .flatMap((card) => changesOf(card, id))
    .filter((text) => label.test(text));

const DIVERGED = `timeout n1; await applied 1 on 3; partition n1 | rest; start n1 a; start n1 b
timeout n2; await leader = n2; start n2 c; start n2 d; wait 100`;

it.each([
  ['snapshot n2; wait 50; heal', ['log compacted entry 1', 'log deleted entries 2 to 3']],
  ['heal', ['log deleted entries 2 to 3', 'log added entries 2 to 4']],
])('calls lost entries deleted, after “%s”', (repair, changes) => {
  expect(changesIn(`${DIVERGED}; ${repair}`, 'n1', /^log \w+ed/).slice(-2)).toEqual(changes);
});

it('tells a pre-vote from a candidacy', () => {
  expect(changesIn('prevote on\nawait leader', 'n2', /^role/)).toEqual([
    'role follower -> pre-candidate',
    'role pre-candidate -> candidate',
    'role candidate -> leader',
  ]);
});

it('doesn’t give a refusal as a value', () => {
  const fieldsIn = ({ got, sent }: StepCard) => factTexts([...got, ...sent].flatMap(({ fields }) => fields));
  expect(fieldsIn(buildStepCard(presetStep('failed-command', 53), null))).toContain(
    'result changes nothing, because the key has a different version',
  );
  expect(cardsOf('await leader; call c1 put x version; call c1 cas x a b').flatMap(fieldsIn)).toContain(
    'result changes nothing, because the value is version',
  );
});
