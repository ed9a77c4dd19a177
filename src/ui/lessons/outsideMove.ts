// Marks a move through a lesson that isn't the reader's own, so that it spends no try.
import type { PageStore } from '../store/store.ts';

export async function asOutsideMove<T>(store: PageStore, move: () => Promise<T> | T): Promise<T> {
  store.setState(({ outsideMoves }) => ({ outsideMoves: outsideMoves + 1 }));
  try {
    return await move();
  } finally {
    store.setState(({ outsideMoves }) => ({ outsideMoves: outsideMoves - 1 }));
  }
}
