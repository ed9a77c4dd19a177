// Renders a lesson's text. On hover or tap, a technical term shows its definition, and a name highlights its item in the picture.
// Only the terms are buttons, because a highlight gives a screen reader nothing.
import { type HTMLAttributes, useEffect, useId, useMemo, useRef, useState } from 'react';
import { isGoalOpen } from '../../model/scenario/director.ts';
import type { World } from '../../model/world.ts';
import { type GlossaryTerm, glossaryDefinition } from '../../wording/glossary.ts';
import { announce } from '../announcer/announce.ts';
import { lazyView } from '../lazy/lazyView.ts';
import { findMentions, type MentionHighlight, mentionHighlight, vocabularyOf } from '../lessons/mentions.ts';
import { usePageAtStop } from '../lessons/rewind.ts';
import { hasLogs } from '../lessons/sceneSpec.ts';
import { useLessonScene } from '../lessons/useLessonScene.ts';
import { isHovered } from '../store/hover.ts';
import { selectHover, selectScenario, selectWorld } from '../store/selectors.ts';
import { type HoverTarget, pageStore, usePage } from '../store/store.ts';
import { setHover } from '../store/view.ts';
import { termColors } from '../theme/termColor.ts';
import { type AnnotatedWord, splitLessonText } from './textPieces.ts';
import './explained.css';

const GlossaryPopover = lazyView(() => import('./GlossaryPopover.tsx'));

/** `text` is plain text, already translated. The terms are those of the glossary, and the names those of the run that is shown. */
export function ExplainedText({ text }: { readonly text: string }) {
  const world = usePageAtStop(selectWorld);
  return world ? <Pieces key={text} text={text} world={world} /> : text;
}

/** A goal or its hint may say "Click the leader". A button called "leader" would be taken for the one to click. */
const CLICKED_TERMS: readonly GlossaryTerm[] = [
  'leader',
  'follower',
  'candidate',
  'learner',
  'client',
  'worker',
  'coordinator',
];

function Pieces({ text, world }: { readonly text: string; readonly world: World }) {
  const { script } = usePage(selectScenario);
  const pieces = useMemo(() => splitLessonText(text, findMentions(text, vocabularyOf(script))), [text, script]);
  const showsLogs = hasLogs(useLessonScene(world));
  const clicked = isGoalOpen(world.director) ? CLICKED_TERMS.map(glossaryDefinition) : [];
  return pieces.map((piece, i) =>
    typeof piece === 'string' ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of one text never move
      <span key={i} className="term-whole">
        {piece.before}
        <InteractiveWord
          word={piece}
          isButton={piece.meaning !== null && !clicked.includes(piece.meaning)}
          referent={piece.named && mentionHighlight(piece.named, world, showsLogs)}
        />
        {piece.after}
      </span>
    ),
  );
}

function InteractiveWord({
  word,
  isButton,
  referent,
}: {
  readonly word: AnnotatedWord;
  readonly isButton: boolean;
  readonly referent: MentionHighlight | null;
}) {
  const { text, meaning } = word;
  const things = referent?.things ?? [];
  const [pointed, setPointed] = useState<HoverTarget | null>(null);
  const anchor = useRef<HTMLButtonElement>(null);
  const hasMoved = useRef(false);
  const id = useId();
  // Hovering an item in the picture highlights all its mentions. Hovering a mention highlights only that mention.
  const isLit = usePage((state) => {
    const over = selectHover(state);
    return over?.kind === 'several' ? over === pointed : things.some((thing) => isHovered(over, thing));
  });
  useEffect(() => {
    if (pointed === null) return;
    setHover(pointed);
    // Clear the highlight on a press elsewhere. Touch has no pointerleave, and Safari doesn't focus a tapped button.
    const elsewhere = ({ target }: PointerEvent) => target === anchor.current || setPointed(null);
    document.addEventListener('pointerdown', elsewhere);
    return () => {
      document.removeEventListener('pointerdown', elsewhere);
      // The pointer may have reached something in the picture already.
      if (selectHover(pageStore.getState()) === pointed) setHover(null);
    };
  }, [pointed]);
  if (meaning === null && things.length === 0) return text;
  const point = () => setPointed({ kind: 'several', things });
  const term = referent?.term ?? null;
  const shared: HTMLAttributes<HTMLElement> = {
    className: `live-word${meaning === null ? '' : ' term-word'}${things.length > 0 ? ' is-name' : ''}`,
    style: term === null ? undefined : termColors(term),
    // A resting mouse also enters a word that appears under it, so only its first move on the word points at it.
    onPointerEnter: () => {
      hasMoved.current = false;
    },
    onPointerMove: ({ pointerType }) => {
      if (pointerType === 'mouse' && !hasMoved.current) point();
      hasMoved.current = true;
    },
    onPointerLeave: ({ pointerType }) => pointerType === 'mouse' && setPointed(null),
  };
  return (
    <>
      {isButton ? (
        <button
          {...shared}
          ref={anchor}
          type="button"
          data-lit={isLit || undefined}
          aria-describedby={id}
          onFocus={({ target }) => target.matches(':focus-visible') && point()}
          onBlur={() => setPointed(null)}
          onClick={() => {
            point();
            announce(meaning ?? '');
          }}
        >
          {text}
        </button>
      ) : (
        // With `onClick`, a screen reader would call the word clickable.
        <span
          {...shared}
          ref={anchor}
          data-lit={isLit || undefined}
          onPointerUp={({ pointerType }) => pointerType !== 'mouse' && point()}
        >
          {text}
        </span>
      )}
      {isButton && (
        <span id={id} hidden>
          {meaning}
        </span>
      )}
      {meaning !== null && pointed !== null && (
        <GlossaryPopover anchor={anchor} text={meaning} onClose={() => setPointed(null)} />
      )}
    </>
  );
}
