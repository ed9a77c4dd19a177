// The context menu with all actions for one target. Its footer explains the active action and shows its scenario command.
import { MenuGroup, MenuItem, MenuList, Popover, useMenuStore, useStoreState } from '@ariakit/react';
import { ChevronDown } from 'lucide-react';
import {
  type MouseEventHandler,
  type KeyboardEvent as ReactKeyboardEvent,
  type ReactNode,
  useEffect,
  useRef,
  useState,
} from 'react';
import type { MessageId, NodeId } from '../../model/base/ids.ts';
import type { Command } from '../../model/scenario/command.ts';
import { openPuzzle } from '../../model/scenario/director.ts';
import { offeredMove } from '../../model/scenario/puzzleMoves.ts';
import type { World } from '../../model/world.ts';
import { printCommand } from '../../scenario/printCommand.ts';
import { t } from '../../translations/translate.ts';
import { messageTypeName } from '../../wording/text/message.ts';
import { runAction } from '../actions/action.ts';
import { BLANK_ACTION, selectHasRemote } from '../actions/blankScreen.ts';
import { messageBreakpoint, toggleBreakpoint } from '../actions/breakpoints.ts';
import { ADD_SERVER_ACTION } from '../actions/memberActions.ts';
import { findMessageInFlight } from '../actions/networkActions.ts';
import { takeBufferedKeys } from '../actions/pendingKeys.ts';
import { actionOfKey, shortcutOf } from '../actions/registry.ts';
import { shortcutText } from '../actions/shortcutText.ts';
import {
  contextMenuFor,
  isSelection,
  type MenuTarget,
  type OfferedAction,
  type OfferedSection,
  targetName,
} from '../actions/targets.ts';
import { session } from '../app/pageSession.ts';
import { useMedia } from '../browser/useMedia.ts';
import { aboutExpecting, expectKey, selectCanExpect } from '../script/expectValue.ts';
import { selectArea, selectIsPresenting, selectIsRecording, selectWorld } from '../store/selectors.ts';
import { type PageState, pageStore, type Selection, usePage } from '../store/store.ts';
import { setSelection } from '../store/view.ts';
import { upToWidth } from '../theme/sizes.ts';
import { richWith } from '../widgets/Rich.tsx';
import './menu.css';

/** A menu item. It performs a command, or else has its own `run`. */
interface MenuEntry extends Pick<OfferedAction, 'label' | 'about' | 'unavailable' | 'keys'> {
  readonly id: string;
  readonly command?: Command;
  readonly run?: () => void;
}

interface MenuEntries {
  readonly title: string;
  readonly actions: readonly MenuEntry[];
}

const line = (id: string, label: string, about: string, run: () => void): MenuEntry => ({
  id,
  label,
  about,
  run,
  unavailable: null,
  keys: [],
});

const inspectLine = (target: Selection): MenuEntry =>
  line('inspect', t`Inspect`, t`Shows all its details and explains them.`, () => setSelection(target));

function expectLines(target: Selection): MenuEntry[] {
  if (target.kind !== 'store' || target.key === undefined || !selectCanExpect(pageStore.getState())) return [];
  const { node, key } = target;
  return [line('expect', t`Expect this`, aboutExpecting(), () => void expectKey(node, key))];
}

const moreLine = (run: () => void): MenuEntry =>
  line('more', t`More`, t`Shows the rarer actions, such as faults of the disk and the clock.`, run);

const addServerLine = (unavailable: string | null): MenuEntry => ({
  ...line(
    ADD_SERVER_ACTION.id,
    t`Add a server`,
    t`Starts a new server. It gets a vote at once, and the leader sends it the log.`,
    () => runAction(ADD_SERVER_ACTION),
  ),
  unavailable,
});

