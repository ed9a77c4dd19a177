// The checks that hold for a server, and for the whole cluster, at this moment.
import { MenuButton, MenuGroup, MenuGroupLabel, MenuItem, MenuProvider } from '@ariakit/react';
import type { ReactNode } from 'react';
import type { Condition } from '../../model/scenario/scenario.ts';
import type { ServerNode, World } from '../../model/world.ts';
import { printCondition } from '../../scenario/printCondition.ts';
import { t } from '../../translations/translate.ts';
import { clusterExpectations, expectationsOf } from '../script/expectations.ts';
import { aboutExpecting, expectValue, selectServerToCheck } from '../script/expectValue.ts';
import type { PageState } from '../store/store.ts';
import { useThrottled } from '../store/throttle.ts';
import { ButtonMenu } from './ButtonMenu.tsx';

const selectWorld = ({ world }: PageState): World | null => world;

const listChecks = (server: ServerNode, world: World): ReadonlyMap<string, Condition> =>
  new Map([...expectationsOf(server), ...clusterExpectations(world)]);

/** Starts open, because the menu is loaded on the first click. `children` is the button's content. */
export default function ExpectMenu(props: { readonly className: string; readonly children: ReactNode }): ReactNode {
  const server = useThrottled('inspector', selectServerToCheck);
  const world = useThrottled('inspector', selectWorld);
  if (server === null || world === null) return null;
  const choose = (name: string): Promise<void> =>
    expectValue(server.id, (...now) => listChecks(...now).get(name) ?? null);
  return (
    <MenuProvider defaultOpen>
      <MenuButton {...props} />
      <ButtonMenu className="expect-menu" unmountOnHide>
        <MenuGroup>
          <MenuGroupLabel className="menu-heading">{t`What should be true at this moment?`}</MenuGroupLabel>
          {[...listChecks(server, world)].map(([name, condition]) => (
            <MenuItem key={name} className="menu-item" title={aboutExpecting()} onClick={() => void choose(name)}>
              <code translate="no">{printCondition(condition)}</code>
            </MenuItem>
          ))}
        </MenuGroup>
      </ButtonMenu>
    </MenuProvider>
  );
}
