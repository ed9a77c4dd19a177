// The version that a link names, so that the page can say when an old link may show something different.

/**
 * Version of the engine's behaviour. Raised by every change after which the same scenario may reach another world;
 * a link that names an earlier one still opens, and the page says why its moment may look different.
 */
export const ENGINE_VERSION = 6;