/** Sets or removes the breakpoint on a message's kind. A recording's own kinds can't have one. */
function breakpointLines({ world, breakpoints }: PageState, id: MessageId): readonly MenuEntry[] {
  const message = world && findMessageInFlight(world, id)?.message;
  if (!message || message.type === 'ForeignMessage') return [];
  const kind = messageTypeName(message);
  const text = messageBreakpoint(kind);
  const isOn = breakpoints.some((one) => one.isOn && one.text === text);
  const label = isOn ? t`Remove the breakpoint` : t`Stop when any ${kind} arrives`;
  return [
    line('breakpoint', label, t`A breakpoint pauses the run at every message of this kind.`, () =>
      toggleBreakpoint(text),
    ),
  ];
}

/** On narrow screens, the menu is a bottom sheet (menu.css). */
const NARROW = upToWidth('onePanel');

const isAvailable = ({ unavailable }: Pick<MenuEntry, 'unavailable'>) => unavailable === null;

/** Keeps the actions that a puzzle offers as moves. */
function onlyMoves(section: OfferedSection, world: World): OfferedSection {
  return {
    ...section,
    isAdvanced: false,
    actions: section.actions.filter(({ command }) => offeredMove(world, command)),
  };
}

interface Props {
  readonly target: MenuTarget;
  readonly x: number;
  readonly y: number;
  readonly close: (returnsFocus: boolean) => void;
}

