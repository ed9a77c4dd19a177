// Play's logs: a row for each server, with its snapshot, entries and store. A sharded store has a row for each group.

import { type ReactNode, useState } from 'react';
import { useSize } from '../../browser/useSize.ts';
import { lazyView } from '../../lazy/lazyView.ts';
import { useThrottled } from '../../store/throttle.ts';
import { logGroups } from './logGroups.ts';
import { drawnWorldSelector } from './table/drawnWorld.ts';
import { LogTable } from './table/LogTable.tsx';
import './table/logs.css';

const GroupLogs = lazyView(() => import('./table/GroupLogs.tsx'));

/** The log table; empty until a run is loaded. */
export default function Logs(): ReactNode {
  const [selectDrawnWorld] = useState(drawnWorldSelector);
  const world = useThrottled('tab', selectDrawnWorld);
  const [container, { width }] = useSize<HTMLDivElement>();
  const groups = world && width > 0 ? logGroups(world) : [];
  const [first, second] = groups;
  return (
    <div className={second ? 'logs several more-below' : 'logs'} ref={container}>
      {world && second && <GroupLogs world={world} groups={groups} room={width} />}
      {world && first && !second && (
        <LogTable world={world} group={first.group} name={first.name} servers={first.servers} room={width} />
      )}
    </div>
  );
}
