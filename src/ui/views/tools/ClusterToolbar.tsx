// The toolbar above the cluster. Its buttons are never disabled: an unavailable tool shows the reason when clicked.

import { Bug, HeartPulse, PencilLine, Scissors, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { t } from '../../../translations/translate.ts';
import { notifyUnavailable } from '../../actions/ActionButton.tsx';
import { runAction } from '../../actions/action.ts';
import { ADD_BUG_ACTION } from '../../actions/pageActions.ts';
import { isPlainRaft } from '../../actions/plainEntry.ts';
import { crashTool, healTool, partitionTool, type ToolbarTool, writeTool } from '../../actions/tools.ts';
import { session } from '../../app/pageSession.ts';
import { DEBUG_PARTS } from '../../debugParts.ts';
import { selectIsRecording, selectScenario, selectSelectedNode } from '../../store/selectors.ts';
import { pageStore, usePage } from '../../store/store.ts';
import { Button, ButtonGroup } from '../../widgets/Button.tsx';
import './tools.css';

export default function ClusterToolbar() {
  const { setup } = usePage(selectScenario);
  const hasFile = usePage(({ recording }) => recording !== null);
  const debugTools = hasFile && DEBUG_PARTS.Tools && <DEBUG_PARTS.Tools />;
  if (usePage(selectIsRecording)) return debugTools;
  const isJob = setup.job !== null;
  const isPlain = isPlainRaft(setup);
  const usual = isJob ? t`a busy worker` : setup.shards > 0 ? t`the leader of a group` : t`the leader`;
  return (
    <ButtonGroup className="tools" label={t`Tools`}>
      {debugTools}
      {(setup.clerks > 0 || isPlain) && (
        <ToolButton
          label={t`Write [as tool]`}
          about={isPlain ? t`Add an entry to the leader’s log` : t`A client sets x to a new value`}
          run={() => apply(writeTool)}
        >
          <PencilLine aria-hidden />
        </ToolButton>
      )}
      <ToolButton label={t`Crash`} about={t`Crash ${usual}, or what you have picked`} run={() => apply(crashTool)}>
        <Zap aria-hidden />
      </ToolButton>
      <ToolButton
        label={t`Split [as tool]`}
        about={
          isJob
            ? t`Split the network: cut ${usual}, or what you have picked, off from the others`
            : t`Split the network: cut ${usual}, or what you have picked, off from the majority`
        }
        run={() => apply(partitionTool)}
      >
        <Scissors aria-hidden />
      </ToolButton>
      <ToolButton
        label={t`Heal [as tool]`}
        about={t`Repair the network, and restart what has crashed`}
        run={() => apply(healTool)}
      >
        <HeartPulse aria-hidden />
      </ToolButton>
      <ToolButton
        label={t`Add a bug`}
        about={t`Replace a rule by a well-known mistake`}
        opens="dialog"
        run={() => runAction(ADD_BUG_ACTION)}
      >
        <Bug aria-hidden />
      </ToolButton>
    </ButtonGroup>
  );
}

/** `run` returns the reason why the tool did nothing, or null on success. */
function ToolButton(props: {
  readonly label: string;
  readonly about: string;
  readonly opens?: 'dialog';
  readonly run: () => string | null | Promise<string | null>;
  readonly children: ReactNode;
}) {
  const { label, about, opens, run, children } = props;
  return (
    <Button
      className="tool"
      title={about}
      aria-haspopup={opens}
      onClick={async () => notifyUnavailable(label, await run())}
    >
      {children}
      {label}
    </Button>
  );
}

/** Performs a tool's commands. A paused run stays paused. Returns the reason if the tool is unavailable, otherwise null. */
async function apply(tool: ToolbarTool): Promise<string | null> {
  await session.settled(); // Waits, so that a second click sees the effect of the first.
  const state = pageStore.getState();
  if (state.world === null) return t`the engine is still starting`;
  const plan = tool(state.world, selectSelectedNode(state));
  if ('unavailable' in plan) return plan.unavailable;
  void session.performAll(plan.commands);
  return null;
}
