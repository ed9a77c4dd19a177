// The version numbers that a shared link contains. docs/reference/compatibility.md says when to raise each.

/**
 * The version of the engine's behaviour. Raise it only when a fix changes the result of a scenario. Links with an older version
 * still open, and the page explains any difference.
 */
export const ENGINE_VERSION = 12;

/** The engine version of the first release. A link without a version is hand-written, and counts as version 1. */
export const FIRST_ENGINE = 2;

/** The last engine in which some lines had other meanings. That is its only difference from engine 10. */
export const LAST_MIGRATED_ENGINE = 9;

/** Whether a text from this engine needs `links/migration.ts`. A hand-written link means what its lines mean today. */
export const needsMigration = (engine: number): boolean => engine >= FIRST_ENGINE && engine <= LAST_MIGRATED_ENGINE;

/** The version of the set of fields that a link's state fingerprint covers (engine/base/stateFingerprint.ts). */
export const FINGERPRINT_VERSION = 1;
