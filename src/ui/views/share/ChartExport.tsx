// Saves a chart as a picture, with a preview, or its runs as a table.
import { useRef } from 'react';
import type { ChartSheet } from '../../../model/drawing/sheet.ts';
import { t } from '../../../translations/translate.ts';
import { ChartSlide } from '../../lazy/LazyScreens.tsx';
import { chartRuns } from '../../sideRuns/chartRuns.ts';
import { chartCsv } from './chartCsv.ts';
import { slidePng, slideSvg } from './picture.ts';
import { SaveRow, useFileSaver } from './Saving.tsx';
import { SLIDE_LOADING, SlideFrame } from './Slide.tsx';

/** `name` is the file name without its extension. */
export function ChartExport({ sheet, name }: { readonly sheet: ChartSheet; readonly name: string }) {
  const slide = useRef<HTMLDivElement>(null);
  const { status, isBusy, save } = useFileSaver(name);
  const saveAs = (ending: string, make: (slide: HTMLElement) => Promise<Blob>) => () => {
    const shown = slide.current;
    if (shown)
      void save(
        () => make(shown),
        () => ending,
      );
  };
  const svg = async (shown: HTMLElement) => new Blob([await slideSvg(shown)], { type: 'image/svg+xml' });
  const csv = async () => new Blob([chartCsv(sheet.scenario, chartRuns.store.getState().rows)], { type: 'text/csv' });
  return (
    <>
      <SlideFrame className="slide" ref={slide}>
        <ChartSlide fallback={SLIDE_LOADING} sheet={sheet} />
      </SlideFrame>
      <ul className="share-files">
        <SaveRow label="PNG" isBusy={isBusy} onSave={saveAs('.png', slidePng)}>{t`This picture, for slides`}</SaveRow>
        <SaveRow label="SVG" isBusy={isBusy} onSave={saveAs('.svg', svg)}>{t`For print, at any size`}</SaveRow>
        <SaveRow
          label="CSV"
          isBusy={isBusy}
          onSave={saveAs('.csv', csv)}
        >{t`A line for each run, for a spreadsheet`}</SaveRow>
      </ul>
      <p className="muted">{status}</p>
    </>
  );
}
