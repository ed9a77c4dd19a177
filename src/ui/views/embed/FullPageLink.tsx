// A link in an embedded iframe that opens the full page at the same moment of the run.

import { ArrowLeft, ArrowUpRight } from 'lucide-react';
import type { SyntheticEvent } from 'react';
import { languageInUrl } from '../../../links/linkLanguage.ts';
import { t } from '../../../translations/translate.ts';
import { showChartOfRun } from '../../actions/pageActions.ts';
import { sharedFragment } from '../../app/permalink.ts';
import { playgroundUrl } from '../../store/saved/storage.ts';
import { replayedSheet } from '../../store/screen.ts';
import { selectIsSheetOpen } from '../../store/selectors.ts';
import { linkWithLanguage } from '../../store/singleFile.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { Button } from '../../widgets/Button.tsx';
import './embed.css';

/** Adds the iframe's language to the address, if the iframe's URL sets one. Otherwise the user's language applies. */
function inSameLanguage(address: string): string {
  const named = languageInUrl(location.href);
  return named === null ? address : linkWithLanguage(address, named);
}

/** Sets the link's address just before use, because the address changes with every step of the run. */
function update({ currentTarget }: SyntheticEvent<HTMLAnchorElement>): void {
  const state = pageStore.getState();
  if (state.world !== null || selectIsSheetOpen(state))
    currentTarget.href = inSameLanguage(playgroundUrl() + sharedFragment(state));
}

/** A frame has no history, so the run of a dot needs a way back. */
const selectIsFromChart = ({ screen }: PageState) => replayedSheet(screen)?.kind === 'chart';

export default function FullPageLink() {
  const isFromChart = usePage(selectIsFromChart);
  return (
    <>
      {isFromChart && (
        <Button className="small embed-back" onClick={showChartOfRun}>
          <ArrowLeft aria-hidden /> {t`Chart`}
        </Button>
      )}
      <a
        className="whole-page"
        href={inSameLanguage(playgroundUrl())}
        target="_blank"
        rel="noopener"
        title={t`Open in Raft Playground`}
        onPointerDown={update}
        onFocus={update}
        onClick={update}
      >
        <span>{t`Open in Raft Playground`}</span>
        <ArrowUpRight aria-hidden />
      </a>
    </>
  );
}
