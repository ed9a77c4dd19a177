// The palette is the page's one search: for answers, places, settings and actions. It also runs commands of the scenario language.

import { Combobox, ComboboxList, ComboboxProvider, Dialog, useComboboxStore, useStoreState } from '@ariakit/react';
import { Search, X } from 'lucide-react';
import { Fragment, type KeyboardEvent as ReactKeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { languageOfQuestion } from '../../../faq/faq.ts';
import { t, verbatim } from '../../../translations/translate.ts';
import { isPaletteShortcut, takeBufferedKeys, typedText } from '../../actions/pendingKeys.ts';
import { standInOpener } from '../../actions/standInField.ts';
import { useChangeAnnouncement } from '../../announcer/announce.ts';
import { LiveRegion } from '../../announcer/LiveRegion.tsx';
import { isComposing } from '../../browser/isComposing.ts';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { rich } from '../../widgets/Rich.tsx';
import { type ListId, listResults } from './lists.ts';
import { paletteItems } from './paletteItems.ts';
import { Preview, ResultList, runResult } from './ResultList.tsx';
import type { Result } from './result.ts';
import { directResults, resultsFor } from './results.ts';
import { loadFaqFor, useFaq } from './useFaq.ts';
import './palette.css';

const NAVIGATION_KEYS = /^(Arrow(Up|Down)|Home|End|PageUp|PageDown)$/;

const EXAMPLES = [
  verbatim`crash leader`,
  verbatim`partition n1, n2 | rest`,
  verbatim`call c1 put x 1`,
  verbatim`until n3.commitIndex >= 5`,
];

/** Orca says nothing if the focus moves in the same update that makes the page inert. So the dialog becomes modal this much later. */
const MODAL_DELAY_MS = 400;

const close = () => pageStore.getState().dialog === 'palette' && openDialog(null);

/** The actions come from the state at the time the palette opened, even if playback continues. */
export default function Palette() {
  const [state] = useState(pageStore.getState);
  const [opener] = useState(standInOpener);
  const { setup } = state.scenario;
  const items = useMemo(() => paletteItems(state), [state]);
  const [typed, setTyped] = useState('');
  const [list, setList] = useState<ListId>('map');
  const [isModal, setModal] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setModal(true), MODAL_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);
  const faq = useFaq(typed);
  const phone = useMedia(ONE_PANEL_QUERY);
  const field = useRef<HTMLInputElement>(null);
  const combobox = useComboboxStore({ open: true, includesBaseElement: false, focusLoop: true });
  /** Whether the user has chosen another line than the first since typing, by key or by mouse. */
  const hasMoved = useRef(false);
  const point = () => {
    hasMoved.current = true;
    return true;
  };
  const isEmpty = typed.trim() === '';
  const isMap = isEmpty && list === 'map';
  const found = useMemo(
    () => (isEmpty ? listResults(list, items, setList) : resultsFor(typed, items, setup, faq)),
    [isEmpty, list, typed, items, setup, faq],
  );
  const results: readonly Result[] = typeof found === 'string' ? [] : found;
  const amount = results.length;
  const summary = amount > 0 ? t`Results: ${amount}` : faq !== null && t`There is no answer to this here.`;
  useChangeAnnouncement(!isEmpty && (typeof found === 'string' ? found : summary));
  const activeId = useStoreState(combobox, 'activeValue');
  const active = results.find(({ id }) => id === activeId) ?? results[0];

  const type = (text: string) => {
    hasMoved.current = false;
    combobox.setValue(text);
    setTyped(text);
  };

  /** Runs the first result for a text, even if the list hasn't been updated yet, or the index is still loading. */
  const runFirst = async (text: string) => {
    const [direct] = directResults(text, items, setup);
    if (direct) return runResult(direct);
    const answers = resultsFor(text, items, setup, await loadFaqFor(languageOfQuestion(text)));
    if (typeof answers !== 'string' && answers[0] && field.current?.value === text) runResult(answers[0]);
  };

  const enter = (key: ReactKeyboardEvent<HTMLInputElement>) => {
    if (isComposing(key.nativeEvent)) return key.stopPropagation(); // Keys for an input method (IME) must not move the list's selection.
    if (NAVIGATION_KEYS.test(key.key)) hasMoved.current = true;
    if (key.key !== 'Enter') return;
    key.preventDefault();
    const text = key.currentTarget.value;
    if (text.trim() !== '' && !hasMoved.current) return void runFirst(text);
    const marked = combobox.item(combobox.getState().activeId)?.value;
    const result = results.find(({ id }) => id === marked) ?? (isMap ? undefined : results[0]);
    if (result) runResult(result);
  };

  // Replays keys pressed while the palette was loading. Each command that ends with Enter runs, and later keys go to the page.
  const handlePendingKeys = () => {
    const presses = takeBufferedKeys();
    let line: KeyboardEvent[] | null = [];
    for (const press of presses) {
      const now = pageStore.getState();
      const isEntered = line !== null && press.key === 'Enter';
      const [first] = isEntered ? directResults(typedText(line ?? []), paletteItems(now), now.scenario.setup) : [];
      if (first) {
        runResult(first);
        line = null;
      } else if (line) line.push(press);
      else if (isPaletteShortcut(press)) line = [];
      else dispatchEvent(new KeyboardEvent('keydown', press));
    }
    if (!line || presses.length === 0) return;
    openDialog('palette'); // Reopens the palette, because running a line closed it.
    const text = typedText(line);
    type(text);
    if (line.at(-1)?.key === 'Enter') setTimeout(() => void runFirst(text));
  };

  const showQuestions = () => {
    type('');
    setList('questions');
    if (!phone) field.current?.focus();
  };

  const isUnsure = !isEmpty && results[0]?.group !== undefined;
  const hasPreview = !phone && (isEmpty ? list === 'questions' : results.some(({ entry }) => entry));
  return (
    <Dialog
      open
      modal={isModal}
      portal
      preventBodyScroll
      preserveTabOrder={false}
      className="palette"
      aria-label={t`Ask or search`}
      hideOnEscape={(press) => !isComposing('nativeEvent' in press ? press.nativeEvent : press)}
      backdrop={<div className="backdrop" />}
      onClose={close}
      finalFocus={opener}
    >
      <ComboboxProvider store={combobox}>
        <div className="palette-field">
          <Search aria-hidden />
          <Combobox
            ref={field}
            // A screen reader says the marked line in place of the field's name, so none is marked at first.
            autoSelect={isMap ? false : 'always'}
            aria-label={t`Ask about Raft, or search`}
            className="palette-input"
            placeholder={t`Ask about Raft, or search`}
            enterKeyHint="go"
            autoCapitalize="off"
            maxLength={500}
            onChange={(change) => {
              hasMoved.current = false;
              setTyped(change.currentTarget.value);
            }}
            onKeyDownCapture={enter}
            onFocus={handlePendingKeys}
          />
          <Button className="bare icon" aria-label={t`Close`} onClick={close}>
            <X aria-hidden />
          </Button>
        </div>
        <div className={hasPreview ? 'palette-body with-preview' : 'palette-body'}>
          <ComboboxList className={isMap ? 'palette-list map' : 'palette-list'} aria-label={t`Results`} alwaysVisible>
            <ResultList results={results} isCompact={isEmpty} unfolded={phone ? active : undefined} point={point} />
          </ComboboxList>
          {hasPreview && active && <Preview result={active} />}
        </div>
      </ComboboxProvider>
      <div className="palette-nothing">
        {typeof found === 'string' && <p>{found}</p>}
        {typeof found !== 'string' && found.length === 0 && faq !== null && (
          <>
            <p>{t`There is no answer to this here.`}</p>
            <Button onClick={showQuestions}>{t`See all questions`}</Button>
          </>
        )}
      </div>
      {isUnsure && (
        <p className="palette-hint">
          <Button className="small" onClick={showQuestions}>{t`See all questions`}</Button>
        </p>
      )}
      {!phone && !hasPreview && !isUnsure && <Hint />}
      <LiveRegion />
    </Dialog>
  );
}

function Hint() {
  const examples = EXAMPLES.map((example, i) => (
    <Fragment key={example}>
      {i > 0 && ', '}
      <code>{example}</code>
    </Fragment>
  ));
  return <p className="palette-hint">{rich`You can also type a scenario command: ${examples}`}</p>;
}
