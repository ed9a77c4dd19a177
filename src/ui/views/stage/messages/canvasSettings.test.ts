// The work-around for one browser's crash leaves the other browsers alone.
import { expect, it } from 'vitest';
import { canvasSettings } from './canvasSettings.ts';

const WEBKIT = 'AppleWebKit/605.1.15 (KHTML, like Gecko)';
const BLINK = 'AppleWebKit/537.36 (KHTML, like Gecko)';
const USER_AGENTS = {
  webKitGtk: `(X11; Linux x86_64) ${WEBKIT} Version/60.5 Safari/605.1.15`,
  safari: `(Macintosh; Intel Mac OS X 10_15_7) ${WEBKIT} Version/17.4 Safari/605.1.15`,
  iPhone: `(iPhone; CPU iPhone OS 17_4 like Mac OS X) ${WEBKIT} Version/17.4 Mobile/15E148 Safari/604.1`,
  chromium: `(X11; Linux x86_64) ${BLINK} Chrome/140.0.0.0 Safari/537.36`,
  headlessChromium: `(X11; Linux x86_64) ${BLINK} HeadlessChrome/140.0.0.0 Safari/537.36`,
  androidWebView: `(Linux; Android 10; K; wv) ${BLINK} Version/4.0 Chrome/140.0.0.0 Mobile Safari/537.36`,
  firefox: '(X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0',
};

it('takes the message canvas off the graphics card only in Linux’s WebKit', () => {
  const browsers = Object.entries(USER_AGENTS)
    .filter(([, userAgent]) => canvasSettings(`Mozilla/5.0 ${userAgent}`).willReadFrequently)
    .map(([name]) => name);
  expect(browsers).toEqual(['webKitGtk']);
});
