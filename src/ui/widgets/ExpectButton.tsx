// The button that turns a value of a server into a check.
import { Plus } from 'lucide-react';
import type { ReactNode } from 'react';
import { lazyView } from '../lazy/lazyView.ts';
import { selectCanExpect, selectServerToCheck } from '../script/expectValue.ts';
import { type PageState, usePage } from '../store/store.ts';
import { LazyMenu } from './LazyMenu.tsx';
import './expect.css';

const ExpectMenu = lazyView(() => import('./ExpectMenu.tsx'));

const selectIsOffered = (state: PageState): boolean => selectCanExpect(state) && selectServerToCheck(state) !== null;

export function ExpectButton({ label }: { readonly label: string }): ReactNode {
  if (!usePage(selectIsOffered)) return null;
  const content = (
    <>
      <Plus aria-hidden />
      <span>{label}</span>
    </>
  );
  return <LazyMenu menu={ExpectMenu} className="button small expect-button" content={content} />;
}
