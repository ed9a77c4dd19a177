import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { expect, it } from 'vitest';
import { lazyView } from './lazyView.ts';

it('shows the fallback until a download has worked, and then the view in its first render', async () => {
  let isOnline = false;
  const View = lazyView(async () => {
    if (!isOnline) throw new Error('offline');
    return { default: ({ name }: { name: string }) => name };
  });
  const html = (): string => renderToString(createElement(View, { name: 'n1', fallback: 'loading' }));
  await expect(View.preload()).rejects.toThrow('offline');
  expect(html()).toBe('loading');
  isOnline = true;
  await View.preload();
  expect(html()).toBe('n1');
});
