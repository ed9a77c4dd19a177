// The request line: a client, a field for a text such as `put color red`, and Send. Without clients, the field takes a value.
import { type KeyboardEvent, memo, type ReactNode, useId, useRef, useState } from 'react';
import type { NodeId } from '../../../../model/base/ids.ts';
import { clerksOf } from '../../../../model/world.ts';
import { t, verbatim } from '../../../../translations/translate.ts';
import { announce } from '../../../announcer/announce.ts';
import { session } from '../../../app/pageSession.ts';
import { isComposing } from '../../../browser/isComposing.ts';
import { lazyView } from '../../../lazy/lazyView.ts';
import { type PageState, usePage } from '../../../store/store.ts';
import { Button } from '../../../widgets/Button.tsx';
import { ErrorBoundary } from '../../../widgets/ErrorBoundary.tsx';
import './requestForm.css';

// The first picture needs neither the parser nor its error texts.
type Sender = typeof import('./sendRequest.ts');
let loadedSender: Sender | undefined;
let loadingSender: Promise<Sender> | undefined;

/** All requests wait for one promise, so that they keep their order. */
function loadSender(): Promise<Sender> {
  loadingSender ??= import('./sendRequest.ts')
    .then((sender) => (loadedSender = sender))
    .finally(() => (loadingSender = undefined));
  return loadingSender;
}

const RequestHelp = lazyView(async () => (await Promise.all([import('./RequestHelp.tsx'), loadSender()]))[0]);
const MissingKeyOffer = lazyView(() => import('./MissingKeyOffer.tsx'));

interface Props {
  readonly clerks: readonly NodeId[];
}

const waitsInPause = ({ playing, world }: PageState, clerk: NodeId): boolean =>
  !playing && world !== null && clerksOf(world).some(({ id, pending }) => id === clerk && pending);

/** The client that sends: the one last chosen in the line, or picked on the stage. */
function useSender(clerks: readonly NodeId[]): [NodeId, (id: NodeId) => void] {
  const picked = usePage(({ selection }) => clerks.find((id) => selection?.kind === 'node' && selection.id === id));
  const [last, setLast] = useState({ picked, chosen: picked });
  if (picked !== last.picked) setLast({ picked, chosen: picked ?? last.chosen });
  return [clerks.find((id) => id === last.chosen) ?? clerks[0] ?? '', (chosen) => setLast({ picked, chosen })];
}

export default memo(function RequestForm({ clerks }: Props): ReactNode {
  const [clerk, setClerk] = useSender(clerks);
  const hasClients = usePage(({ scenario }) => scenario.setup.clerks > 0);
  const [text, setText] = useState('');
  const [mistake, setMistake] = useState('');
  const [isOpen, setOpen] = useState(false);
  const [losesAnswer, setLosesAnswer] = useState(false);
  /** The requests sent so far, newest first. */
  const [history, setHistory] = useState<readonly string[]>([]);
  const field = useRef<HTMLInputElement>(null);
  const messageId = useId();
  const isHeld = usePage((state) => waitsInPause(state, clerk)) && history.length > 0 && text === '';
  const held = isHeld ? t`Sent. The run is paused.` : '';

  function edit(next: string): void {
    field.current?.focus();
    setText(next);
    setMistake('');
    setOpen(true);
  }

  async function submit(): Promise<void> {
    if (isHeld) {
      setOpen(false);
      return session.play();
    }
    if (text.trim() === '') return edit('');
    // The field is free for the next request, even while the code for this one loads.
    setText('');
    setMistake('');
    let isSent = false;
    try {
      const { sendEntry, sendRequest } = loadedSender ?? (await loadSender());
      const problem = hasClients ? sendRequest(text, clerk, losesAnswer) : sendEntry(text);
      announce(problem);
      setOpen(problem !== '');
      if (problem) {
        setMistake(problem);
        return field.current?.focus();
      }
      isSent = true;
      setHistory((sent) => [...new Set([text, ...sent])]);
      setLosesAnswer(false);
    } finally {
      if (!isSent) setText((next) => (next === '' ? text : `${text}; ${next}`));
    }
  }

  /** Up and Down go through the history, unless that would replace a new text. */
  function recall(press: KeyboardEvent): void {
    const by = { ArrowUp: 1, ArrowDown: -1 }[press.key];
    if (!by || isComposing(press.nativeEvent) || (text !== '' && !history.includes(text))) return;
    press.preventDefault();
    edit(history[Math.min(history.indexOf(text) + by, history.length - 1)] ?? '');
  }

  return (
    <form
      className="request-form"
      aria-label={t`Send a request`}
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
      onBlur={({ currentTarget, relatedTarget }) => currentTarget.contains(relatedTarget) || setOpen(false)}
      onKeyDown={(press) => {
        if (press.key !== 'Escape' || !((isOpen && hasClients) || mistake) || isComposing(press.nativeEvent)) return;
        press.preventDefault();
        field.current?.focus();
        setOpen(false);
        setMistake('');
      }}
    >
      {hasClients && (
        <select
          className="field"
          aria-label={t`Client`}
          translate="no"
          value={clerk}
          onChange={({ target }) => setClerk(target.value)}
        >
          {clerks.map((id) => (
            <option key={id} value={id}>
              {id}
            </option>
          ))}
        </select>
      )}
      <input
        ref={field}
        className={isHeld ? 'field held' : 'field'}
        aria-label={t`Request`}
        aria-describedby={messageId}
        aria-invalid={mistake !== ''}
        placeholder={isHeld ? t`Sent, but paused` : hasClients ? verbatim`put color red` : t`a value for the log`}
        translate="no"
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="send"
        value={text}
        onChange={({ target }) => edit(target.value)}
        onFocus={() => setOpen(true)}
        onClick={() => setOpen(true)}
        onKeyDown={recall}
      />
      <Button type="submit" className={isHeld || text !== '' ? 'solid' : ''}>
        {isHeld ? t`Continue` : t`Send`}
      </Button>
      <p id={messageId} className={mistake ? 'request-mistake' : 'unseen'}>
        {mistake || held}
      </p>
      {hasClients && history[0] && text === '' && (
        <ErrorBoundary name={t`Suggestions`}>
          <MissingKeyOffer sent={history[0]} clerk={clerk} onText={edit} />
        </ErrorBoundary>
      )}
      {hasClients && isOpen && !mistake && (
        <ErrorBoundary name={t`Suggestions`}>
          <RequestHelp
            text={text}
            clerk={clerk}
            losesAnswer={losesAnswer}
            onText={edit}
            onLosesAnswer={setLosesAnswer}
            onGiveUp={() => {
              void session.perform({ type: 'give-up', nodes: [{ kind: 'id', id: clerk }] });
              edit(text);
            }}
          />
        </ErrorBoundary>
      )}
    </form>
  );
});
