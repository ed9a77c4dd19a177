// The logs' shape on a phone, as thin rows below the ring. The whole strip is one button, which opens Details.
import { type ReactNode, useState } from 'react';
import { groupStores } from '../../../../model/kv/stores.ts';
import { serversOf, type World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { rootFontScale, useSize } from '../../../browser/useSize.ts';
import { EntryFigure } from '../../../figures/EntryFigure.tsx';
import { RoleGlyph } from '../../../figures/RoleGlyph.tsx';
import { selectKeepsSessions } from '../../../store/keepsSessions.ts';
import { unfold } from '../../../store/phoneDetails.ts';
import { selectReplacedEntries } from '../../../store/replacedEntries.ts';
import { selectSkippedEntries } from '../../../store/skippedEntries.ts';
import { useThrottled } from '../../../store/throttle.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import { rem } from '../axis/logAxis.ts';
import { TermBox } from '../axis/TermBox.tsx';
import { DeletedEntries } from './DeletedEntries.tsx';
import { drawnWorldSelector } from './drawnWorld.ts';
import { IndexHeadings } from './IndexHeadings.tsx';
import { layoutTable, tableRow } from './layoutTable.ts';
import './logs.css';
import '../stores/snapshot.css';
import './logStrip.css';

export default function LogStrip(): ReactNode {
  const [selectDrawnWorld] = useState(drawnWorldSelector);
  const world = useThrottled('tab', selectDrawnWorld);
  return world && <Strip world={world} />;
}

function Strip({ world }: { readonly world: World }): ReactNode {
  const [button, { width }] = useSize<HTMLButtonElement>();
  const keepsSessions = useThrottled('tab', selectKeepsSessions);
  const replaced = useThrottled('tab', selectReplacedEntries);
  const skipped = useThrottled('tab', selectSkippedEntries);
  const servers = serversOf(world);
  const stores = groupStores(world, servers[0]?.group ?? 0);
  const content = { world, servers, stores, markedKey: null, keepsSessions, replaced, skipped, isThin: true };
  const layout = layoutTable(content, width / rootFontScale());
  return (
    <button
      type="button"
      className="log-strip"
      ref={button}
      aria-label={t`Open the logs`}
      style={{ '--log-server': rem(layout.names) }}
      onClick={unfold}
    >
      <span className="strip-row" aria-hidden="true">
        <span className="strip-name">{t`Logs`}</span>
        <span className="log-cells">
          <IndexHeadings layout={layout} />
        </span>
      </span>
      {servers.map((server) => {
        const { cells, snapshotWidth } = tableRow(server, content, layout);
        return (
          <span key={server.id} className="strip-row" aria-hidden="true">
            <b className="strip-name" translate="no">
              {server.id}
              <RoleGlyph server={server} />
            </b>
            <span className="log-cells log-track">
              {snapshotWidth > 0 && (
                <span className="snapshot-box" style={{ '--width': rem(snapshotWidth) }}>
                  {textWidth(t`snapshot`, 12) + 16 <= snapshotWidth && t`snapshot`}
                </span>
              )}
              {cells.map((cell) => (
                <span
                  key={cell.first}
                  className="entry"
                  style={{ left: rem(cell.column.left), width: rem(cell.column.width) }}
                >
                  {cell.command ? (
                    <EntryFigure
                      term={cell.entry.term}
                      state={cell.state}
                      isInMemory={cell.unsafe}
                      hasTerm
                      isUnspoken
                      op={cell.command}
                    />
                  ) : (
                    <TermBox cell={cell} />
                  )}
                </span>
              ))}
            </span>
          </span>
        );
      })}
      <span className="strip-overlay">
        <DeletedEntries servers={servers} layout={layout} setup={world.setup} />
      </span>
    </button>
  );
}
