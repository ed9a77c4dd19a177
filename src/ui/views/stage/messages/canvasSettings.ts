// Decides whether the graphics card may paint the message canvas.

/**
 * Returns the settings of the canvas's context. `willReadFrequently` takes the canvas off the graphics card.
 *
 * This is our one exception to feature detection. Linux's WebKit (seen in WebKitGTK 2.50) can crash the page when a
 * worker paints an accelerated canvas, because its threads then share a cache of the graphics library Skia. No feature
 * test can find a crash, and other browsers should keep the graphics card. Chromium also calls itself AppleWebKit.
 */
export function canvasSettings(userAgent: string): { readonly willReadFrequently?: true } {
  const isLinuxWebKit = /Linux.*AppleWebKit/.test(userAgent) && !/Chrome\//.test(userAgent);
  return isLinuxWebKit ? { willReadFrequently: true } : {};
}
