// A name in a sentence. A click selects the named item.
import './mentionButton.css';
import { translateAttribute } from '../browser/translateAttribute.ts';
import type { Selection } from '../store/store.ts';
import { setHover, setSelection } from '../store/view.ts';

export function MentionButton({ target, children }: { readonly target: Selection; readonly children: string }) {
  return (
    <button
      type="button"
      className="mention"
      translate={translateAttribute(children)}
      onClick={(click) => {
        click.stopPropagation();
        setSelection(target);
      }}
      onPointerEnter={() => setHover(target)}
      onPointerLeave={() => setHover(null)}
    >
      {children}
    </button>
  );
}
