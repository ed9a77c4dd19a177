// The role of the stage's servers, messages and shards, among which ↑ and ↓ move the focus.

/** In a plain group, a screen reader would keep the arrow keys for reading. */
export const ARROW_KEY_GROUP = { role: 'toolbar', 'aria-orientation': 'vertical' } as const;
