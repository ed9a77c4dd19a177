// A scenario's file, as people save it, in the page.
import { expect, test } from '../support/fixtures.ts';

test('a dropped scenario opens in the editor, and one in an unclear encoding is refused', async ({ playground }) => {
  const { page } = playground;
  await playground.open();
  const drop = (bytes: Buffer) =>
    page.evaluate(
      (data) => {
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([new Uint8Array(data)], 'mine.raft'));
        document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      [...bytes],
    );
  await drop(
    Buffer.from('\ufeffTry this:\r\n```\r\nRAFT 1\r\nNodes ４\r\ncall c1 put x “a b”；heal\r\n```', 'utf16le'),
  );
  await expect(page.locator('.cm-line[data-mark]')).toHaveText(['call c1 put x “a b”；heal']);
  await expect(page.locator('[data-node][data-role]')).toHaveCount(4);
  await drop(Buffer.from('raft 1\ntitle \xd6\xd0\xce\xc4', 'latin1'));
  await expect(page.getByText(/mine\.raft, line 2: This line isn’t UTF-8/).first()).toBeVisible();
});
