// The sizes of a window or panel at which a layout may change. CSS allows no variables in conditions, so style sheets repeat these
// numbers, and `src/tidy.test.ts` refuses any others.

export const WIDTHS_REM = {
  /** The smallest phones, or a laptop zoomed to 400 %. */
  cramped: 22,
  /** An upright phone. */
  phone: 30,
  /** One column of text. */
  narrow: 40,
  /** Too narrow for panels side by side. An upright tablet is just wider. */
  onePanel: 47.5,
  /** Too narrow for a column of text beside a large picture. */
  medium: 56,
  /** A projector, but not a laptop. */
  wide: 70,
} as const;

export const HEIGHTS_REM = {
  /** A panel that is left with a few lines, as below the inspector. */
  strip: 7,
  /** A narrow stage that has no room for the request line below its ring. */
  lowStage: 27,
  /** A phone on its side, or a laptop zoomed to 200 %. */
  low: 35,
  laptop: 50,
} as const;

/** Returns the media query for windows up to this width. */
export const upToWidth = (name: keyof typeof WIDTHS_REM): string => `(max-width: ${WIDTHS_REM[name]}rem)`;

/** Width and height, in px. */
export interface Size {
  readonly width: number;
  readonly height: number;
}
