// The page's state: what the engine said about the run, and what the user sees of it.

import { createContext, type ReactNode, useContext } from 'react';
import { useStore } from 'zustand';
import { subscribeWithSelector } from 'zustand/middleware';
import { createStore } from 'zustand/vanilla';
import type { EventRef, GroupId, ShardId } from '../../model/base/ids.ts';
import { type LogIndex, type MessageId, NEVER, type NodeId, type StepIndex, type Tick } from '../../model/base/ids.ts';
import { emptyList, type List } from '../../model/base/list.ts';
import type { Drawing } from '../../model/drawing/drawing.ts';
import type { Event } from '../../model/event.ts';
import type { Operation } from '../../model/kv/operation.ts';
import type { UserRuleId } from '../../model/raft/userRule.ts';
import type { RecordedProblem, RecordedRun } from '../../model/recordedRun.ts';
import type { Breakpoint } from '../../model/scenario/breakpoint.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { DEFAULT_SETUP, type SetupField } from '../../model/scenario/setup.ts';
import type { RunStory } from '../../model/story.ts';
import type { BranchInfo, Milestone, UndoneCommand } from '../../model/timeline.ts';
import type { World } from '../../model/world.ts';
import type { Language } from '../../translations/languages.ts';
import type { Untranslated } from '../../translations/translate.ts';
import type { LinearizabilityResult } from '../../wire/protocol.ts';
import type { AreaId, TestTabId } from './areas.ts';
import type { DebugScreen, Screen } from './screen.ts';
import type { SharedMoment } from './sharedMoment.ts';
import type { TabId } from './tabs.ts';
import { NO_TEXTS, type TextEdit, type TextHistory } from './texts.ts';

/** Entries that a table has folded into one cell of a server's log. */
export interface Fold {
  readonly node: NodeId;
  readonly first: LogIndex;
  readonly last: LogIndex;
}

/** An item that the user has selected. The inspector shows its details, and the other views highlight it. */
export type Selection =
  | { readonly kind: 'node'; readonly id: NodeId }
  | { readonly kind: 'message'; readonly id: MessageId }
  /** `fold` is the list from which the entry was picked. */
  | { readonly kind: 'entry'; readonly node: NodeId; readonly index: LogIndex; readonly fold?: Fold }
  | ({ readonly kind: 'fold' } & Fold)
  | { readonly kind: 'snapshot'; readonly node: NodeId }
  /** A server's key/value store, or one key of it. */
  | { readonly kind: 'store'; readonly node: NodeId; readonly key?: string }
  | { readonly kind: 'shard'; readonly shard: ShardId }
  /** A group of a sharded store, or its controller. */
  | { readonly kind: 'group'; readonly group: GroupId }
  | { readonly kind: 'operation'; readonly offset: number }
  /** Opens the picture of the event's causes. With `lost`, it shows what happens without that message. */
  | { readonly kind: 'event'; readonly ref: EventRef; readonly lost?: MessageId }
  | { readonly kind: 'link'; readonly from: NodeId; readonly to: NodeId };

/** The item under the pointer. A mention in a lesson's text can refer to several items. */
export type HoverTarget = Selection | { readonly kind: 'several'; readonly things: readonly Selection[] };

/** A short message of the page to its user. */
export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'warning' | 'error';
  readonly title: string;
  readonly detail: string;
  readonly action: { readonly label: string; readonly run: () => void } | null;
  /** The notice isn't about the run, so it stays when an edit of the script replaces the run. */
  readonly outlastsEdits?: true;
  /** The notice has no time limit, and the user's next key or click doesn't dismiss it. */
  readonly isPersistent?: true;
}

/** An error screen that replaces the page's main part. Its texts are translated when shown, because the language can change. */
export interface FatalError {
  readonly title: Untranslated;
  readonly detail: () => string;
  readonly actions: readonly { readonly label: Untranslated; readonly run: () => void }[];
}

export type DialogId =
  | 'bug'
  | 'code'
  | 'compare'
  | 'grade'
  | 'handIn'
  | 'help'
  | 'job'
  | 'palette'
  | 'rule'
  | 'scenarios'
  | 'settings'
  | 'share'
  | 'print'
  | 'until'
  | 'work';

/** What the search has asked a view to show. */
export type Sought =
  { readonly exercise: UserRuleId } | { readonly setting: SetupField } | { readonly script: 'text' | 'menu' };

/** The reader's answer and hints at the lesson stop with the number `stop`. */
export interface LessonHelp {
  readonly stop: number;
  /** The 0-based index of the chosen answer, or null. */
  readonly choice: number | null;
  /** How many hints are shown. */
  readonly hints: number;
  /** The reader has picked another answer than their first. `choice` is still the first, because only that counts. */
  readonly hasPickedAgain?: true;
}

