// The moment that a link has opened.
import type { Moment } from '../../model/scenario/moment.ts';

export interface SharedMoment extends Moment {
  /** The sender's commands as JSON, which tell their run from the reader's changes. */
  readonly commands: string;
  /** The sender's selection, as the link has it. */
  readonly selection: string | null;
  /** The checksum of the scenario's text as it arrived, with its notes and checks. */
  readonly checksum?: string | undefined;
  /** True if the page offers no tour, and only credits the actions to the sender. */
  readonly isWithoutTour?: boolean | undefined;
}