export function Menu({ target, x, y, close }: Props) {
  const world = usePage(selectWorld);
  const box = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const menu = useMenuStore({
    open: true,
    placement: 'right-start',
    virtualFocus: true,
    defaultActiveId: null,
    focusLoop: true,
  });
  const activeId = useStoreState(menu, 'activeId');
  const isSheet = useMedia(NARROW);
  /** Whether a press began inside the menu. Ending the long press that opened the menu must not choose an item. */
  const isPressed = useRef(false);
  const area = usePage(selectArea);
  const isPresenting = usePage(selectIsPresenting);
  const isRecording = usePage(selectIsRecording); // a recording can't be changed, so it has no actions
  const [showsMore, setShowsMore] = useState(false);
  const isPuzzle = world !== null && openPuzzle(world.director) !== null;
  const all = (world && !isRecording ? contextMenuFor(world, target) : [])
    .filter(({ isAdvanced }) => !isAdvanced || area !== 'learn' || isPuzzle)
    .map((section) => (isPuzzle ? onlyMoves(section, world) : section))
    .map((section) => (isPresenting ? { ...section, actions: section.actions.filter(isAvailable) } : section))
    .filter(({ actions }) => actions.length > 0);
  const rare = all.filter(({ isAdvanced }) => isAdvanced && target.kind !== 'link');
  const refusals = useRefusals(all.flatMap(({ actions }) => actions));
  const whyNoServer = usePage((state) => ADD_SERVER_ACTION.unavailable?.(state) ?? null);
  const canGrow = area !== 'learn' && world?.setup.shards === 0;
  const addServer = canGrow && (!isPresenting || whyNoServer === null) ? [addServerLine(whyNoServer)] : [];
  const answered = ({ title, actions }: OfferedSection): MenuEntries => ({
    title,
    actions: actions.flatMap((item) => [
      { ...item, unavailable: item.unavailable ?? refusals[item.id] ?? null },
      ...(item.id === 'remove-server' ? addServer : []),
    ]),
  });
  const stops = target.kind === 'message' && area !== 'learn' ? breakpointLines(pageStore.getState(), target.id) : [];
  const sections: readonly MenuEntries[] = [
    ...all.filter((section) => !rare.includes(section)).map(answered),
    ...(isSelection(target) && !isPresenting
      ? [{ title: t`Details`, actions: [inspectLine(target), ...expectLines(target), ...stops] }]
      : []),
    ...(showsMore || rare.length === 0
      ? rare.map(answered)
      : [{ title: t`More`, actions: [moreLine(() => setShowsMore(true))] }]),
  ];
  // A server's menu has its letters also beside an editor.
  const keyState = target.kind === 'node' ? { ...pageStore.getState(), isEditorInSight: false } : pageStore.getState();
  const keyOf = (item: MenuEntry): string | undefined => shortcutOf(item, keyState);
  const items = sections.flatMap(({ actions }) => actions);
  const now = items.find((item) => itemId(item) === activeId);

  useEffect(() => {
    // Of the keys buffered while the menu loaded, only Escape counts. Keys after the Escape go to the page.
    const presses = takeBufferedKeys();
    const escapeAt = presses.findIndex(({ key }) => key === 'Escape');
    if (escapeAt < 0) return list.current?.focus({ preventScroll: true });
    close(true);
    for (const press of presses.slice(escapeAt + 1)) dispatchEvent(new KeyboardEvent('keydown', press));
  }, [close]);
  const firstRare = showsMore ? rare[0]?.actions[0]?.id : undefined;
  useEffect(() => {
    if (firstRare !== undefined) menu.move(itemId({ id: firstRare }));
  }, [menu, firstRare]);
  useDismiss(box, () => close(false));

  const run = (item: MenuEntry) => {
    if (item.unavailable !== null) return;
    if (item.id !== 'more') close(true);
    if (item.command) void session.perform(item.command);
    else item.run?.();
  };

  /** Escape, Tab, an item's key and a remote control close the menu immediately, so that the page gets the next key. */
  const onKeyDown = (press: ReactKeyboardEvent) => {
    const byKey = items.find((item) => isKeyOf(press, keyOf(item)));
    const isRemote = isRemoteKey(press);
    if (!byKey && !isRemote && press.key !== 'Escape' && press.key !== 'Tab') return;
    press.preventDefault();
    press.stopPropagation();
    if (byKey) run(byKey);
    else close(true);
    if (isRemote) dispatchEvent(new KeyboardEvent('keydown', press.nativeEvent));
  };

  return (
    <Popover
      store={menu}
      ref={box}
      role="region"
      className="menu context-menu"
      aria-label={t`Actions for ${targetName(target)}`}
      fixed
      slide
      overlap
      getAnchorRect={() => anchorOf(x, y, isPresenting && target.kind === 'node' ? target.id : null)}
      {...(isSheet && { updatePosition: () => {}, style: { position: 'fixed' } })}
      autoFocusOnShow={false}
      autoFocusOnHide={false}
      hideOnEscape={false}
      hideOnInteractOutside={false}
      onKeyDownCapture={onKeyDown}
      onPointerDown={() => {
        isPressed.current = true;
      }}
    >
      {/* Ignore the click that ends the long press that opened the menu. */}
      <button
        type="button"
        className="menu-ground"
        tabIndex={-1}
        aria-hidden="true"
        onClick={() => isPressed.current && close(false)}
      />
      <p className="menu-heading heading">{targetName(target)}</p>
      <MenuList
        store={menu}
        className="menu-scroll more-below"
        ref={list}
        tabIndex={0}
        aria-label={targetName(target)}
        onContextMenu={(click) => click.preventDefault()}
      >
        {sections.map((section) => (
          <MenuGroup key={section.title} aria-label={section.title} className="menu-section">
            {section.actions.map((item) => (
              <ItemLine
                key={item.id}
                item={item}
                shortcut={keyOf(item)}
                onRun={(click) => {
                  // A click from the keyboard or a screen reader has no pointer press, and its `detail` is 0.
                  if (isPressed.current || click.detail === 0) run(item);
                }}
              />
            ))}
          </MenuGroup>
        ))}
      </MenuList>
      {!isPresenting && <Footer item={now} />}
    </Popover>
  );
}

/** Explains the active item. Screen readers get the same text as the item's description. */
function Footer({ item }: { readonly item: MenuEntry | undefined }) {
  if (!item) {
    const key = (words: ReactNode) => <span className="menu-undo-key">{words}</span>;
    return (
      <div className="menu-foot">
        <p>{richWith({ key })`You can undo every action<key> with Ctrl+Z</key>.`}</p>
      </div>
    );
  }
  return (
    <div className="menu-foot">
      <p>{item.unavailable === null ? item.about : t`Not available: ${item.unavailable}.`}</p>
      {item.command ? <code>{printCommand(item.command)}</code> : null}
    </div>
  );
}