/** The reader's first try at a question or goal. Choices are 0-based indexes. */
export interface CountedTry {
  readonly isGivenUp: boolean;
  /** The reader has just made this try, and has neither left its stop nor gone back since. */
  readonly isNew: boolean;
  readonly choice: number | null;
  /** The right choice in the run in which the reader chose, which can differ from the run shown. Null until it's known. */
  readonly right: number | null;
}

/**
 * What the page knows of the reader's first tries. unread: nothing yet. read: what is stored. checking: the grader is
 * looking for missing verdicts. failed: it couldn't find them all.
 */
export type TriesStatus = 'unread' | 'read' | 'checking' | 'failed';

export const NO_LESSON_HELP: LessonHelp = { stop: 0, choice: null, hints: 0 };

/** The panels around a run: the cluster, the view below it, and the side column. */
export type PanelId = 'stage' | 'view' | 'side';

/** `system` follows the device's light or dark setting. */
export type Theme = 'light' | 'dark' | 'system';

/** A linearizability verdict with the operations that were checked. `applicableVerdict` says whether it still holds. */
export interface JudgedHistory {
  readonly of: List<Operation>;
  readonly judgement: LinearizabilityResult;
}

export interface PageState extends RunStory {
  // ---- state that comes from the engine
  /** The scenario that runs, without the user's commands on the current branch (those are in `branches`). */
  readonly scenario: Scenario;
  /** The id of the preset that the scenario came from, or null. */
  readonly preset: string | null;
  /** The area that keeps the run. The screen shows another one while that has no run, or still waits for its own. */
  readonly runArea: AreaId;
  /** True if the run is the lesson editor's preview. Learn then opens with the editor. */
  readonly isPreview: boolean;
  /** The version of the text that the run was last given. Null if the run was opened or set up in another way. */
  readonly lastEdit: TextEdit | null;
  readonly world: World | null;
  /** The previously shown world, used to highlight changes. Null after going back in time. */
  readonly before: World | null;
  /** False while the engine is still seeking to the requested moment. */
  readonly hasArrived: boolean;
  /** The number of simulation steps up to the current moment. */
  readonly step: StepIndex;
  /** The virtual time of the next step, in ms; NEVER if there is no next step. */
  readonly nextAt: Tick;
  /** The next event in the cluster, if the engine sees one in the next steps. */
  readonly nextEvent: Event | null;
  /** How far the branch shown has been run. */
  readonly headStep: StepIndex;
  readonly headTick: Tick;
  /** A hash of the current world; null until `session.fingerprint()` or a seek has computed it. */
  readonly fingerprint: string | null;
  /** The last few thousand events up to the current moment, oldest first. */
  readonly events: readonly Event[];
  /** The current branch's milestones (elections, commits, crashes, ...), in order. */
  readonly milestones: readonly Milestone[];
  readonly branches: readonly BranchInfo[];
  readonly branch: number;
  readonly canUndo: boolean;
  /** The redo stack of undone commands. */
  readonly undone: readonly UndoneCommand[];
  /** The engine has been working on one request for a while. */
  readonly busy: boolean;
  /** A MapReduce job is about to replace the run. Its book can take seconds to download. */
  readonly isLoadingJob: boolean;
  /** The latest linearizability verdict from the background worker. */
  readonly history: JudgedHistory | null;
  // ---- recordings of other people's Raft
  /** What Debug shows when the user returns to it. */
  readonly lastDebugScreen: DebugScreen;
  /** The open recording; null if the run is a simulated scenario. */
  readonly recording: RecordedRun | null;
  /** The recording's problem that the page points at. */
  readonly problem: RecordedProblem | null;
  /** The moment from which the simulator continued the recording; null if the recording itself is shown. */
  readonly continuedFrom: { readonly step: StepIndex; readonly at: Tick } | null;
  /** A file that is being read, and how much of that is done, from 0 to 1. */
  readonly opening: { readonly name: string; readonly share: number } | null;
  // ---- what the user sees
  /** The virtual time that is drawn, in ms. It has a fraction during playback. */
  readonly shownAt: number;
  readonly playing: boolean;
  /** Describes the target of a running search or long seek; null if none is running. */
  readonly searching: string | null;
  readonly breakpoints: readonly Breakpoint[];
  /** Virtual ms per wall ms: 1 to 1/1000. */
  readonly speed: number;
  readonly selection: Selection | null;
  /** The event that Events points at. `selectMarkedEvent` says whether that still applies. */
  readonly markedEvent: EventRef | null;
  readonly hover: HoverTarget | null;
  /** The key that a job's table follows, as typed. While it's empty, the table follows a frequent key. */
  readonly followedKey: string;
  readonly theme: Theme;
  /** Whether the shortcuts of one character work. */
  readonly hasCharacterKeys: boolean;
  readonly isEditorInSight: boolean;
  readonly language: Language;
  /** What fills the page. */
  readonly screen: Screen;
  /** The reader's own drawing. It outlasts a visit to another kind of sheet. */
  readonly drawing: Drawing | null;
  readonly tab: TabId;
  /** The open tab of a wide page's side column. */
  readonly sideTab: TabId;
  /** On a wide page, the panel of the step is open beside the view `tab`. */
  readonly isStepOpen: boolean;
  /** The user has asked for the view `tab`, so an upright phone shows it below the cluster. */
  readonly wantsDetails: boolean;
  /** The maximized panel, or null. */
  readonly large: PanelId | null;
  /** Build's open tab while the screen is `test`. */
  readonly testTab: TestTabId;
  readonly lessonHelp: LessonHelp;
  /** What counts for the question or goal shown. Null while the reader's first try is still to come. */
  readonly firstTry: CountedTry | null;
  readonly triesStatus: TriesStatus;
  /** How many tries work files have added. When it changes, the lesson shown reads its tries again. */
  readonly loadedTries: number;
  /** The number of moves in progress that aren't the reader's, such as a link that opens or an embedding page's command. */
  readonly outsideMoves: number;
  /** The lesson stop from which the reader last dragged the picture back. `selectRewoundFrom` says whether that still applies. */
  readonly rewoundFrom: {
    readonly world: World;
    /** The whole page at that stop. */
    readonly page: PageState;
    /** The reader has clicked a line of the story, which can lie anywhere before the stop. */
    readonly isByStory: boolean;
  } | null;
  /** The script that the user has edited last. */
  readonly draft: string | null;
  readonly texts: TextHistory;
  /** Whether the browser tab saves its runs for a reload. Null until the code for that has started, or failed to load. */
  readonly keepsRuns: boolean | null;
  readonly notices: readonly Notice[];
  readonly fault: FatalError | null;
  readonly dialog: DialogId | null;
  /** Whether a lecturer has blanked the screen. Playback then stands still, although `playing` stays true. */
  readonly isBlank: boolean;
  readonly sought: Sought | null;
  /** The open context menu, set by `openMenu`. */
  readonly contextMenu: ReactNode;
  /** A link with code that its reader hasn't allowed yet. */
  readonly linkWithCode: string | null;
  /** Set if the run came from a link with commands or notes by hand. Read it with `selectShared`. */
  readonly shared: SharedMoment | null;
}

