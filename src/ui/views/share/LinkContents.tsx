// What a sender might not expect of a link: it lacks a text that hasn't run, and it has the notes of other moments.
import { type ReactNode, useId } from 'react';
import { t } from '../../../translations/translate.ts';
import { secondsText } from '../../../wording/text/richText.ts';
import type { Note } from '../../store/shared.ts';
import { Button } from '../../widgets/Button.tsx';
import { CopyField } from './CopyField.tsx';

export function TextLeftOut({ text }: { readonly text: string }): ReactNode {
  return (
    <div className="share-left-out">
      <p role="alert">
        <strong>{t`The link won’t have the text in your editor.`}</strong>{' '}
        {t`That text hasn’t run, so the link opens the last version that did.`}
      </p>
      <CopyField label={t`To ask about your text, send it too`} text={text} rows={3} button={t`Copy text`} />
    </div>
  );
}

interface NotesProps {
  readonly notes: readonly Note[];
  readonly onRemove: (note: Note) => void;
}

export function NotesInLink({ notes, onRemove }: NotesProps): ReactNode {
  const id = useId();
  if (notes.length === 0) return null;
  return (
    <div className="share-notes">
      <p id={id} className="muted">{t`These notes also go with the link:`}</p>
      <ul aria-labelledby={id}>
        {notes.map((note) => (
          <li key={JSON.stringify(note)}>
            <span className="muted">{`${secondsText(note.tick)} s`}</span>
            <span dir="auto">{note.action.text}</span>
            <Button
              className="small bare"
              aria-label={t`Remove the note “${note.action.text}”`}
              onClick={() => onRemove(note)}
            >{t`Remove`}</Button>
          </li>
        ))}
      </ul>
    </div>
  );
}
