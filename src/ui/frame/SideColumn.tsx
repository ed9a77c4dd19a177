// The side column of a wide page: the details of the selection or the step, and then the tabs.
import { type ReactNode, useEffect, useRef } from 'react';
import { inEnglish, t } from '../../translations/translate.ts';
import { focusSource } from '../browser/focusSource.ts';
import { Inspector, StepPanel, ViewSlot } from '../lazy/LazyViews.tsx';
import { selectHasProblem } from '../store/problem.ts';
import { selectIsAskingWhy, selectIsStepOpen, selectScenario } from '../store/selectors.ts';
import { selectShared } from '../store/shared.ts';
import { type PageState, usePage } from '../store/store.ts';
import { selectIsStoryCovered } from '../store/storyPlace.ts';
import { sideTabs, type TabId } from '../store/tabs.ts';
import { openTab } from '../store/view.ts';
import { Tabs } from '../widgets/Tabs.tsx';
import { Pane, ProblemPanel, VIEWS } from './Panes.tsx';

const selectHasSelection = ({ selection }: PageState): boolean => selection !== null;
const selectSideTab = ({ sideTab }: PageState): TabId => sideTab;

export function SideColumn({ foot }: { readonly foot: ReactNode }): ReactNode {
  const hasSelection = usePage(selectHasSelection);
  const hasProblem = usePage(selectHasProblem);
  const isStepOpen = usePage(selectIsStepOpen);
  const isStoryCovered = usePage(selectIsStoryCovered);
  const shared = usePage(selectShared);
  const wanted = usePage(selectSideTab);
  const tabs = sideTabs(usePage(selectScenario).setup);
  const open = tabs.find(({ id }) => id === wanted) ?? tabs[0];

  const details = useRef<HTMLDivElement>(null);
  const isPickedByKey = useRef(false);
  useEffect(() => {
    if (hasSelection && isPickedByKey.current) details.current?.focus();
    isPickedByKey.current = false;
  }, [hasSelection]);

  return (
    <Pane id="side" foot={foot} stepAbove={isStepOpen && !hasProblem && !hasSelection ? open?.id : undefined}>
      <div className="side-column" data-shared={shared ? '' : undefined} data-tab={hasProblem ? 'findings' : open?.id}>
        {hasSelection && (
          <div className="side-details" ref={details} tabIndex={-1} data-focus-layer>
            <ViewSlot name={t`The inspector`} view={Inspector} />
          </div>
        )}
        <div
          className="side-main"
          inert={hasProblem && hasSelection}
          onKeyDownCapture={({ key, target }) => {
            const element = target as HTMLElement;
            const isPick = (key === 'Enter' || key === ' ') && focusSource() === 'key' && !element.isContentEditable;
            if (isPick) isPickedByKey.current = true;
          }}
        >
          {hasProblem && <ProblemPanel />}
          {!hasProblem && isStepOpen && <Step isHidden={hasSelection} />}
          {!hasProblem && open && (
            <Tabs name={t`The side column`} tabs={tabs} open={open.id} isCovered={isStoryCovered} onOpen={openTab}>
              <div className="panel" data-side-view={inEnglish(() => t(open.label))}>
                <ViewSlot name={t`The view "${t(open.label)}"`} view={VIEWS[open.id]} />
              </div>
            </Tabs>
          )}
        </div>
      </div>
    </Pane>
  );
}

/** A selection only hides the card, so that the focus can return to it. The picture of causes has a card of its own. */
function Step({ isHidden }: { readonly isHidden: boolean }): ReactNode {
  if (usePage(selectIsAskingWhy)) return null;
  return (
    <div className="side-step" hidden={isHidden}>
      <ViewSlot name={t`The step`} view={StepPanel} />
    </div>
  );
}
