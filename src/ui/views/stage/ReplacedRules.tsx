// Lists the rules that bugs or user code have replaced. It is loaded lazily, because it needs the texts of all bugs.

import { t } from '../../../translations/translate.ts';
import { BUG_TEXTS } from '../../../wording/bugs/bugTexts.ts';
import { count } from '../../../wording/text/richText.ts';
import { ActionButton } from '../../actions/ActionButton.tsx';
import { COMPARE_ACTION } from '../../actions/pageActions.ts';
import { session } from '../../app/pageSession.ts';
import { isEmbedded } from '../../store/embedded.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { TextButton } from '../../widgets/Button.tsx';
import type { replacedRules } from './servers/serverTexts.ts';

interface Props {
  readonly rules: ReturnType<typeof replacedRules>;
  /** Names of the rules that the user has written. */
  readonly own: readonly string[];
}

/** Whether the user is in Play and no rule is broken yet. A bug may need a rare order of events to do harm. */
const selectIsHarmless = ({ screen, world }: PageState): boolean =>
  screen.kind === 'play' && world !== null && world.director.handStep !== null && world.ghost.violations.length === 0;

/** Shows a line for the bugs and a line for the user's rules, with buttons to compare runs and to see a bug do harm. */
export default function ReplacedRules({ rules, own }: Props) {
  const isHarmless = usePage(selectIsHarmless);
  const given = usePage(({ scenario }) => scenario.setup.bugs);
  const added = rules.findLast(({ bug }) => !given.some((one) => one.bug === bug));
  const lines = rules.map(({ bug, where }) => {
    const title = t(BUG_TEXTS[bug].title);
    const text = where === null ? t`Bug: ${title}` : t`Bug on ${where}: ${title}`;
    return { text, about: t`${bug}: ${t(BUG_TEXTS[bug].what)}` };
  });
  // Several bugs share one line with only their ids, to leave space for the caption.
  if (lines.length > 1) {
    const names = rules.map(({ bug, where }) => (where === null ? bug : t`${bug} on ${where} [as bug]`));
    const text = t`Bugs: ${names.join(', ')}`;
    lines.splice(0, lines.length, { text, about: lines.map(({ about }) => about).join('\n') });
  }
  if (own.length > 0) {
    const names = own.join(', ');
    lines.push({ text: t`Own code: ${own.length > 3 ? count(own.length, 'rule') : names}`, about: names });
  }
  return lines.map(({ text, about }, i) => (
    <div key={text} className="replaced-rule">
      <span title={about}>{text}</span>
      {i === 0 && added && isHarmless && !isEmbedded && (
        <TextButton
          title={t`Opens the shortest scenario in which the bug does harm`}
          onClick={() => void session.showBug(added.bug)}
        >{t`Watch it go wrong`}</TextButton>
      )}
      {i === lines.length - 1 && !isEmbedded && (
        <ActionButton action={COMPARE_ACTION} className="text-button">{t`Compare`}</ActionButton>
      )}
    </div>
  ));
}
