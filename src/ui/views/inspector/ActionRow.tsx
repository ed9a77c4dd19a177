// Buttons for the main actions on the selected object, and a menu button for all other actions.
import { Ellipsis } from 'lucide-react';
import { useState } from 'react';
import { t } from '../../../translations/translate.ts';
import { shortcutOf } from '../../actions/registry.ts';
import { shortcutText } from '../../actions/shortcutText.ts';
import {
  contextMenuFor,
  findAction,
  type MenuTarget,
  type OfferedAction,
  type TargetActionId,
  targetName,
} from '../../actions/targets.ts';
import { session } from '../../app/pageSession.ts';
import { showMenu } from '../../menu/showMenu.ts';
import { selectIsRecording, selectWorld } from '../../store/selectors.ts';
import { usePage } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { Button } from '../../widgets/Button.tsx';

export function ActionRow({ target, ids }: { readonly target: MenuTarget; readonly ids: readonly TargetActionId[] }) {
  const world = useThrottled('inspector', selectWorld);
  /** The unavailable action that the user clicked, and its target. The reason is shown while the action stays unavailable. */
  const [tried, setTried] = useState<{ readonly id: TargetActionId; readonly name: string } | null>(null);
  const isRecording = usePage(selectIsRecording);
  if (!world || isRecording) return null; // A recording can't be changed.
  const menu = contextMenuFor(world, target);
  // The requests of a lesson's open goal come first.
  const goalIds = menu.flatMap(({ actions }) => actions.map(({ id }) => id)).filter((id) => id.startsWith('goal-'));
  const name = JSON.stringify(target);
  const reason = (tried?.name === name && findAction(menu, tried.id)?.unavailable) || null;
  return (
    <div className="action-row">
      <div className="main-actions">
        {[...goalIds, ...ids].map((id, index) => {
          const action = findAction(menu, id);
          const remember = () => setTried(action?.unavailable ? { id, name } : null);
          // Restart replaces Crash and keeps its focus, also when a goal's buttons come or go.
          const place = index - goalIds.length;
          return action ? <TargetButton key={place} action={action} onClick={remember} /> : null;
        })}
      </div>
      {menu.length > 1 ? <MoreButton target={target} /> : null}
      <p className="refusal" role="status">
        {reason === null ? '' : t`Not available: ${reason}.`}
      </p>
    </div>
  );
}

function TargetButton(props: { readonly action: OfferedAction; readonly onClick: () => void }) {
  const { action, onClick } = props;
  const { label, about, unavailable, command } = action;
  const key = usePage((state) => shortcutOf(action, state));
  return (
    <Button
      className="small"
      aria-disabled={unavailable !== null}
      title={`${unavailable === null ? about : t`Not available: ${unavailable}.`}${key ? `  ${shortcutText(key)}` : ''}`}
      onClick={() => {
        onClick();
        if (unavailable === null) void session.perform(command);
      }}
    >
      {label}
    </Button>
  );
}

function MoreButton({ target }: { readonly target: MenuTarget }) {
  const open = ({ currentTarget }: { readonly currentTarget: HTMLElement }) => {
    const { left, bottom } = currentTarget.getBoundingClientRect();
    void showMenu(target, { x: left, y: bottom + 4 });
  };
  return (
    <Button
      className="small icon"
      aria-haspopup="menu"
      aria-label={t`All actions for ${targetName(target)}`}
      title={t`More actions`}
      onClick={open}
    >
      <Ellipsis aria-hidden="true" />
    </Button>
  );
}
