// The "Add a bug" dialog. Adding or removing a bug changes the current run at once, and can be undone.
import { useState } from 'react';
import { runningSetup } from '../../../model/scenario/runningSetup.ts';
import type { Setup } from '../../../model/scenario/setup.ts';
import { t } from '../../../translations/translate.ts';
import { session } from '../../app/pageSession.ts';
import { pageStore } from '../../store/store.ts';
import { openDialog } from '../../store/view.ts';
import { Dialog } from '../../widgets/Dialog.tsx';
import { ActiveBugs, BugPicker } from './Bugs.tsx';
import { selectionOfBugTarget } from './changes.ts';

function switchBug({ bug, node }: Setup['bugs'][number], on: boolean): void {
  openDialog(null);
  void session.perform({ type: 'bug', bug, nodes: selectionOfBugTarget(node), on });
}

export default function AddBug() {
  const [setup] = useState(() => {
    const { world, scenario } = pageStore.getState();
    return world ? runningSetup(world) : scenario.setup;
  });
  return (
    <Dialog title={t`Add a bug`} className="search-dialog" onClose={() => openDialog(null)}>
      <ActiveBugs bugs={setup.bugs} onRemove={(bug) => switchBug(bug, false)} />
      <BugPicker setup={setup} onAdd={(bug) => switchBug(bug, true)} />
    </Dialog>
  );
}
