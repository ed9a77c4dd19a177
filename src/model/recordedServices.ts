// What the page knows of the services in a recorded run, at one moment. It has only what the recording tells.
import type { GroupId, LogIndex, NodeId, ShardId } from './ids.ts';
import type { MachineState } from './kv.ts';

/** The struct of one server's service. */
export interface ServiceState {
  /** It has finished with everything up to this entry. */
  readonly index: LogIndex;
  /** Its values by the name of each field, and then by the way to them: `{ data: { '[x]': '1' }, gid: { '': '100' } }`. */
  readonly fields: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export interface RecordedServices {
  /** The field that holds the clients' data. null: none was found, so the servers' machines are empty, and mean nothing. */
  readonly dataField: string | null;
  /** Groups whose server runs without Raft. */
  readonly withoutRaft: readonly GroupId[];
  /** Of the servers that run. */
  readonly states: Readonly<Record<NodeId, ServiceState>>;
  /** Of a sharded store: each group as far as any of its servers has come, and the controller with its configurations. */
  readonly machines: Readonly<Record<GroupId, MachineState>>;
  /** The index of that server, and the program's own word for the state of each shard there. */
  readonly furthest: Readonly<
    Record<GroupId, { readonly index: LogIndex; readonly statuses: Readonly<Record<ShardId, string>> }>
  >;
  /** A test may make dozens of clients and groups. These have a place on the stage. */
  readonly clerks: readonly NodeId[];
  readonly groups: readonly GroupId[];
}
