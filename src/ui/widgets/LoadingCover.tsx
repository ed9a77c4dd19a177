// Covers controls that a download is about to replace or move, and says why. The top bar stays usable.
import type { ReactNode } from 'react';
import { useAnnouncement } from '../announcer/announce.ts';
import './loadingCover.css';

export function LoadingCover({ text }: { readonly text: string }): ReactNode {
  useAnnouncement(text);
  return (
    <div className="loading-cover">
      <p>{text}</p>
    </div>
  );
}
