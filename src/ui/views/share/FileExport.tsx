// Exports the run as files for other programs.
import { encodeLink, type Link } from '../../../links/link.ts';
import { groupIds, processesOf } from '../../../model/scenario/processes.ts';
import { currentLanguage, later, t, type Untranslated } from '../../../translations/translate.ts';
import type { ExportFormat } from '../../../wire/protocol.ts';
import { backgroundEngine } from '../../app/pageSession.ts';
import { withUserCommands } from '../../store/selectors.ts';
import { isSingleFile } from '../../store/singleFile.ts';
import type { PageState } from '../../store/store.ts';
import { SaveRow, useFileSaver } from './Saving.tsx';

interface FileKind {
  readonly label: Untranslated;
  readonly about: Untranslated;
  /** The end of the file name, including the extension. */
  readonly ending: string;
  /** Returns why this run can't be exported in this format, as a text that follows "Not available:". */
  readonly unavailable?: (state: PageState) => string | null;
  readonly make: (state: PageState, link: Link) => Promise<Blob>;
}

const text = (format: ExportFormat) => async (state: PageState) => {
  const made = await backgroundEngine.exported(withUserCommands(state), format, state.step);
  if (made === null) throw new Error(t`The engine couldn’t write this file. Try again.`);
  return new Blob([made], { type: 'text/plain' });
};

const isOwnRun = ({ recording }: PageState) => (recording === null ? null : t`this run is a recording`);
const hasOneGroup = (state: PageState) => {
  const { setup } = state.scenario;
  return setup.job === null && groupIds(processesOf(setup)).length === 1
    ? isOwnRun(state)
    : t`a trace has only one group of servers`;
};

const FILES: readonly FileKind[] = [
  {
    label: later`HTML`,
    about: later`This page with everything in it, for a course site or a place without a network`,
    ending: '.html',
    unavailable: (state) =>
      isSingleFile ? t`this page is itself one file, and only the full site saves another` : isOwnRun(state),
    make: offlinePage,
  },
  {
    label: later`Mermaid`,
    about: later`A sequence diagram for notes`,
    ending: '.mmd',
    unavailable: isOwnRun,
    make: text('mermaid'),
  },
  {
    label: later`ShiViz`,
    about: later`A log with vector clocks`,
    ending: '-shiviz.log',
    unavailable: isOwnRun,
    make: text('shiviz'),
  },
  {
    label: later`Trace [as format]`,
    about: later`The servers’ states and RPCs as NDJSON`,
    ending: '.ndjson',
    unavailable: hasOneGroup,
    make: text('trace'),
  },
];

/** Returns the whole page as one HTML file that opens at the link's moment, in the user's language (scripts/build/oneFile.ts). */
async function offlinePage(_: PageState, link: Link): Promise<Blob> {
  const answer = await fetch('./offline.html').catch(() => null);
  const page = answer?.ok ? await answer.text() : '';
  const empty = 'data-moment=""';
  if (!page.includes(empty)) throw new Error(t`This file is only on the website, and it can’t be reached now.`);
  const language = currentLanguage() === 'en' ? '' : `&lang=${currentLanguage()}`;
  const moment = (encodeLink(link) + language).replaceAll('&', '&amp;');
  return new Blob([page.replace(empty, () => `data-moment="${moment}"`)], { type: 'text/html' });
}

/** `name` is the file name without its extension. */
export function FileExport({
  state,
  link,
  name,
}: {
  readonly state: PageState;
  readonly link: Link;
  readonly name: string;
}) {
  const { status, isBusy, save } = useFileSaver(name);
  return (
    <>
      <ul className="share-files">
        {FILES.map(({ label, about, ending, unavailable, make }) => (
          <SaveRow
            key={t(label)}
            label={t(label)}
            isBusy={isBusy}
            unavailable={unavailable?.(state) ?? null}
            onSave={() =>
              void save(
                () => make(state, link),
                () => ending,
              )
            }
          >
            {t(about)}
          </SaveRow>
        ))}
      </ul>
      <p className="muted">{status}</p>
    </>
  );
}
