// The log table: a row for each server, with its snapshot, entries and store. In a sharded store, each group has its own table.

import { useLayoutEffect, useState } from 'react';
import { serversOf } from '../../../model/world.ts';
import { selectGroupInFocus } from '../../store/groupInFocus.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { useSize } from '../../widgets/useSize.ts';
import { drawnWorldSelector } from './drawnWorld.ts';
import { Legend, legendLooks } from './Legend.tsx';
import { LogTable, selectIsMarked } from './LogTable.tsx';
import { logGroups } from './logGroups.ts';
import './logs.css';

/** The log table; empty until a run is loaded. */
export default function Logs() {
  const [selectDrawnWorld] = useState(drawnWorldSelector);
  const world = useThrottled('tab', selectDrawnWorld);
  const [container, size] = useSize<HTMLDivElement>();
  const groups = world && size.width > 0 ? logGroups(world) : [];
  const inFocus = useThrottled('tab', selectGroupInFocus);
  const isMarked = usePage(selectIsMarked);
  const place = groups.findIndex(({ group }) => group === inFocus);
  useLayoutEffect(() => {
    const table = container.current?.children[place];
    if (table)
      container.current?.scrollBy(
        0,
        distanceTo(table.getBoundingClientRect(), container.current.getBoundingClientRect()),
      );
  }, [container, place]);
  return (
    <div className={groups.length > 1 ? 'logs several more-below' : 'logs'} ref={container}>
      {world &&
        groups.map(({ group, name, remark, servers }) => {
          const table = <LogTable key={group} {...{ world, group, name, servers }} room={size.width} />;
          return name === null ? (
            table
          ) : (
            <section key={group} className="log-group" aria-label={name}>
              <h3>
                {name} <span>{remark}</span>
              </h3>
              {table}
            </section>
          );
        })}
      {world && groups.length > 1 && (
        <Legend looks={legendLooks(serversOf(world), ['skipped', 'failed'])} led={isMarked} />
      )}
    </div>
  );
}

/** Returns how far to scroll down to show a table, or 0 if the table is fully visible. */
const distanceTo = (table: DOMRect, view: DOMRect) =>
  table.top < view.top || table.bottom > view.bottom ? table.top - view.top : 0;
