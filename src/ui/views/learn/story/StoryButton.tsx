// Opens a lesson's story in place of its text, on a screen that has no room for both.
import { ListOrdered, X } from 'lucide-react';
import type { ReactNode } from 'react';
import { session } from '../../../app/pageSession.ts';
import { endRewind } from '../../../lessons/rewind.ts';
import { usePage } from '../../../store/store.ts';
import { Button } from '../../../widgets/Button.tsx';
import { selectHasOnlyActions, storyTitle } from '../../../widgets/story/storyAtStop.ts';
import './storyButton.css';

interface Props {
  readonly isOpen: boolean;
  /** The reader has answered wrongly, and the story says why. */
  readonly isNeeded: boolean;
  readonly onToggle: () => void;
}

export function StoryButton({ isOpen, isNeeded, onToggle }: Props): ReactNode {
  const hasOnlyActions = usePage(selectHasOnlyActions);
  function toggle(): void {
    // The text must not come back beside the picture of another moment.
    if (isOpen) void endRewind(session);
    onToggle();
  }
  return (
    <Button
      className={`small lesson-repair lesson-story-button${isNeeded && !isOpen ? ' solid' : ''}`}
      aria-expanded={isOpen}
      aria-controls="lesson-story"
      onClick={toggle}
    >
      {isOpen ? <X aria-hidden /> : <ListOrdered aria-hidden />}
      {storyTitle(hasOnlyActions)}
    </Button>
  );
}
