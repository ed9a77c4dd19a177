// Renders a screen of the playground with its real components, for the HTML that readers see before the code has arrived.
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import type { Translation } from '../translations/catalogue.ts';
import { withTranslation } from '../translations/translate.ts';
import { type Prerender, PrerenderContext } from '../ui/browser/prerender.ts';
import { ONE_PANEL_QUERY } from '../ui/browser/useMedia.ts';
import { createPageStore, type PageState, StoreContext } from '../ui/store/store.ts';
import { TopBar } from '../ui/views/topbar/TopBar.tsx';

export interface PosterScreen {
  readonly state: Partial<PageState>;
  readonly view: ReactNode;
  /** The rows of the logs below the servers. 0 if the picture has only one of the two. */
  readonly logRows: number;
  /** An estimate for a phone, where the text is below the picture. In px. */
  readonly textHeight: number;
}

/** Gives the views this state. Outside a browser, Zustand's hook reads a store's initial state. */
export function WithState(props: { readonly state: Partial<PageState>; readonly children: ReactNode }): ReactNode {
  const store = createPageStore();
  store.setState(props.state);
  return <StoreContext value={{ ...store, getInitialState: store.getState }}>{props.children}</StoreContext>;
}

/** The room that learnGrid.css gives the picture at 390×664 and at 1366×640, in px. Other screens scale the picture. */
function sizesOf({ logRows, textHeight }: PosterScreen, isPhone: boolean): Prerender['sizes'] {
  const [width, page] = isPhone ? [390, 611] : [878, 594];
  const height = isPhone ? page - textHeight : page;
  const logs = logRows && Math.min(isPhone ? 42 + 20 * logRows : 72 + 34 * logRows, 0.45 * page);
  return { stage: { width, height: height - logs }, board: { width, height: logs || height } };
}

async function versionOf(screen: PosterScreen, translation: Translation, isPhone: boolean): Promise<string> {
  const media = isPhone ? [ONE_PANEL_QUERY, '(pointer: coarse)'] : [];
  const loading: Promise<void>[] = [];
  const html = withTranslation(translation, () =>
    renderToStaticMarkup(
      <PrerenderContext value={{ media, sizes: sizesOf(screen, isPhone), loading }}>
        <WithState state={screen.state}>
          <div className={isPhone ? 'page phone whole' : 'page whole'} lang={translation.language}>
            <TopBar phone={isPhone} />
            {screen.view}
          </div>
        </WithState>
      </PrerenderContext>,
    ),
  );
  if (loading.length === 0) return html;
  await Promise.all(loading);
  return versionOf(screen, translation, isPhone);
}

/** Returns a version for phones, and one for wide screens. */
export async function posterHtml(screen: PosterScreen, translation: Translation): Promise<string> {
  return (await versionOf(screen, translation, true)) + (await versionOf(screen, translation, false));
}
