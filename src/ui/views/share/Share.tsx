// The share dialog: offers the shown moment as a link, an image, an iframe, a file or scenario text.

import { Download } from 'lucide-react';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { measurementWithText } from '../../../content/presets/measurements.ts';
import { asLectureLink } from '../../../links/lectureLink.ts';
import { encodeLink, textOfLink } from '../../../links/link.ts';
import { encodeSheetLink } from '../../../links/sheetLink.ts';
import { firstStopLink, studentLink } from '../../../links/studentLink.ts';
import type { ChartSheet, Sheet } from '../../../model/drawing/sheet.ts';
import { countStops } from '../../../model/scenario/director.ts';
import { scenarioSourceText, withoutComments } from '../../../scenario/sourceText.ts';
import { countText } from '../../../translations/formats.ts';
import { scenarioText } from '../../../translations/scenarioText.ts';
import { currentLanguage, later, t } from '../../../translations/translate.ts';
import { count, secondsText } from '../../../wording/text/richText.ts';
import { ASK_NEXT_ACTION, selectMayAsk } from '../../actions/pageActions.ts';
import { downloadFile } from '../../app/files/downloadFile.ts';
import { session } from '../../app/pageSession.ts';
import { sharedLink, urlWithFragment } from '../../app/permalink.ts';
import { selectIsSourceHidden } from '../../lessons/hiddenSource.ts';
import { runFocus } from '../../lessons/runFocus.ts';
import { findRevealedTask } from '../../lessons/spoiledTask.ts';
import { selectIsTextAhead, selectScriptText } from '../../script/scriptText.ts';
import { questionForm } from '../../store/questionForm.ts';
import { selectArea, selectOpenSheet, withUserCommands } from '../../store/selectors.ts';
import { sharedQuery } from '../../store/sharedQuery.ts';
import { linkWithLanguage } from '../../store/singleFile.ts';
import { type PageState, pageStore, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import { AskNext } from './AskNext.tsx';
import { ChartExport } from './ChartExport.tsx';
import { CopyField } from './CopyField.tsx';
import { CopyLink } from './CopyLink.tsx';
import { DrawingExport } from './DrawingExport.tsx';
import { FileExport } from './FileExport.tsx';
import { IfDraftAccepted } from './IfDraftAccepted.tsx';
import { ImageExport } from './ImageExport.tsx';
import { TextLeftOut } from './LinkContents.tsx';
import { LinkWithNote } from './LinkWithNote.tsx';
import { PrintExport } from './PrintExport.tsx';
import { askedRun, keepWordsForLink } from './questionDraft.ts';
import { sharedUrl } from './sharedUrl.ts';
import './share.css';

/** Shares the moment at which the dialog was opened. Playback is paused while the dialog is open. */
export default function Share() {
  useStore(sharedQuery); // Every URL below depends on it.
  const sheet = usePage(selectOpenSheet);
  if (sheet?.kind === 'chart') return <ShareChart sheet={sheet} />;
  if (sheet?.kind === 'answer') return <ShareAnswer sheet={sheet} />;
  return sheet ? <ShareSheet sheet={sheet} /> : <ShareMoment />;
}

function ShareAnswer({ sheet }: { readonly sheet: Sheet }): ReactNode {
  const address = urlWithFragment(`#${encodeSheetLink(sheet)}`);
  return (
    <Dialog title={t`Share this answer`} className="share" isForm onClose={() => openDialog(null)}>
      <CopyLink url={sharedUrl(address)} />
      <EmbedCode address={address} />
    </Dialog>
  );
}

function ShareChart({ sheet }: { readonly sheet: ChartSheet }) {
  const address = urlWithFragment(`#${encodeSheetLink(sheet)}`);
  return (
    <Dialog title={t`Share this chart`} className="share" isForm onClose={() => openDialog(null)}>
      <p className="share-intro">{t`This link runs the same seeds again, so it shows the same chart.`}</p>
      <CopyLink url={sharedUrl(address)} />
      <details className="share-text" open>
        <summary>{t`Picture or table`}</summary>
        <ChartExport
          sheet={sheet}
          name={
            measurementWithText(sheet.scenario.source)?.id ??
            scenarioFileName(sheet.scenario.title).replace('.raft', '')
          }
        />
      </details>
      <EmbedCode address={address} />
    </Dialog>
  );
}

function ShareSheet({ sheet: open }: { readonly sheet: Sheet }) {
  const [hasAnswers, setHasAnswers] = useState(true);
  const sheet: Sheet = open.kind === 'draw' && !hasAnswers ? { ...open, kind: 'exam' } : open;
  const address = urlWithFragment(`#${encodeSheetLink(sheet)}`);
  return (
    <Dialog title={t`Share these logs`} className="share" isForm onClose={() => openDialog(null)}>
      {open.kind === 'draw' && (
        <div className="share-kinds" role="radiogroup" aria-label={t`What the link opens`}>
          {[true, false].map((one) => (
            <label key={`${one}`}>
              <input type="radio" name="kind" checked={one === hasAnswers} onChange={() => setHasAnswers(one)} />
              {one ? t`With the answers` : t`Only the logs, for an exam`}
            </label>
          ))}
        </div>
      )}
      <p className="share-intro">
        {sheet.kind === 'draw'
          ? t`This link opens your drawing, with its answers.`
          : sheet.kind === 'exam'
            ? t`This link opens the logs, without their answers.`
            : t`This link opens the same question, without your answer.`}
      </p>
      <CopyLink url={sharedUrl(address)} />
      {open.kind === 'draw' && (
        <details className="share-text" open>
          <summary>{t`Picture in black and white`}</summary>
          <DrawingExport drawing={open.drawing} hasAnswers={hasAnswers} />
        </details>
      )}
      <EmbedCode address={address} />
    </Dialog>
  );
}

function EmbedCode({ address, children }: { readonly address: string; readonly children?: ReactNode }) {
  return (
    <details className="share-text">
      <summary>{t`Embed in a web page`}</summary>
      {children}
      <CopyField
        label={t`HTML code. A frame needs at least 480 × 270 pixels`}
        text={iframeHtml(address)}
        rows={3}
        button={t`Copy code`}
      />
    </details>
  );
}

function ShareMoment() {
  const [moment, update] = useMoment();
  const mayAsk = usePage(selectMayAsk);
  const own = useMemo(() => (moment && mayAsk ? askedRun(moment) : null), [moment, mayAsk]);
  const [isAsking, setIsAsking] = useState(questionForm.getState().isShown);
  useEffect(() => questionForm.setState({ isShown: false }), []);
  useEffect(() => {
    if (own) keepWordsForLink(pageStore, own);
  }, [own]);
  return (
    <Dialog title={t`Share this moment`} className="share growing" isForm onClose={() => openDialog(null)}>
      {mayAsk && (
        <div className="share-kinds" role="radiogroup" aria-label={t`What the link opens`}>
          {[false, true].map((isShown) => (
            <label key={`${isShown}`}>
              <input type="radio" name="kind" checked={isShown === isAsking} onChange={() => setIsAsking(isShown)} />
              {isShown ? t(ASK_NEXT_ACTION.label) : t(LINK_KINDS.moment.label)}
            </label>
          ))}
        </div>
      )}
      {!moment ? (
        <p className="muted">{t`One moment…`}</p>
      ) : isAsking && own && moment.world ? (
        <AskNext key={own.place} own={own} focus={runFocus(moment.world, moment.selection)} />
      ) : (
        <IfDraftAccepted run={moment}>
          <Shared state={moment} onNote={update} />
        </IfDraftAccepted>
      )}
    </Dialog>
  );
}

const LINK_KINDS = {
  students: {
    label: later`Link for students`,
    about: later`This link opens the lesson at its first stop. It shows neither the text nor the answers.`,
  },
  lecture: {
    label: later`Link for the lecture`,
    about: later`This link opens the lesson at its first stop. Shift+F fills the screen, and a remote control goes through every question.`,
  },
  moment: {
    label: later`This moment`,
    about: later`This link opens exactly what you see now: the same run at the same moment.`,
  },
} as const;
type LinkKind = keyof typeof LINK_KINDS;

function Shared({ state, onNote }: { readonly state: PageState; readonly onNote: () => void }) {
  const scenario = withUserCommands(state);
  const text = scenarioSourceText(scenario);
  const isLesson = countStops(scenario.script) > 0;
  // Outside the Learn page, a link to the moment would show a lesson without its buttons, and perhaps with its answers.
  const [kind, setKind] = useState<LinkKind>(
    isLesson && (selectArea(state) !== 'learn' || state.isPreview) ? 'students' : 'moment',
  );
  const lacksText = selectArea(state) === 'play' && selectIsTextAhead(state);
  const mayLecture = isLesson && !selectIsSourceHidden(state);
  const kinds: readonly LinkKind[] = mayLecture ? ['students', 'lecture', 'moment'] : ['students', 'moment'];
  const place = kind === 'moment' ? sharedLink(state) : firstStopLink(scenario, state.preset);
  const link = { students: studentLink(scenario, state.preset), lecture: asLectureLink(place), moment: place }[kind];
  const lacksComments =
    isLesson && withoutComments(text) !== text && withoutComments(textOfLink(link)) === textOfLink(link);
  const [embedsHomework, setEmbedsHomework] = useState(false);
  const embedded = mayLecture && !(kind === 'students' && embedsHomework) ? asLectureLink(place) : link;
  const address = urlWithFragment(`#${encodeLink(link)}`);
  // The editor's preview counts no tries, but the lesson that its link opens does.
  const revealsTask = kind === 'moment' && findRevealedTask({ ...state, isPreview: false }) !== null;
  const name = scenarioFileName(scenario.title).replace('.raft', '');
  const [hasPictures, setHasPictures] = useState(false);
  const parts = describeLinkContents({
    title: scenarioText(scenario.title),
    preset: link.preset,
    lines: nonEmptyLineCount(text),
    userCommands: scenario.userCommands.length,
    at: state.shownAt,
    step: state.step,
    fingerprint: state.fingerprint,
  });
  return (
    <>
      {isLesson && (
        <div className="share-kinds" role="radiogroup" aria-label={t`What the link opens`}>
          {kinds.map((one) => (
            <label key={one}>
              <input type="radio" name="kind" checked={one === kind} onChange={() => setKind(one)} />
              {t(LINK_KINDS[one].label)}
            </label>
          ))}
        </div>
      )}
      {lacksText && <TextLeftOut text={selectScriptText(state)} />}
      {!(lacksText && kind === 'moment') && (
        <p className="share-intro">
          {revealsTask
            ? t`This link opens what you see now. Whoever hasn’t tried this task yet gets its start instead.`
            : t(LINK_KINDS[kind].about)}
        </p>
      )}
      {kind === 'moment' && selectArea(state) === 'play' ? (
        <LinkWithNote url={address} onSaved={onNote} />
      ) : (
        <CopyLink url={sharedUrl(address)} />
      )}
      <p className="share-note">
        {lacksText
          ? t`Nothing is uploaded.`
          : lacksComments
            ? t`The link contains everything except your comments. Nothing is uploaded.`
            : t`The link contains everything. Nothing is uploaded.`}
      </p>
      <details className="share-text" onToggle={({ currentTarget }) => setHasPictures(currentTarget.open)}>
        <summary>{t`Picture or video`}</summary>
        {hasPictures && state.world && <ImageExport state={state} world={state.world} name={name} />}
      </details>
      {isLesson && (
        <details className="share-text">
          <summary>{t`Print or PDF`}</summary>
          <PrintExport />
        </details>
      )}
      <details className="share-text share-more">
        <summary>{t`More`}</summary>
        <dl className="share-parts">
          {parts.slice(0, kind === 'moment' ? undefined : 1).map(({ name, text: what }) => (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{what}</dd>
            </div>
          ))}
        </dl>
        <EmbedCode address={urlWithFragment(`#${encodeLink(embedded)}`)}>
          {mayLecture && kind === 'students' && (
            <div className="share-kinds">
              <label>
                <input type="checkbox" checked={embedsHomework} onChange={() => setEmbedsHomework(!embedsHomework)} />
                {t`As homework: the first answer counts`}
              </label>
            </div>
          )}
        </EmbedCode>
        <details className="share-text">
          <summary>{t`Save as a file`}</summary>
          <FileExport state={state} link={link} name={name} />
        </details>
        {!selectIsSourceHidden(state) && (
          <details className="share-text">
            <summary>{t`Scenario text`}</summary>
            <CopyField
              label={
                isLesson
                  ? t`For the author: it shows the answers and the comments`
                  : t`You can also run it on the command line`
              }
              text={text}
              rows={8}
              button={t`Copy text`}
            />
            <Button onClick={() => downloadFile(scenarioFileName(scenario.title), text)}>
              <Download aria-hidden="true" /> {t`Save as ${scenarioFileName(scenario.title)}`}
            </Button>
          </details>
        )}
      </details>
    </>
  );
}

/** Returns the page's state once the fingerprint of the shown moment is known; null until then. `update` reads it again. */
function useMoment(): readonly [state: PageState | null, update: () => void] {
  const [state, setState] = useState<PageState | null>(null);
  useEffect(() => {
    let gone = false;
    const read = (): void =>
      void session.fingerprint().then(() => {
        if (!gone) setState(pageStore.getState());
      });
    read();
    // What was typed just before may become the run, or the editor's preview, while the dialog is open.
    const stop = pageStore.subscribe(({ isPreview, scenario, lastEdit }) => (isPreview ? scenario : lastEdit), read);
    return () => {
      gone = true;
      stop();
    };
  }, []);
  return [state, () => setState(pageStore.getState())];
}

/** Describes each part of a link: scenario, user's commands, moment and fingerprint. */
export function describeLinkContents(moment: {
  readonly title: string;
  readonly preset: string | null;
  readonly lines: number;
  readonly userCommands: number;
  readonly at: number;
  readonly step: number;
  readonly fingerprint: string | null;
}): readonly { readonly name: string; readonly text: string }[] {
  const { title, preset, lines, userCommands, at, step, fingerprint } = moment;
  const size = t`${count(lines, 'line')} of text`;
  const scenario = preset !== null ? `“${title || preset}”` : title ? t`“${title}”, ${size}` : size;
  return [
    { name: t`Scenario`, text: scenario },
    { name: t`Your commands`, text: userCommands === 0 ? t`none [as commands]` : count(userCommands, 'command') },
    { name: t`Moment`, text: t`${secondsText(at)} s, step ${countText(step)}` },
    {
      name: t`Fingerprint`,
      text: fingerprint === null ? t`unknown` : t`${fingerprint}, to check that the reader sees the same run`,
    },
  ];
}

/** Returns the iframe HTML that embeds this address in another page, in the user's language. */
export function iframeHtml(address: string): string {
  const embedded = address.replace('#', /^[^#]*\?/.test(address) ? '&embed#' : '?embed#');
  const named = currentLanguage() === 'en' ? embedded : linkWithLanguage(embedded, currentLanguage());
  const source = named.replaceAll('&', '&amp;').replaceAll('"', '%22');
  return `<iframe src="${source}" title="Raft Playground" width="800" height="580" style="max-width: 100%"></iframe>`;
}

export function nonEmptyLineCount(text: string): number {
  return text.split('\n').filter((line) => line.trim() !== '').length;
}

/** Turns a title into a file name: `Leader in the minority` becomes `leader-in-the-minority.raft`. */
export function scenarioFileName(title: string): string {
  const word = title
    .toLowerCase()
    .replace(/[^a-z0-9\p{Script=Han}]+/gu, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 60);
  return `${word || 'scenario'}.raft`;
}
