// Lists the actions and settings that the search offers in a state of the page.
import type { Entry } from '../../../faq/entry.ts';
import { groupIds } from '../../../model/scenario/processes.ts';
import { SETUP_FIELDS } from '../../../model/scenario/setup.ts';
import { LANGUAGES, languageName } from '../../../translations/languages.ts';
import { currentLanguage, inEnglish, t } from '../../../translations/translate.ts';
import { OPTION_NAMES } from '../../../wording/scenario/optionNames.ts';
import { SETUP_OPTION_TEXTS, type SetupOptionText } from '../../../wording/scenario/setupOptions.ts';
import { type Action, runAction } from '../../actions/action.ts';
import { ACTION_GROUP_TITLES, offeredActions, shortcutOf } from '../../actions/registry.ts';
import { contextMenuFor, type MenuTarget, targetName } from '../../actions/targets.ts';
import { openArea } from '../../app/areas.ts';
import { chooseLanguage } from '../../app/language.ts';
import { session } from '../../app/pageSession.ts';
import { areaHasRun } from '../../store/areas.ts';
import { selectArea } from '../../store/selectors.ts';
import { type PageState, pageStore } from '../../store/store.ts';
import { type Result, resultOfEntry } from './result.ts';

type ActionResult = Result & { readonly keywords?: string | undefined };

export interface PaletteItems {
  /** Each action also has its English label, because the docs and most Raft terms are English. */
  readonly actions: readonly (Result & { readonly english: string })[];
  readonly settings: readonly Result[];
  /** The actions and settings, for the index. Each has the id of its result. */
  readonly entries: readonly Entry[];
}

export function paletteItems(state: PageState): PaletteItems {
  const english = new Map(inEnglish(() => actionResults(state)).map((one) => [one.id, one]));
  const actions = actionResults(state).map((one) => ({ ...one, english: english.get(one.id)?.label ?? one.label }));
  const actionEntries = actions.map(({ id, label, keywords = '', english: englishLabel }): Entry => {
    const words = `${keywords} | ${english.get(id)?.keywords ?? ''}`;
    return { kind: 'action', id, title: label, answer: '', wordings: `${englishLabel} | ${words}` };
  });
  const settings = settingResults();
  return { actions, settings, entries: [...actionEntries, ...settings.flatMap(({ entry }) => entry ?? [])] };
}

const actionResults = (state: PageState): ActionResult[] => [
  ...targetResults(state),
  ...pageResults(state),
  ...languageResults(state),
];

function targetResults(state: PageState): Result[] {
  const { world, selection } = state;
  if (!world) return [];
  const groups = world.setup.shards > 0 ? groupIds(world.processes) : [];
  const targets: MenuTarget[] = [
    ...(selection ? [selection] : []),
    ...groups.map((group) => ({ kind: 'group', group }) as const),
    { kind: 'cluster' },
  ];
  const results = targets.flatMap((target) =>
    contextMenuFor(world, target).flatMap(({ actions }) =>
      actions.map(
        (action): Result => ({
          id: `${target.kind === 'group' ? target.group : target.kind}-${action.id}`,
          kind: targetName(target),
          label: action.fullLabel,
          key: shortcutOf(action, state),
          unavailable: action.unavailable,
          run: () => void session.perform(action.command),
        }),
      ),
    ),
  );
  // Removes duplicates, because a server's menu also contains its group's actions.
  const labels = results.map(({ label }) => label);
  return results.filter(({ label }, i) => labels.indexOf(label) === i);
}

/** Build hides the loaded run, so an action on that run first returns to it. */
async function runInSight(action: Action): Promise<void> {
  const state = pageStore.getState();
  if (action.group !== 'page' && !areaHasRun(selectArea(state))) await openArea(state.runArea);
  runAction(action);
}

function pageResults(state: PageState): ActionResult[] {
  return offeredActions(state)
    .filter(({ isHidden }) => !isHidden)
    .map((action) => ({
      id: action.id,
      kind: t(ACTION_GROUP_TITLES[action.group]),
      label: t(action.label),
      key: shortcutOf(action, state),
      unavailable: action.unavailable?.(state) ?? null,
      run: () => void runInSight(action),
    }));
}

/** Returns a result for each other language, labelled in that language. Its tag and its translated name also match. */
function languageResults(state: PageState): ActionResult[] {
  const names = new Intl.DisplayNames(currentLanguage(), { type: 'language' });
  return LANGUAGES.filter((language) => language !== state.language).map((language) => ({
    id: `language-${language}`,
    kind: t`Language`,
    label: languageName(language),
    keywords: [t`Language`, t`change the language | translation`, language, names.of(language)].join(' | '),
    language,
    run: () => void chooseLanguage(language),
  }));
}

function settingResults(): Result[] {
  return SETUP_FIELDS.map((setting) => {
    const { label, hint }: SetupOptionText = SETUP_OPTION_TEXTS[setting];
    const { name } = OPTION_NAMES[setting];
    const entry: Entry = {
      kind: 'setting',
      id: `setting-${setting}`,
      title: t(label),
      answer: hint ? t(hint) : '',
      wordings: [setting, `${t(name)} ${t`Setting`}`, inEnglish(() => t(name))].join(' | '),
    };
    const run = () => pageStore.setState({ dialog: 'settings', sought: { setting } });
    return { ...resultOfEntry(entry), id: entry.id, run };
  });
}
