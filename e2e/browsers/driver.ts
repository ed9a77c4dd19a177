// The little that a test needs of a browser. Playwright drives only its own builds of Firefox and WebKit, so the tests that run in
// the installed ones have this in place of its `Page`.

/** The size of the page, in CSS px. */
export const VIEWPORT = { width: 1280, height: 720 } as const;

/** One browser with one page. It asks for reduced motion, so nothing plays until a test says so. */
export interface Driver {
  /** Loads an address anew, also if it differs from the last one only behind the `#`. */
  open(url: string): Promise<void>;
  /** Until the next `open`, `evaluate` runs in the page's first iframe. For clicks, that must be at the top left. */
  enterFrame(): Promise<void>;
  /** Runs a function in the page and waits for its result. Both the argument and the result must survive JSON. */
  evaluate<A, R>(inPage: (argument: A) => R | Promise<R>, argument: A): Promise<R>;
  clickAt(x: number, y: number): Promise<void>;
  type(text: string): Promise<void>;
  press(key: 'Escape' | 'Shift+Tab' | 'Control+k'): Promise<void>;
  /** The page as a PNG, in base64. */
  screenshot(): Promise<string>;
  close(): Promise<void>;
}
