// What a command has done to the links, where its own words don't say so, or say something else.
import type { NodeId } from '../base/ids.ts';
import type { Side } from './sides.ts';

/** The links between each of `nodes` and each of `peers`. */
export interface LinkSet {
  readonly nodes: readonly NodeId[];
  readonly peers: readonly NodeId[];
}

/** `areServers` is false if the sides also have the processes of a job. */
export interface SplitFact {
  readonly kind: 'split';
  readonly sides: readonly Side[];
  readonly areServers: boolean;
}

export type LinkFact =
  | SplitFact
  /** These clients have lost their last link to a server. */
  | { readonly kind: 'stranded'; readonly nodes: readonly NodeId[] }
  /** A partition has ended these earlier cuts. */
  | { readonly kind: 'reconnected'; readonly links: readonly LinkSet[] }
  /** The others are the faults that a repair has left in place. */
  | ({ readonly kind: 'stillCutOff' } & LinkSet)
  | { readonly kind: 'stillDisconnected' | 'stillLossy'; readonly nodes: readonly NodeId[] };

/** Why a partition doesn't make the sides that it lists. */
export type PartitionCaveat =
  /** `no-side`: these processes are on none, and so form one more. `two-sides`: two sides name them, and only one has them. */
  { readonly kind: 'no-side' | 'two-sides'; readonly nodes: readonly NodeId[] } | { readonly kind: 'no-cut' };
