// The link to a moment, with the sender's note. The note becomes a line of the run while it's typed.

import { type ReactNode, useId, useRef, useState } from 'react';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { countText } from '../../../translations/formats.ts';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { sharedFragment, urlWithFragment } from '../../app/permalink.ts';
import { isComposing } from '../../browser/isComposing.ts';
import { selectAnnotations } from '../../store/selectors.ts';
import { isNote, type Note, notesAtMoment } from '../../store/shared.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { CopyLink } from './CopyLink.tsx';
import { NotesInLink } from './LinkContents.tsx';

/** More doesn't work as a headline. */
const MAX_NOTE_CHARS = 280;

/** A text that is too long isn't in the run, so it waits here when the dialog closes. The script identifies the run. */
const refusedTexts = new WeakMap<Scenario['script'], string>();

/** A note that came with a link has a line number. It's someone else's, so a new one doesn't replace it. */
const ownNote = (): Note | undefined => notesAtMoment(pageStore.getState()).find(({ line }) => line === 0);

const asOneLine = (text: string): string => text.trim().replace(/\s*\n\s*/g, ' ');

export function LinkWithNote({ url, onSaved }: { readonly url: string; readonly onSaved: () => void }): ReactNode {
  const { script } = pageStore.getState().scenario;
  const [typed, setTyped] = useState(() => refusedTexts.get(script) ?? ownNote()?.action.text ?? '');
  const saved = useRef(Promise.resolve());
  const field = useRef<HTMLTextAreaElement>(null);
  const id = useId();
  const own = ownNote();
  const others = usePage(selectAnnotations)
    .filter(isNote)
    .filter((note) => note !== own);
  const { length } = [...asOneLine(typed)];
  const isTooLong = length > MAX_NOTE_CHARS;

  function change(value: string): void {
    setTyped(value);
    const text = asOneLine(value);
    if ([...text].length > MAX_NOTE_CHARS) return void refusedTexts.set(script, value);
    refusedTexts.delete(script);
    saved.current = saved.current
      .then(() => session.annotate(text ? { do: 'note', text } : null, ownNote()))
      .then(onSaved);
  }

  function remove(note: Note): void {
    saved.current = saved.current.then(() => session.annotate(null, note)).then(onSaved);
  }

  async function finalUrl(): Promise<string | null> {
    if (isTooLong) field.current?.focus();
    await saved.current;
    return isTooLong ? null : urlWithFragment(sharedFragment(pageStore.getState()));
  }

  return (
    <CopyLink url={url} finalUrl={finalUrl}>
      <label htmlFor={id}>{t`What should they notice?`}</label>
      <textarea
        ref={field}
        id={id}
        className="field note-field"
        rows={2}
        dir="auto"
        value={typed}
        placeholder={t`Optional. The link opens with your words.`}
        aria-invalid={isTooLong}
        aria-describedby={isTooLong ? `${id}-problem` : undefined}
        onChange={({ target }) => change(target.value)}
        onKeyDown={(press) => {
          if (press.key !== 'Enter' || isComposing(press.nativeEvent)) return;
          press.preventDefault();
          press.currentTarget.form?.requestSubmit();
        }}
      />
      {isTooLong && (
        <p id={`${id}-problem`} role="alert">
          {t`This note has ${countText(length)} characters. Shorten it to ${MAX_NOTE_CHARS} to share it.`}
        </p>
      )}
      <NotesInLink notes={others} onRemove={remove} />
    </CopyLink>
  );
}
