// The link that a lecturer gives to students.
import type { Scenario } from '../model/scenario.ts';
import { ENGINE_VERSION } from '../model/version.ts';
import { type Link, linkSource } from './link.ts';

/** It opens in Learn at the first stop. It has nothing of what its maker did or looked at, so it gives no answer away. */
export function studentLink(scenario: Scenario, preset: string | null = null): Link {
  return {
    engine: ENGINE_VERSION,
    ...linkSource({ ...scenario, userCommands: [] }, preset),
    cursor: null,
    stop: 1,
    view: { tab: null, speed: null, selection: null },
    fingerprint: null,
  };
}
