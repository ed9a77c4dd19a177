// The empty shelf of a group that isn't in the newest configuration: why it isn't, and a button that lets it join.
import type { KeyboardEvent, ReactNode, SyntheticEvent } from 'react';
import type { GroupId } from '../../../../model/base/ids.ts';
import { t } from '../../../../translations/translate.ts';
import { contextMenuFor, findAction, type OfferedAction } from '../../../actions/targets.ts';
import { session } from '../../../app/pageSession.ts';
import { type Box, round } from '../../../figures/geometry.ts';
import { selectArea } from '../../../store/selectors.ts';
import { type PageState, pageStore, usePage } from '../../../store/store.ts';
import { textWidth } from '../../../theme/textWidth.ts';
import { NAME_SIZE } from './groupPanelContent.ts';
import { LINE_HEIGHT } from './layoutShelf.ts';

interface Props {
  readonly group: GroupId;
  readonly shelf: Box;
  readonly absence: string;
}

const BUTTON = { height: 24, padding: 10, gap: 4 };

/** A lesson says itself what to do, so only Play has the button. */
function offeredJoin(state: PageState, group: GroupId): OfferedAction | null {
  if (!state.world || selectArea(state) !== 'play') return null;
  const join = findAction(contextMenuFor(state.world, { kind: 'group', group }), 'join-group');
  return join?.unavailable === null ? join : null;
}

export function EmptyShelf({ group, shelf, absence }: Props): ReactNode {
  const about = usePage((state) => offeredJoin(state, group)?.about);
  const label = t`Join [as request of a group]`;
  const button = { width: round(textWidth(label, NAME_SIZE) + 2 * BUTTON.padding), height: BUTTON.height, rx: 6 };
  if (textWidth(absence, NAME_SIZE) > shelf.width || LINE_HEIGHT > shelf.height) return null;
  const top = LINE_HEIGHT + BUTTON.gap;
  function join(event: SyntheticEvent): void {
    event.preventDefault();
    event.stopPropagation();
    const offer = offeredJoin(pageStore.getState(), group);
    if (offer) void session.perform(offer.command);
  }
  return (
    <g transform={`translate(${round(shelf.x)} ${round(shelf.y)})`}>
      <text className="absence" y={LINE_HEIGHT / 2} aria-hidden>
        {absence}
      </text>
      {about && top + button.height <= shelf.height && button.width <= shelf.width && (
        // biome-ignore lint/a11y/useSemanticElements: there are no buttons in a picture
        <g
          className="join-button"
          transform={`translate(0 ${top})`}
          role="button"
          tabIndex={0}
          aria-label={t`Join (group ${group})`}
          onPointerDown={(press) => press.stopPropagation()}
          onClick={join}
          onKeyDown={(press: KeyboardEvent) => ['Enter', ' '].includes(press.key) && join(press)}
        >
          <title>{about}</title>
          <rect className="face" {...button} />
          <rect className="focus-ring" {...button} />
          <text x={button.width / 2} y={button.height / 2} textAnchor="middle">
            {label}
          </text>
        </g>
      )}
    </g>
  );
}
