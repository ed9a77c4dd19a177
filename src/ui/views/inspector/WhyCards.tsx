// The questions that the inspector offers about the selected object. Each opens the picture of its causes.
import { ChevronRight } from 'lucide-react';
import { nodeOf, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { describeEvent } from '../../../wording/events/sentence.ts';
import { whyQuestion } from '../../../wording/events/whyQuestion.ts';
import { toPlainText } from '../../../wording/text/richText.ts';
import { explainEvent, explainSubject } from '../../actions/inspect.ts';
import { selectEvents } from '../../store/selectors.ts';
import type { Selection } from '../../store/store.ts';
import { useThrottled } from '../../store/throttle.ts';
import { eventToExplain, givesReason } from './why.ts';
import './why.css';

export function WhyCards({ selection, world }: { readonly selection: Selection; readonly world: World }) {
  const event = eventToExplain(useThrottled('inspector', selectEvents), selection, world);
  const node = selection.kind === 'node' ? nodeOf(world, selection.id) : undefined;
  if (node?.kind === 'server' && node.health !== 'down' && node.raft.role.kind === 'leader') {
    const ask = () => void explainSubject({ kind: 'leader', node: node.id });
    return <WhyCard question={t`Why is ${node.id} the leader of term ${node.raft.currentTerm}?`} onOpen={ask} />;
  }
  if (selection.kind === 'entry' && !event)
    return <WhyCard question={t`Why is this entry here?`} onOpen={() => void explainSubject(selection)} />;
  if (!event) return null;
  const ask = () => explainEvent({ step: event.step, n: event.n });
  const answer = givesReason(event) ? toPlainText(describeEvent(event)) : '';
  return <WhyCard question={whyQuestion(event)} answer={answer} onOpen={ask} />;
}

function WhyCard(props: { readonly question: string; readonly answer?: string; readonly onOpen: () => void }) {
  const { question, answer, onOpen } = props;
  return (
    <button type="button" className="why-card" onClick={onOpen}>
      <b>{question}</b> {answer && <span>{answer}</span>}
      <ChevronRight aria-hidden />
    </button>
  );
}