/** The placeholder scenario until the first scenario is loaded. */
export const BLANK_SCENARIO: Scenario = { version: 1, title: '', setup: DEFAULT_SETUP, script: [], userCommands: [] };

/** Creates a store with the initial state. Only a session writes the fields that come from the engine. */
export const createPageStore = () =>
  createStore<PageState>()(
    subscribeWithSelector(
      (): PageState => ({
        scenario: BLANK_SCENARIO,
        preset: null,
        runArea: 'play',
        isPreview: false,
        lastEdit: null,
        world: null,
        before: null,
        hasArrived: true,
        step: 0,
        nextAt: NEVER,
        nextEvent: null,
        headStep: 0,
        headTick: 0,
        fingerprint: null,
        events: [],
        milestones: [],
        story: null,
        episodes: emptyList(),
        lastEpisode: null,
        branches: [],
        branch: 0,
        canUndo: false,
        undone: [],
        busy: false,
        isLoadingJob: false,
        history: null,
        lastDebugScreen: { kind: 'debugStart' },
        recording: null,
        problem: null,
        continuedFrom: null,
        opening: null,
        shownAt: 0,
        playing: false,
        searching: null,
        breakpoints: [],
        speed: 1 / 20,
        selection: null,
        markedEvent: null,
        hover: null,
        followedKey: '',
        theme: 'system',
        hasCharacterKeys: true,
        isEditorInSight: false,
        language: 'en',
        screen: { kind: 'play' },
        drawing: null,
        tab: 'logs',
        sideTab: 'story',
        isStepOpen: false,
        wantsDetails: false,
        large: null,
        testTab: 'labs',
        lessonHelp: NO_LESSON_HELP,
        firstTry: null,
        triesStatus: 'unread',
        loadedTries: 0,
        outsideMoves: 0,
        rewoundFrom: null,
        draft: null,
        texts: NO_TEXTS,
        keepsRuns: null,
        notices: [],
        fault: null,
        dialog: null,
        isBlank: false,
        sought: null,
        contextMenu: null,
        linkWithCode: null,
        shared: null,
      }),
    ),
  );

export type PageStore = ReturnType<typeof createPageStore>;

export const pageStore = createPageStore();

/** Gives components their store. Only a comparison of two runs provides stores other than `pageStore`. */
export const StoreContext = createContext<PageStore>(pageStore);

export const usePageStore = (): PageStore => useContext(StoreContext);

/** A part of the page's state; renders again when that part is another object. Pass selectors that are module constants. */
export function usePage<T>(selector: (state: PageState) => T): T {
  return useStore(usePageStore(), selector);
}
