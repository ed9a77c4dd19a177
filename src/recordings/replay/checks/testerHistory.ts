// The page that the labs' tester writes has a verdict of its own: whether the clients' history is linearizable.
import type { RaftCheck, Watch } from './watch.ts';

export function testerHistoryCheck({ recording: { history }, checked, broken }: Watch): RaftCheck {
  if (!history) return {};
  return {
    step(moment) {
      if (moment.told.kind !== 'printed') return;
      checked('linearizable');
      if (history.stuck?.step !== moment.step) return;
      broken(moment, { facts: { code: 'not-linearizable', operation: history.stuck.operation }, nodes: [] });
    },
  };
}
