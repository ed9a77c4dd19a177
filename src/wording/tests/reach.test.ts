// Explanations go by the network that the engine has: with directions, total loss and the labs' rules.
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { propertySuites } from '../../../scripts/suites.ts';
import { builtInScenario } from '../../content/builtInScenario.ts';
import { runTrial } from '../../engine/trials/trial.ts';
import { isLasting, requestObstacle } from '../../model/kv/requestObstacle.ts';
import { canArrive, canReach } from '../../model/network/reach.ts';
import { clerksOf } from '../../model/world.ts';
import { stageCaption } from '../captions/stageCaption.ts';
import { waitedText } from '../story/obstacleText.ts';

function after(options: string, script: string) {
  const text = `raft 1; nodes 3 election 5000..6000 ${options}; timeout n1; wait 300; ${script}; wait 100; end`;
  const { world } = runTrial(builtInScenario(text), { until: null });
  const op = clerksOf(world)[0]?.pending?.op;
  const obstacle = op && requestObstacle(world, op, null);
  return {
    reason: obstacle && waitedText(op, obstacle),
    attempt: obstacle && (isLasting(obstacle) ? obstacle.attempt : obstacle)?.why,
    title: stageCaption({ world, milestones: [], at: world.now, isPaused: false }).title,
  };
}

const PUT = 'call c1 put x 1';
const UNHEARD = 'n1 couldn’t commit “put x 1”: no voter’s answer could reach it.';
const ALONE = 'n1 couldn’t commit “put x 1”: it could reach no other voter.';

it.each([
  ['', 'cut n2, n3 > n1', 'No majority can answer leader n1.', UNHEARD],
  ['', 'link n2, n3 > n1 loss 100%', 'No majority can answer leader n1.', UNHEARD],
  ['', 'cut n1 > n2, n3', 'Leader n1 can’t reach a majority.', ALONE],
  ['', 'link n1 <> n2 loss 100%; crash n3', 'Leader n1 can’t reach a majority.', ALONE],
  ['network labrpc', 'link n1 <> n2 loss 100%; crash n3', 'n1 leads term 1.', undefined],
])('the headline and a write’s reason agree: %s %s', (options, fault, title, reason) => {
  expect(after(options, `${fault}; ${PUT}`)).toMatchObject({ title, reason });
});

it.each([
  ['read-index on', 'crash n2, n3; call c1 get x via n1'],
  ['read-index on', 'crash n2, n3; call c1 get x; wait 1s'],
  ['follower-reads on', 'crash n3; cut n1 > n2; call c1 get x via n2'],
])('a read waits for a majority to confirm its leader: %s, %s', (options, script) => {
  expect(after(options, script).reason).toBe('“get x” waited, because no majority could confirm that n1 still led.');
});

it.each([
  ['cut c1 > n1', 'request-cut'],
  ['cut n1 > c1', 'answer-cut'],
  ['link c1 > n1 loss 100%', 'request-cut'],
  ['link n1 > c1 loss 100%', 'answer-cut'],
])('after %s, the attempt fails as %s', (fault, why) => {
  expect(after('', `${fault}; ${PUT} via n1`).attempt).toBe(why);
});

const fault = fc.constantFrom(
  ...['n1 > n2', 'n3 > n1', 'all <> all'].flatMap((link) => [`cut ${link}`, `link ${link} loss 100%`]),
  'disconnect n2',
  'heal; link all <> all loss 0%',
);

for (const [runs, suite] of propertySuites({ seed: 1, numRuns: 300 }))
  it('the engine delivers exactly the messages that are said to get through', suite, async () => {
    const seen = new Set<string>();
    const faults = fc.array(fc.tuple(fault, fc.integer({ min: 1, max: 60 })), { minLength: 2 });
    const property = fc.property(fc.constantFrom('plain', 'labrpc'), faults, (network, lines) => {
      const script = lines.map(([line, ms]) => `${PUT}; ${line}; wait ${ms}`).join('; ');
      runTrial(builtInScenario(`raft 1; nodes 3 network ${network}; timeout n1; await leader; ${script}; end`), {
        until: null,
        onEvents(events, world) {
          for (const event of events) {
            if (!('envelope' in event)) continue;
            const { type, envelope } = event;
            const reaches = canReach(world, envelope.from, envelope.to);
            if (type === 'MessageDelivered') expect(canArrive(world, envelope)).toBe(true);
            if (type === 'MessageLost') expect(reaches).toBe(false);
            if (type === 'MessageSent' && network === 'labrpc') expect(world.bus.includes(envelope)).toBe(reaches);
            if (type === 'MessageLost') seen.add(`${network} ${event.reason}`);
          }
        },
      });
    });
    await fc.assert(property, runs);
    expect([...seen].sort()).toEqual(['labrpc cut', 'plain cut', 'plain loss']);
  });
