// Prints conditions. This is a separate file because the engine's worker prints conditions but no commands.
import type { Condition } from '../model/scenario/scenario.ts';
import { joinWords, printAmount, printSelection, printSelector, quoteOrNone } from './printValues.ts';
import { quoteIfNeeded } from './quote.ts';
import type { ShardCondition } from './shards.ts';

/** Prints the condition of an `await` or `expect`: `committed x=1 on 3`. */
export function printCondition(condition: Condition): string {
  switch (condition.kind) {
    case 'leader':
      return joinWords('leader', condition.nodes ? printSelection(condition.nodes) : '');
    case 'leader !=':
      return `leader != ${printSelection(condition.nodes)}`;
    case 'not':
      return `not ${printCondition(condition.condition)}`;
    case 'no leader':
    case 'no violation':
    case 'linearizable':
    case 'not linearizable':
    case 'new leader':
    case 'terms agree':
    case 'logs agree':
    case 'joint':
    case 'appends once':
    case 'job done':
    case 'output matches':
      return condition.kind;
    case 'harm':
      return joinWords('harm', condition.harm, condition.isStrict ? 'strictly' : '');
    case 'committed': {
      const { key, value, servers } = condition;
      const what = key === null ? quoteIfNeeded(value) : `${quoteIfNeeded(key)}=${quoteOrNone(value)}`;
      return `committed ${what} on ${servers}`;
    }
    case 'value':
      return `value ${quoteIfNeeded(condition.key)}=${quoteOrNone(condition.value)} on ${printSelection(condition.nodes)}`;
    case 'field':
      return `${printSelector(condition.node)}.${condition.field} ${condition.op} ${condition.value}`;
    case 'amounts':
      return `${printAmount(condition.left)} ${condition.op} ${printAmount(condition.right)}`;
    case 'applied':
      return `applied ${printAmount(condition.index)} on ${condition.exactly ? 'exactly ' : ''}${condition.servers}`;
    case 'answered':
      return joinWords('answered', condition.clerks ? printSelection(condition.clerks) : '');
    case 'answer':
      return `answer ${printSelector(condition.clerk)} = ${quoteOrNone(condition.value)}`;
    case 'voters':
    case 'learners':
    case 'witnesses':
      return `${condition.kind} = ${printSelection(condition.nodes) || 'none'}`;
    case 'view':
      return `${printSelector(condition.node)}.${condition.field} ${condition.op} ${printSelection(condition.nodes) || 'none'}`;
    case 'violation':
      return joinWords('violation', condition.invariant ?? '');
    default:
      return printShardCondition(condition);
  }
}

/** Prints a condition on the sharded store: `shard 3 at 100`, `balanced none`. */
function printShardCondition(condition: ShardCondition): string {
  switch (condition.kind) {
    case 'shard':
      return `shard ${condition.shard} at ${condition.gid}`;
    case 'balanced':
      return `balanced ${condition.gids.length === 0 ? 'none' : condition.gids.join(', ')}`;
    case 'members':
      return `members ${condition.gid} = ${condition.servers.join(' ')}`;
    default:
      return condition.kind;
  }
}
