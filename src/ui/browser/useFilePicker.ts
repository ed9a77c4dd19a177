// Lets a button open the browser's file dialog.
import { type ChangeEvent, createElement, type ReactNode, useRef } from 'react';

/** Returns a hidden field, which has to be rendered, and a function that opens its dialog. */
export function useFilePicker(
  onChoose: (...files: [File, ...File[]]) => unknown,
  options: { readonly accept?: string; readonly multiple?: boolean } = {},
): [field: ReactNode, open: () => void] {
  const ref = useRef<HTMLInputElement>(null);
  const onChange = ({ target }: ChangeEvent<HTMLInputElement>) => {
    const [first, ...others] = target.files ?? [];
    if (first) onChoose(first, ...others);
    target.value = ''; // so that the same file can be chosen again
  };
  const field = createElement('input', { ref, type: 'file', hidden: true, ...options, onChange });
  return [field, () => ref.current?.click()];
}
