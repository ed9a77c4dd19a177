// The version numbers that a shared link contains. docs/reference/compatibility.md says when to raise each.

/**
 * The version of the engine's behaviour. Raise it only when a fix changes the result of a scenario. Links with an older version
 * still open, and the page explains any difference.
 */
export const ENGINE_VERSION = 10;

/** The version of the set of fields that a link's state fingerprint covers (engine/base/stateFingerprint.ts). */
export const FINGERPRINT_VERSION = 1;
