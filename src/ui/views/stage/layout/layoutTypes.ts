// The types of the stage's layout, which the layout functions compute.
import type { GroupId, NodeId } from '../../../../model/base/ids.ts';
import type { Box, Point } from '../../../figures/geometry.ts';
import type { Size } from '../../../theme/sizes.ts';

/** The side of a server on which its label is drawn. `none`: there is no space for a label. */
export type LabelSide = 'above' | 'below' | 'left' | 'right' | 'none';

/** The values that decide how much space a server takes. */
export interface ServerFootprint {
  readonly radius: number;
  readonly label: LabelSide;
  /** The layout reserves space only for the server's name, not for its role. */
  readonly isBrief: boolean;
  /** The server is one of many. Its label is only its name, and no space is reserved for a badge. */
  readonly dense: boolean;
  /** The smallest font size of the server's texts. */
  readonly fontSize: number;
}

/** The positions within one group's panel. */
export interface GroupPanelLayout {
  readonly box: Box;
  /** The left end of the line with the group's name, at half the line's height. */
  readonly name: Point;
  /** The width of the line with the group's name, in stage units. */
  readonly line: number;
  /** The area for the group's shards, below the name. */
  readonly shelf: Box;
}

/** A position for a server on a ring. */
export interface RingSlot extends ServerFootprint {
  readonly centre: Point;
}

/** An ellipse and the positions of its servers, clockwise. */
export interface RingLayout {
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  readonly radius: number;
  readonly seats: readonly RingSlot[];
}

/** The servers on one side of a network partition, in order. */
export type PartitionSide = readonly NodeId[];

export interface NetworkPartition {
  readonly sides: readonly PartitionSide[];
  /** For each clerk, one server of each side that it reaches. */
  readonly clerks: Readonly<Record<NodeId, readonly NodeId[]>>;
}

/** The column of one side of a partition. With more than three sides, the smallest sides share a column. */
export interface PartitionColumn extends RingLayout {
  readonly sides: readonly PartitionSide[];
  /** The server at each position in `seats`. */
  readonly ids: readonly NodeId[];
  /** The area of the heading that counts the side's servers. */
  readonly heading: Box;
}

/** The vertical line between two sides of a partition. */
export interface PartitionWall {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
}

/** The band below the walls of a partition, for the clerks that are on no single side. */
export interface SharedBand {
  readonly box: Box;
  /** The clerks in the band that reach several sides. The others reach none. */
  readonly clerks: readonly NodeId[];
  /** The middle of the band's label, on its baseline. */
  readonly label: Point;
}

/** The position and size of one server on the stage. */
export interface ServerPlace extends RingSlot {
  readonly id: NodeId;
  /** The index of the server's ring in `rings`. */
  readonly ring: number;
}

/** The ellipse on which the servers of one Raft group are placed. */
export interface GroupRing {
  readonly group: GroupId;
  readonly ids: readonly NodeId[];
  readonly centre: Point;
  readonly rx: number;
  readonly ry: number;
  /** The radius of the group's servers. */
  readonly radius: number;
  /** The group's panel, or null if the group has the whole stage. */
  readonly panel: GroupPanelLayout | null;
}

/** The position of the card of a clerk or of a MapReduce process. */
export interface CardPlace {
  readonly id: NodeId;
  readonly kind: 'clerk' | 'coordinator' | 'worker' | 'store';
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The positions of everything on the stage. */
export interface StageLayout {
  readonly size: StageSize;
  /** The clerks' cards are below the servers, and not at their left. */
  readonly areCardsBelow: boolean;
  /** The stage shows a MapReduce job (layoutJob.ts). */
  readonly isJob: boolean;
  /** The stage is narrow, so the labels are above and below the servers. */
  readonly narrow: boolean;
  /** The stage has many servers. They are small, their labels have no role, and only faulty links are drawn. */
  readonly dense: boolean;
  /** The radius of the largest servers. */
  readonly radius: number;
  readonly rings: readonly GroupRing[];
  readonly servers: readonly ServerPlace[];
  readonly cards: readonly CardPlace[];
  /** The sides of a partition from left to right. Empty if the servers are on their normal rings. */
  readonly columns: readonly PartitionColumn[];
  readonly walls: readonly PartitionWall[];
  readonly band?: SharedBand;
  /** The index in `servers` or `cards` of each process id. */
  readonly serverAt: Readonly<Record<NodeId, number>>;
  readonly cardAt: Readonly<Record<NodeId, number>>;
}

/** The servers of one Raft group, in order. */
export interface GroupServers {
  readonly group: GroupId;
  readonly ids: readonly NodeId[];
}

/** A rectangle on the stage, given by its edges. */
export interface Bounds {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The drawing's size. `isAlone`: it has the whole stage, as in a lesson, and isn't a cell of Play's grid. */
export interface StageSize extends Size {
  readonly isAlone?: boolean;
}

/** The drawn link between two processes. */
export interface LinkShape {
  readonly a: NodeId;
  readonly b: NodeId;
  /** one-way: only the direction of `path` works. lossy: the link is open, but loses some messages. */
  readonly kind: 'open' | 'lossy' | 'cut' | 'one-way';
  readonly path: string;
  /** For a one-way link, the path of the cut direction, beside `path`. */
  readonly cutPath: string | null;
  /** The position of the × that marks a cut, or null. */
  readonly mark: Point | null;
  /** For a one-way link, the arrowhead of the direction that works. */
  readonly arrow: { readonly at: Point; readonly towards: Point } | null;
  /** For a one-way link, the sender in the cut direction. */
  readonly cutFrom: NodeId | null;
}
