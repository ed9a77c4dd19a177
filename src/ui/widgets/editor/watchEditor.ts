// Keeps `isEditorInSight` in the store up to date.
import { isUsable } from '../../browser/keepFocus.ts';
import { pageStore } from '../../store/store.ts';

/** The `ref` of each element with `data-editor`: an editor's text with its controls, also while its code is loading. */
export function watchEditor(editor: HTMLElement | null): (() => void) | undefined {
  if (!editor) return;
  const update = (): void => pageStore.setState({ isEditorInSight: isUsable(editor) });
  const sizes = new ResizeObserver(update);
  sizes.observe(editor);
  update();
  return () => {
    sizes.disconnect();
    pageStore.setState({ isEditorInSight: false });
  };
}
