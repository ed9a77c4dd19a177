// Watches a trial, and applies `vacuityRules.ts` to the checks of its script that pass.
import type { NodeId, StepIndex } from '../../model/base/ids.ts';
import type { Event, EventOf } from '../../model/event.ts';
import { isAsWritten, isInHistory, nextStatement, type ScriptFailure } from '../../model/scenario/director.ts';
import type { CheckAction, Vacuity, VacuousCheck } from '../../model/scenario/vacuousCheck.ts';
import type { World } from '../../model/world.ts';
import {
  type Aftermath,
  type Fault,
  findEarlierElection,
  findMissingLeader,
  findTrueBeforeFault,
  isFault,
  judgeEarlyCheck,
  judgePassedCheck,
} from './vacuityRules.ts';

/** `end` is null until the next command. */
type OpenAftermath = Pick<Aftermath, 'command' | 'before'> & { end: World | null };

interface Pass {
  readonly line: number;
  readonly world: World;
  readonly vacuity: Vacuity | null;
  /** Null unless the latest command came from the script. */
  readonly aftermath: OpenAftermath | null;
}

interface Played {
  readonly world: World;
  readonly failures: readonly ScriptFailure[];
  readonly lastCheck: StepIndex | null;
}

interface VacuityWatcher {
  onStep(events: readonly Event[], before: World, after: World): void;
  /** Has at most one check for each line, in the order of the text. */
  results(trial: Played): VacuousCheck[];
}

/** A check in a loop is judged by its last round. None is judged after a failure or a command by hand. */
export function watchVacuousChecks(): VacuityWatcher {
  const passes = new Map<CheckAction, Pass>();
  const calls = { lineSteps: new Map<NodeId, StepIndex>(), startWorlds: new Map<NodeId, World>() };
  let aftermath: OpenAftermath | null = null;
  let lastPass: Pass | null = null;
  let fault: Fault | null = null;

  function onCommand(command: EventOf<'CommandPerformed'>, before: World): void {
    const [client] = command.nodes;
    if (command.command.type === 'call' && client) calls.lineSteps.set(client, command.step);
    if (isFault(command, before)) fault = command.line > 0 ? { line: command.line, before } : null;
    if (aftermath) aftermath.end ??= before;
    const first = aftermath?.command.at === command.at ? aftermath.before : before;
    aftermath = command.line > 0 ? { command, before: first, end: null } : null;
  }

  function onPass(before: World, world: World): void {
    const { line = 0, action } = nextStatement(before.director, before.script) ?? {};
    if (action?.do !== 'await' && action?.do !== 'expect') return;
    if (!isAsWritten(world.director)) return void passes.delete(action);
    const vacuity =
      judgePassedCheck(action.condition, before, world, calls) ??
      findEarlierElection(action.condition, world, aftermath?.command) ??
      findTrueBeforeFault(action.condition, world, fault);
    lastPass = { line, world, aftermath, vacuity };
    passes.set(action, lastPass);
  }

  /** Only the checks since the last command before the last check can be too early, once the script is over. */
  function judgeTiming({ condition }: CheckAction, pass: Pass, { world, lastCheck }: Played): Vacuity | null {
    if (world.director.frames.length > 0 || lastPass?.world.step !== lastCheck) return null;
    if (pass.aftermath !== lastPass.aftermath || pass.aftermath?.command.at !== pass.world.now) return null;
    const end = pass.aftermath.end ?? world;
    return judgeEarlyCheck(condition, pass.world, { ...pass.aftermath, lastChecked: lastPass.world, end });
  }

  return {
    onStep(events, before, after) {
      // Most steps run no line, begin no request and inject no fault.
      const { director, operations, nemesis, script } = before;
      if (after.director === director && after.operations === operations && after.nemesis === nemesis) return;
      if (isInHistory(director, script)) return;
      for (const event of events) {
        if (event.type === 'CommandPerformed') onCommand(event, before);
        else if (event.type === 'OperationCalled') calls.startWorlds.set(event.operation.clerk, after);
        else if (event.type === 'AwaitEnded' || event.type === 'ExpectationHeld') onPass(before, after);
        // The checks above a caption or a stop are meant for that moment, whatever follows.
        else if (event.type === 'NoteShown' || event.type === 'StopReached') lastPass = null;
      }
    },
    results(trial) {
      const failedLines = new Set(trial.failures.map(({ line }) => line));
      const byLine = new Map<number, VacuousCheck>();
      for (const [action, pass] of passes) {
        const { line } = pass;
        const vacuity =
          pass.vacuity ?? judgeTiming(action, pass, trial) ?? findMissingLeader(action.condition, pass.world);
        if (vacuity && !failedLines.has(line) && !byLine.has(line)) byLine.set(line, { line, action, vacuity });
      }
      return [...byLine.values()].sort((a, b) => a.line - b.line);
    },
  };
}
