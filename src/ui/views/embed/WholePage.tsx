// The way from a frame in somebody else's page to the whole page, at the same moment.
import { ArrowUpRight } from 'lucide-react';
import type { SyntheticEvent } from 'react';
import { addressOf } from '../../app/permalink.ts';
import { pageStore } from '../../store/store.ts';
import './embed.css';

/** The address is only made when it's needed, since every frame of the run has another one. */
function update({ currentTarget }: SyntheticEvent<HTMLAnchorElement>): void {
  const state = pageStore.getState();
  if (state.world !== null) currentTarget.href = addressOf(state);
}

export default function WholePage() {
  return (
    <a
      className="whole-page"
      href="./"
      target="_blank"
      rel="noopener"
      title="Open in Raft Playground"
      onPointerDown={update}
      onFocus={update}
      onClick={update}
    >
      <span>Open in Raft Playground</span>
      <ArrowUpRight aria-hidden />
    </a>
  );
}
