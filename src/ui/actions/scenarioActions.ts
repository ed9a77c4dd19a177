// Actions that begin another run in Play.
import { later } from '../../translations/translate.ts';
import { openArea } from '../app/areas.ts';
import { openDefaultRun } from '../app/openDefaultRun.ts';
import { openDialog, openScriptMenu } from '../store/view.ts';
import type { Action } from './action.ts';

export const NEW_CLUSTER_ACTION: Action = {
  id: 'new-cluster',
  group: 'page',
  label: later`New cluster`,
  run: () => void openDefaultRun('play'),
};

export const ALL_SCENARIOS_ACTION: Action = {
  id: 'all-scenarios',
  group: 'page',
  label: later`Search all scenarios`,
  run: () => openDialog('scenarios'),
};

export const WRITE_SCENARIO_ACTION: Action = {
  id: 'write-scenario',
  group: 'page',
  label: later`Write or open a scenario`,
  run: () => void openArea('play').then(openScriptMenu),
};

export const SCENARIO_ACTIONS: readonly Action[] = [NEW_CLUSTER_ACTION, ALL_SCENARIOS_ACTION, WRITE_SCENARIO_ACTION];
