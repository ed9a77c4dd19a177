// Writes the verdicts that have no room on the ring: below a lesson's ring, or below Play's caption.
import { type ReactNode, useContext, useState } from 'react';
import { createPortal } from 'react-dom';
import { ONE_PANEL_QUERY, useMedia } from '../../browser/useMedia.ts';
import { selectIsStepMarked } from '../../store/selectors.ts';
import { selectIsStill } from '../../store/stillPicture.ts';
import { usePage } from '../../store/store.ts';
import { StageNotesContext } from '../../widgets/StageNotes.tsx';
import type { PlacedVerdict } from './verdicts/layoutVerdicts.ts';
import type { RingVerdict } from './verdicts/ringVerdicts.ts';
import { verdictSentence } from './verdicts/verdictSentence.ts';

interface Props {
  readonly verdicts: readonly RingVerdict[];
  readonly placed: readonly PlacedVerdict[];
  /** The notes take their room from the stage, as in a lesson. */
  readonly resizesStage: boolean;
  readonly hasTerms: boolean;
}

/** Only for a still picture, because each note moves what is below it. */
export function VerdictNotes(props: Props): ReactNode {
  const list = useContext(StageNotesContext);
  const isStill = usePage(selectIsStill);
  return list && isStill && createPortal(<Notes {...props} />, list);
}

function Notes({ verdicts, placed, resizesStage, hasTerms }: Props): ReactNode {
  // If a note resizes the stage, its card may then fit. It stays all the same, or the two would take turns forever.
  const [kept, setKept] = useState<readonly RingVerdict[]>([]);
  const noted = verdicts.filter(
    (one) => kept.includes(one) || !placed.some(({ node, isWhole }) => node === one.node && isWhole),
  );
  if (resizesStage && noted.some((one) => !kept.includes(one))) setKept(noted);
  // In Play, the card of the marked step has the same sentence. A phone shows that card only in its tab.
  const isPhone = useMedia(ONE_PANEL_QUERY);
  const toldStep = usePage((state) =>
    !resizesStage && selectIsStepMarked(state) && (!isPhone || state.tab === 'step') ? state.step : null,
  );
  return noted
    .filter(({ source }) => source.type === 'EntryWaits' || source.step !== toldStep)
    .map((verdict) => <li key={verdict.node}>{verdictSentence(verdict, hasTerms)}</li>);
}