/** Whether the pressed key is the item's shortcut. `Shift+X` matches the capital letter. */
function isKeyOf({ key, ctrlKey, metaKey, altKey }: ReactKeyboardEvent, shortcut: string | undefined): boolean {
  return key.length === 1 && !ctrlKey && !metaKey && !altKey && shortcut !== undefined && letterOf(shortcut) === key;
}

/** Whether the key comes from a remote control. Away from a lecture, the arrows may be meant for the menu. */
function isRemoteKey({ key }: ReactKeyboardEvent): boolean {
  const state = pageStore.getState();
  const action = actionOfKey(key, state);
  if (action?.group !== 'lesson') return action === BLANK_ACTION;
  return key.startsWith('Page') || (key.startsWith('Arrow') && selectHasRemote(state));
}

const letterOf = (key: string) => (key.startsWith('Shift+') ? key.slice(6).toUpperCase() : key);

const itemId = ({ id }: Pick<MenuEntry, 'id'>) => `menu-item-${id}`;

function ItemLine(props: Readonly<{ item: MenuEntry; shortcut: string | undefined; onRun: MouseEventHandler }>) {
  const { item, shortcut: key, onRun } = props;
  return (
    <MenuItem
      id={itemId(item)}
      className="menu-item"
      disabled={item.unavailable !== null}
      accessibleWhenDisabled
      hideOnClick={false}
      aria-description={item.unavailable ?? item.about}
      aria-keyshortcuts={key ?? undefined}
      onClick={onRun}
    >
      {item.label}
      {item.id === 'more' && <ChevronDown aria-hidden />}
      {key ? <kbd aria-hidden>{shortcutText(key)}</kbd> : null}
    </MenuItem>
  );
}

/** Commands that a leader can refuse by its own rules. */
const MEMBERSHIP_COMMANDS: readonly Command['type'][] = ['add', 'remove', 'promote', 'demote'];

/** Asks the engine why the leader would refuse each action, after every world change. Returns the reasons by action id. */
function useRefusals(items: readonly OfferedAction[]): Readonly<Record<string, string | null>> {
  const world = usePage(selectWorld);
  const [refusals, setRefusals] = useState<Readonly<Record<string, string | null>>>({});
  const latest = useRef(items);
  latest.current = items;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the answers are about this world
  useEffect(() => {
    let isOver = false;
    for (const { id, command, unavailable } of latest.current) {
      if (unavailable !== null || !MEMBERSHIP_COMMANDS.includes(command.type)) continue;
      void session.accepts(command).then((answer) => {
        if (answer && !isOver) setRefusals((old) => ({ ...old, [id]: answer.instead }));
      });
    }
    return () => {
      isOver = true;
    };
  }, [world]);
  return refusals;
}

/** Returns the rectangle to place the menu at: the pointer, or a node that the menu must not cover. */
function anchorOf(x: number, y: number, beside: NodeId | null): DOMRect {
  const shape = beside && document.querySelector(`.stage [data-node="${beside}"]`)?.getBoundingClientRect();
  return shape || new DOMRect(x, y);
}

/**
 * Calls `leave` on a press outside the menu, and on window blur or resize. Ariakit's own check would mistake the end of a long
 * press for an outside click.
 */
function useDismiss(list: { readonly current: HTMLElement | null }, leave: () => void): void {
  const latest = useRef(leave);
  latest.current = leave;
  useEffect(() => {
    const press = ({ target }: PointerEvent) => {
      if (!(target instanceof Node && list.current?.contains(target))) latest.current();
    };
    const close = () => latest.current();
    document.addEventListener('pointerdown', press, true);
    window.addEventListener('blur', close);
    window.addEventListener('resize', close);
    return () => {
      document.removeEventListener('pointerdown', press, true);
      window.removeEventListener('blur', close);
      window.removeEventListener('resize', close);
    };
  }, [list]);
}
