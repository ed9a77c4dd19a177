// Small runs that several answers show. Their messages have fixed delays, so a clip can name its moments in ms.
import type { Clip } from './question.ts';

/** The timeouts are so long that only the script starts an election, and no client asks twice. */
const SCRIPTED_SETUP = 'latency 10  election 1000..2000  heartbeat 100  retry 1000  noop off';

/** A candidate leads 20 ms after its `timeout`. The run goes on after the last line, so that its effects can be shown. */
export const scriptedRun = (text: string): { readonly text: string } => ({
  text: `${SCRIPTED_SETUP}\n${text}\nwait 500\nend`,
});

/** For an answer that doesn't explain a refusal's hint. The leader then goes back by one entry at a time. */
export const withoutHints = ({ text }: { readonly text: string }): Clip['run'] => ({
  text: `conflict-hints off  ${text}`,
});

/** For a run with timing of its own. The script begins when n1 is elected. */
export const runLedByN1 = (setup: string, script: string): Clip['run'] => ({
  text: `${setup}\ntimeout n1\nawait leader n1\n${script}\nwait 200\nend`,
});

export const FAILOVER = {
  text: `nodes 3  seed 1  latency 10  noop off
    timeout n1
    @30 call c1 put x 1 via n1
    @150 crash n1
    await leader
    +100 restart n1
    wait 300`,
};

export const ONE_WRITE = scriptedRun(`nodes 3
  timeout n1
  @50 call c1 put x 1 via n1`);

export const SLOW_FOLLOWERS = scriptedRun(`nodes 5
  timeout n1
  @45 link n1 <> n4, n5 latency 100
  @50 call c1 put x 1 via n1`);

export const THREE_CRASHES = scriptedRun(`nodes 5
  timeout n1
  @50 crash n4, n5; call c1 put x 1 via n1
  @200 crash n3; call c1 put x 2 via n1`);

export const PARTITION = scriptedRun(`nodes 5  clerks 2
  timeout n1
  @30 call c1 put x 1 via n1
  @200 partition n1, n2, c1 | n3, n4, n5, c2; call c1 put x 2 via n1
  @260 timeout n5
  @300 call c2 put x 3 via n5
  @450 link c1 <> servers latency 100; heal; heartbeat n1`);

export const SHORT_TIMEOUT = {
  text: `nodes 3  latency 60  election 50..90  heartbeat 20  noop off
    wait 800`,
};

export const MISSED_ENTRIES = scriptedRun(`nodes 3
  timeout n1
  @30 start n1 a
  @150 crash n3; start n1 b; start n1 c
  @300 restart n3`);

export const TWO_CANDIDATES = scriptedRun(`nodes 3
  timeout n1
  @4 timeout n2`);

export const OLD_LEADER = scriptedRun(`nodes 3
  timeout n1
  @50 partition n1 | n2, n3; timeout n2
  @100 heal; start n1 b`);

export const WINNER = scriptedRun(`nodes 3
  timeout n1
  @30 start n1 a
  @150 cut n1 > n2, n3; start n1 b
  @180 heal; timeout n2`);

export const RETURNING_FOLLOWER = {
  text: `nodes 3  latency 10  noop off
    timeout n1
    @50 partition n1, n2 | n3
    await n3.currentTerm = 4
    +30 heal
    wait 600`,
};

export const CONFLICT = scriptedRun(`nodes 3
  timeout n1
  @30 start n1 a
  @150 partition n1 | n2, n3; start n1 b; start n1 c; timeout n2
  @180 start n2 d; start n2 e
  @330 heal; timeout n3`);

export const APPEND = scriptedRun(`nodes 3
  timeout n1
  @30 start n1 a
  @80 start n1 b`);

export const SHORT_LOG = scriptedRun(`nodes 3
  timeout n1
  @30 start n1 a
  @150 cut n1 > n3; start n1 b; start n1 c
  @280 heal; timeout n2`);

export const RESTART = scriptedRun(`nodes 3
  timeout n1
  @30 call c1 put x 1 via n1
  @150 crash n3
  @170 restart n3`);

export const CRASH_AFTER_COMMIT = scriptedRun(`nodes 3
  timeout n1
  @50 start n1 a
  @80 crash n1; switch noop on
  @100 timeout n2`);
