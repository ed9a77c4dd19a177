// A form's state that outlasts the form until the page is reloaded, so that closing it loses nothing that was typed.
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';

const kept = createStore<Readonly<Record<string, unknown>>>(() => ({}));

/** Returns the value under `key`, or null, and a function that replaces it. A key always has the same type. */
export function useKeptState<T>(key: string): readonly [T | null, (value: T | null) => void] {
  const value = useStore(kept, (all) => (all[key] ?? null) as T | null);
  return [value, (next) => kept.setState({ [key]: next })];
}
