// The panels of a sharded store's groups. Each panel has its group's colour, name, status and shards.
import { type CSSProperties, type KeyboardEvent, memo, type ReactNode, type SyntheticEvent } from 'react';
import type { GroupId, ShardId } from '../../../../model/base/ids.ts';
import { isEqual } from '../../../../model/base/isEqual.ts';
import { CONTROLLER_GROUP } from '../../../../model/kv/shard.ts';
import type { World } from '../../../../model/world.ts';
import { t } from '../../../../translations/translate.ts';
import { round } from '../../../figures/geometry.ts';
import { areVerdictsHidden } from '../../../figures/hiddenVerdicts.ts';
import { showMenu } from '../../../menu/showMenu.ts';
import { selectSelection } from '../../../store/selectors.ts';
import { usePage } from '../../../store/store.ts';
import { groupBackgroundColor, groupBorderColor, groupColor } from '../../../theme/groupColor.ts';
import { textWidth, truncateToWidth } from '../../../theme/textWidth.ts';
import { ARROW_KEY_GROUP } from '../arrowKeyGroup.ts';
import type { GroupPanelLayout, StageLayout } from '../layout/layoutTypes.ts';
import { EmptyShelf } from './EmptyShelf.tsx';
import {
  type GroupPanelContent,
  groupAriaLabel,
  groupLook,
  groupPanelContent,
  groupStatusLine,
  NAME_SIZE,
} from './groupPanelContent.ts';
import { LINE_HEIGHT, layoutShelf, ownerLines } from './layoutShelf.ts';
import { ShardBox } from './ShardBox.tsx';
import './groupPanels.css';

interface Props {
  /** The links are drawn between the two layers. */
  readonly layer: 'ground' | 'content';
  readonly layout: StageLayout;
  readonly world: World;
}

export default function GroupPanels({ layer, layout, world }: Props): ReactNode {
  const isAsking = usePage(({ events }) => areVerdictsHidden(world, events));
  const selection = usePage(selectSelection);
  const panels = layout.rings.map(({ group, panel }) => {
    if (!panel) return null;
    if (layer === 'ground')
      return (
        <rect
          key={group}
          className={`group-panel ${groupLook(world, group, isAsking)}`}
          style={coloursOf(group)}
          {...panel.box}
          rx={10}
        />
      );
    return (
      <Content
        key={group}
        panel={panel}
        facts={groupPanelContent(world, group, isAsking)}
        selected={selection?.kind === 'shard' ? selection.shard : null}
        isSelected={selection?.kind === 'group' && selection.group === group}
      />
    );
  });
  return layer === 'ground' ? (
    panels
  ) : (
    <g {...ARROW_KEY_GROUP} aria-label={t`Groups and shards`}>
      {panels}
    </g>
  );
}

const coloursOf = (group: GroupId): CSSProperties => ({
  '--g': groupColor(group),
  '--g-line': groupBorderColor(group),
  '--g-soft': groupBackgroundColor(group),
});

interface ContentProps {
  readonly panel: GroupPanelLayout;
  readonly facts: GroupPanelContent;
  readonly selected: ShardId | null;
  readonly isSelected: boolean;
}

/** Compares by value, because every new world creates new objects with mostly the same content. */
const Content = memo(function Content({ panel, facts, selected, isSelected }: ContentProps): ReactNode {
  const { group, written, owners, look, absence, shards } = facts;
  const { shelf } = panel;
  return (
    <g className={`group-content ${look}`} style={coloursOf(group)} fontSize={NAME_SIZE}>
      {isSelected && <rect className="selected-ring" {...panel.box} rx={10} />}
      <GroupName panel={panel} facts={facts} />
      {absence && shards.length === 0 && <EmptyShelf group={group} shelf={shelf} absence={absence} />}
      {layoutShelf(shelf, facts, selected).map((placed, i) => (
        <ShardBox
          key={placed.content.shard}
          {...placed}
          group={group}
          written={written.filter((key) => Object.hasOwn(placed.content.data, key))}
          isSelected={placed.content.shard === selected}
          tabIndex={i === 0 ? 0 : -1}
        />
      ))}
      {ownerLines(owners, shelf).map((line, i) => (
        <text
          key={line}
          className="shard-data"
          data-owners
          x={round(shelf.x)}
          y={round(shelf.y + (i + 0.5) * LINE_HEIGHT)}
        >
          {line}
        </text>
      ))}
    </g>
  );
}, isEqual);

const CHEVRON_WIDTH = 16;
const BOLD = { weight: 650 };
/** A narrower panel has `101` instead of `group 101`. */
const MIN_FULL_TITLE_WIDTH = 125;

/** A click on the name opens the group's menu. */
function GroupName({ panel: { name, line }, facts }: Pick<ContentProps, 'panel' | 'facts'>): ReactNode {
  const { group, remarks } = facts;
  const titleWidth = (title: string): number => textWidth(title, NAME_SIZE, BOLD) + CHEVRON_WIDTH;
  // Digits differ in width, but groups in the same state must get the same words.
  const roomBeside = (title: string): number => line - titleWidth(title.replace(/\d/g, '0'));
  const isRoomy =
    line >= MIN_FULL_TITLE_WIDTH &&
    (remarks.length === 0 || groupStatusLine(facts, roomBeside(t`group ${group}`)) !== '');
  const title =
    group === CONTROLLER_GROUP
      ? truncateToWidth(t`controller`, line, NAME_SIZE, BOLD)
      : isRoomy
        ? t`group ${group}`
        : `${group}`;
  const room = roomBeside(title);
  const status = groupStatusLine(facts, room);
  const frame = { x: -4, y: -12, width: round(line + 8), height: 24, rx: 6 };
  return (
    // biome-ignore lint/a11y/useSemanticElements: there are no buttons in a picture
    <g
      className="group-name"
      transform={`translate(${round(name.x)} ${round(name.y)})`}
      role="button"
      tabIndex={0}
      aria-haspopup="menu"
      aria-label={groupAriaLabel(facts)}
      data-group={group}
      onPointerDown={(press) => press.stopPropagation()}
      onClick={(click) => open(click, group)}
      onContextMenu={(click) => open(click, group)}
      onKeyDown={(press) => onKey(press, group)}
    >
      <rect className="hit" {...frame} />
      <rect className="focus-ring" {...frame} />
      <text className="name">{title}</text>
      {room >= 0 && <path d={`M${round(titleWidth(title) - CHEVRON_WIDTH + 4)} -1l3 3l3 -3`} />}
      {textWidth(status, NAME_SIZE) <= room + 2 && (
        <text className="remark" x={round(line)} textAnchor="end">
          {status}
        </text>
      )}
    </g>
  );
}

/** Opens the group's menu below its name, for mouse, touch and keyboard alike. */
function open(event: SyntheticEvent<SVGGElement>, group: GroupId): void {
  event.preventDefault();
  event.stopPropagation();
  const { left, bottom } = event.currentTarget.getBoundingClientRect();
  void showMenu({ kind: 'group', group }, { x: left, y: bottom + 2 });
}

function onKey(press: KeyboardEvent<SVGGElement>, group: GroupId): void {
  const opens = ['Enter', ' ', 'ContextMenu'].includes(press.key) || (press.key === 'F10' && press.shiftKey);
  if (opens) open(press, group);
}
