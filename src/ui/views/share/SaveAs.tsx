// The run and its picture as files for other programs.

import { useState } from 'react';
import { encodeLink, type Link } from '../../../links/link.ts';
import { groupIds, processesOf } from '../../../model/processes.ts';
import type { ExportFormat } from '../../../wire/protocol.ts';
import { background } from '../../session/pageSession.ts';
import { withUserCommands } from '../../store/selectors.ts';
import type { PageState } from '../../store/store.ts';
import { saveFile } from '../../widgets/copy.ts';
import { animation } from './animation.ts';
import { stagePng, stageSvg } from './picture.ts';

interface FileKind {
  readonly label: string;
  readonly about: string;
  /** What follows the run's name in the name of the file. */
  readonly ending: string;
  /** Why it can't be made of this run, to follow "Not available:". */
  readonly unavailable?: (state: PageState) => string | null;
  readonly make: (state: PageState, link: Link) => Promise<string | Blob>;
}

const text = (format: ExportFormat) => async (state: PageState) => {
  const made = await background.exported(withUserCommands(state), format, state.step);
  if (made === null) throw new Error('The engine couldn’t write this file. Try again.');
  return made;
};

const isOwnRun = ({ recording }: PageState) => (recording === null ? null : 'this run is a recording');
const hasOneGroup = (state: PageState) => {
  const { setup } = state.scenario;
  return setup.job === null && groupIds(processesOf(setup)).length === 1
    ? isOwnRun(state)
    : 'a trace has only one group of servers';
};

const FILES: readonly FileKind[] = [
  {
    label: 'HTML',
    about: 'This page with everything in it, for a place without a network',
    ending: '.html',
    unavailable: isOwnRun,
    make: wholePage,
  },
  { label: 'PNG', about: 'The picture for slides', ending: '.png', make: stagePng },
  { label: 'SVG', about: 'The picture for print, at any size', ending: '.svg', make: stageSvg },
  {
    label: 'Mermaid',
    about: 'A sequence diagram for notes',
    ending: '.mmd',
    unavailable: isOwnRun,
    make: text('mermaid'),
  },
  {
    label: 'ShiViz',
    about: 'A log with vector clocks',
    ending: '-shiviz.log',
    unavailable: isOwnRun,
    make: text('shiviz'),
  },
  {
    label: 'Trace',
    about: 'All events and states as NDJSON',
    ending: '.ndjson',
    unavailable: hasOneGroup,
    make: text('trace'),
  },
];

/** The whole page as one file, which opens as the link does (scripts/build/oneFile.ts). */
async function wholePage(_: PageState, link: Link): Promise<Blob> {
  const answer = await fetch('./offline.html').catch(() => null);
  const page = answer?.ok ? await answer.text() : '';
  const empty = 'data-moment=""';
  if (!page.includes(empty)) throw new Error('This file is only on the website, and it can’t be reached now.');
  const moment = encodeLink(link).replaceAll('&', '&amp;');
  return new Blob([page.replace(empty, () => `data-moment="${moment}"`)], { type: 'text/html' });
}

/** `name`: of the files, without their endings. */
export function SaveAs({
  state,
  link,
  name,
}: {
  readonly state: PageState;
  readonly link: Link;
  readonly name: string;
}) {
  const [told, setTold] = useState('');
  const [isBusy, setBusy] = useState(false);
  /** Of the animation, in virtual ms: at first, time for an election. */
  const [length, setLength] = useState(200);
  const save = async (ending: string, make: FileKind['make']) => {
    setBusy(true);
    setTold('One moment…');
    try {
      saveFile(`${name}${ending}`, await make(state, link));
      setTold(`Saved as ${name}${ending}`);
    } catch (error) {
      setTold(error instanceof Error ? error.message : String(error));
    }
    setBusy(false);
  };
  const tell = (share: number) => setTold(`Drawing the pictures: ${Math.floor(share * 100)} %`);
  return (
    <>
      <ul className="share-files">
        {FILES.map(({ label, about, ending, unavailable, make }) => {
          const reason = unavailable?.(state) ?? null;
          return (
            <li key={label}>
              <SaveButton label={label} isOff={isBusy || reason !== null} onSave={() => save(ending, make)} />
              <span>{reason === null ? about : `Not available: ${reason}`}</span>
            </li>
          );
        })}
        <li>
          <SaveButton
            label="Animation"
            isOff={isBusy}
            onSave={() => save('-animation.png', () => animation(state, length, tell))}
          />
          <label>
            The last{' '}
            <input
              className="field"
              type="number"
              min={10}
              max={10_000}
              step={10}
              value={length}
              onChange={({ target }) => setLength(Math.min(10_000, Math.max(1, target.valueAsNumber || 1)))}
            />{' '}
            ms as a moving PNG
          </label>
        </li>
      </ul>
      <p className="muted" role="status">
        {told}
      </p>
    </>
  );
}

function SaveButton(props: { readonly label: string; readonly isOff: boolean; readonly onSave: () => Promise<void> }) {
  const { label, isOff, onSave } = props;
  return (
    <button type="button" className="button" disabled={isOff} onClick={() => void onSave()}>
      {label}
    </button>
  );
}
