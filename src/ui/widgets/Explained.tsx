// A lesson's text. The first mention of each technical term explains itself, and each name lights up its thing in the picture:
// on hover, on focus and when it's tapped.
import { type CSSProperties, lazy, Suspense, useEffect, useId, useMemo, useRef, useState } from 'react';
import type { World } from '../../model/world.ts';
import { namesIn, type Referent, referentOf, vocabularyOf } from '../lessons/names.ts';
import { useScene } from '../lessons/useScene.ts';
import { isHovered } from '../store/hover.ts';
import { selectHover, selectScenario, selectWorld } from '../store/selectors.ts';
import { type Hover, usePage } from '../store/store.ts';
import { hover } from '../store/view.ts';
import { termColor, termSoft } from '../theme/termColor.ts';
import { piecesOf, type Word } from './textPieces.ts';
import './explained.css';

const Meaning = lazy(() => import('./Meaning.tsx'));

/** `text` is plain text, already translated. The terms are those of the glossary, and the names those of the run that is shown. */
export function Explained({ text }: { readonly text: string }) {
  const world = usePage(selectWorld);
  return world ? <Pieces key={text} text={text} world={world} /> : text;
}

function Pieces({ text, world }: { readonly text: string; readonly world: World }) {
  const { script } = usePage(selectScenario);
  const pieces = useMemo(() => piecesOf(text, namesIn(text, vocabularyOf(script))), [text, script]);
  const hasLogs = useScene(world).shown !== 'servers';
  return pieces.map((piece, i) =>
    typeof piece === 'string' ? (
      piece
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of one text never move
      <span key={i} className="term-whole">
        {piece.before}
        <LiveWord word={piece} referent={piece.named && referentOf(piece.named, world, hasLogs)} />
        {piece.after}
      </span>
    ),
  );
}

function LiveWord({ word, referent }: { readonly word: Word; readonly referent: Referent | null }) {
  const { text, meaning } = word;
  const things = referent?.things ?? [];
  const [pointed, setPointed] = useState<Hover | null>(null);
  const anchor = useRef<HTMLButtonElement>(null);
  const id = useId();
  // From the picture, every name of a thing lights up. From the text, only the one that is pointed at.
  const isLit = usePage((state) => {
    const over = selectHover(state);
    return over?.kind === 'several' ? over === pointed : things.some((thing) => isHovered(over, thing));
  });
  useEffect(() => {
    if (pointed === null) return;
    hover(pointed);
    // A finger doesn't leave, and Safari gives a tapped button no focus that it could lose.
    const elsewhere = ({ target }: PointerEvent) => target === anchor.current || setPointed(null);
    document.addEventListener('pointerdown', elsewhere);
    return () => {
      document.removeEventListener('pointerdown', elsewhere);
      hover(null);
    };
  }, [pointed]);
  if (meaning === null && things.length === 0) return text;
  const point = () => setPointed({ kind: 'several', things });
  const term = referent?.term ?? null;
  return (
    <>
      <button
        ref={anchor}
        type="button"
        className={`live-word${meaning === null ? '' : ' term-word'}${things.length > 0 ? ' is-name' : ''}`}
        style={term === null ? undefined : ({ '--c': termColor(term), '--soft': termSoft(term) } as CSSProperties)}
        data-lit={isLit || undefined}
        aria-describedby={meaning === null ? undefined : id}
        onPointerEnter={({ pointerType }) => pointerType === 'mouse' && point()}
        onPointerLeave={({ pointerType }) => pointerType === 'mouse' && setPointed(null)}
        onFocus={({ target }) => target.matches(':focus-visible') && point()}
        onBlur={() => setPointed(null)}
        onClick={point}
      >
        {text}
      </button>
      {meaning !== null && (
        <span id={id} hidden>
          {meaning}
        </span>
      )}
      {meaning !== null && pointed !== null && (
        <Suspense fallback={null}>
          <Meaning anchor={anchor} text={meaning} onClose={() => setPointed(null)} />
        </Suspense>
      )}
    </>
  );
}
