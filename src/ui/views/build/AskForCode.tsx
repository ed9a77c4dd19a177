// A dialog that shows the code in a shared link and asks the user whether to run it.
import { useMemo } from 'react';
import { USER_RULES } from '../../../model/raft/userRule.ts';
import { userRulesIn } from '../../../model/scenario/walkScript.ts';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { openLink, scenarioFromFragment } from '../../app/permalink.ts';
import { allowCodeOf } from '../../session/ownCode.ts';
import { type PageState, usePage } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Button } from '../../widgets/Button.tsx';
import { Dialog } from '../../widgets/Dialog.tsx';
import './build.css';

const selectLink = (state: PageState) => state.linkWithCode;

export default function AskForCode() {
  const link = usePage(selectLink);
  const scenario = useMemo(() => (link === null ? null : scenarioFromFragment(link)), [link]);
  const close = () => openDialog(null);
  const run = () => {
    close();
    if (scenario === null || link === null) return;
    allowCodeOf(scenario);
    void openLink(session, link);
  };
  return (
    <Dialog
      title={t`This link contains code`}
      className="edit-rule"
      onClose={close}
      foot={
        <>
          <Button onClick={close}>{t`Go on without it`}</Button>
          <Button className="solid" onClick={run}>{t`Run this code`}</Button>
        </>
      }
    >
      <p>{t`The code decides what the servers do. It runs in a sandbox that can’t reach this page, your files or the network. Without it, the servers follow the paper.`}</p>
      {scenario &&
        userRulesIn(scenario).map(({ rule, code }, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the same code may come twice
          <pre key={i} className="code">
            {`function ${rule}(${USER_RULES[rule].params.join(', ')}) {\n${code.replace(/^(?=.)/gm, '  ')}\n}`}
          </pre>
        ))}
    </Dialog>
  );
}
