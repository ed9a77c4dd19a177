// Lets an editor take the focus back from its own menus.
import { createContext } from 'react';

export interface InterruptedTyping {
  /** Puts the cursor back into the text, if the open menu has taken it from there. Returns whether it has. */
  resume(): boolean;
  /** The menu has closed. */
  forget(): void;
}

export const InterruptedTypingContext = createContext<InterruptedTyping | null>(null);
