import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeLink } from '../../links/link.ts';
import { currentLink, openLink } from '../app/permalink.ts';
import { read, testSession } from '../session/page.fixture.ts';
import { selectCheckedKey } from './checkedKey.ts';

const KEYS = ['x', 'y', 'z'];
const WRITTEN = `raft 1\nnodes 3\nclients 1\ntimeout n1\n${KEYS.map((key) => `call c1 put ${key} 1\nwait 200\n`).join('')}`;

it('is the key that the current line checks, for a link’s sender and its reader', async () => {
  const endings = [
    (key: string) => `expect value ${key}=1 on n1\nwait 1s`,
    (key: string) => `expect value ${key}=2 on n1\nexpect not value other=1 on n1`,
    (key: string) => `await committed ${key}=2 on 2`,
    (key: string) => `wait 1s\nby hand\n@600 expect not value ${key}=2 on n1`,
  ];
  const isChecked = fc.property(fc.constantFrom(...KEYS), fc.constantFrom(...endings), async (key, ending) => {
    const [sender, reader] = [testSession(), testSession()];
    await sender.session.load(read(WRITTEN + ending(key)));
    await sender.session.seek({ tick: 599 });
    expect(selectCheckedKey(sender.state())).toBeNull();
    await sender.session.seek({ tick: 600 });
    await openLink(reader.session, `#${encodeLink(currentLink(sender.state()))}`);
    expect([sender.state(), reader.state()].map(selectCheckedKey)).toEqual([key, key]);
  });
  await fc.assert(isChecked, { seed: 1, numRuns: 12 });
});
