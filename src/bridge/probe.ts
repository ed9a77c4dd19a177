// Finds out whether a program takes its time from us.
import type { Launch } from './program.ts';
import { messageIn, TESTER } from './protocol.ts';
import { PATIENCE } from './server.ts';

/** In ms, how long after `init_ok` its `idle` may come. */
const GRACE = 1000;

/** Starts one server with the offer of virtual time. Whatever goes wrong counts as no: a strict parser may refuse the extra fields. */
export function takesVirtualTime(launch: Launch, servers: number): Promise<boolean> {
  return new Promise((resolve) => {
    const answer = (takes: boolean) => {
      clearTimeout(timer);
      program.kill();
      resolve(takes);
    };
    let timer = setTimeout(() => answer(false), PATIENCE * 1000);
    const program = launch('n0', true, {
      line(text) {
        const type = messageIn(text)?.body.type;
        if (type === 'idle') answer(true);
        if (type !== 'init_ok') return;
        clearTimeout(timer);
        timer = setTimeout(() => answer(false), GRACE);
      },
      failed: () => answer(false),
    });
    const ids = Array.from({ length: servers }, (_, n) => `n${n}`);
    const body = { type: 'init', msg_id: 1, node_id: 'n0', node_ids: ids, seed: 1 };
    program.write(JSON.stringify({ id: 0, src: TESTER, dest: 'n0', body, now: 0 }));
  });
}
