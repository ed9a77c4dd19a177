// The inspector panel for a network link, with sliders for loss, duplication and delay.
import { useEffect, useState } from 'react';
import type { LinkRule } from '../../../model/scenario/command.ts';
import { linkRule, type World } from '../../../model/world.ts';
import { t } from '../../../translations/translate.ts';
import { msRangeText, percentText } from '../../../wording/text/amounts.ts';
import { selectorForId } from '../../actions/action.ts';
import type { TargetActionId } from '../../actions/targets.ts';
import { session } from '../../app/pageSession.ts';
import { ActionRow } from './ActionRow.tsx';
import { type Fact, FactList, fact, multiValueFact, PanelHeader } from './Facts.tsx';
import { yesOrNo } from './phrases.ts';

export function LinkPanel(props: {
  readonly from: string;
  readonly to: string;
  readonly world: World;
  readonly before: World | null;
}) {
  const { from, to, world, before } = props;
  const rule = linkRule(world, from, to);
  const set = (change: {
    readonly loss?: number;
    readonly duplicate?: number;
    readonly latency?: readonly [number, number];
  }) =>
    void session.perform({
      type: 'link',
      from: [selectorForId(from)],
      to: [selectorForId(to)],
      both: true,
      loss: change.loss ?? null,
      duplicate: change.duplicate ?? null,
      latency: change.latency ?? null,
    });
  return (
    <>
      <PanelHeader name={`${from} – ${to}`} phrase={t`link [as network link]`} />
      <ActionRow target={{ kind: 'link', from, to }} ids={linkActionIds(world, from, to)} />
      <FactList
        facts={linkFacts(world, from, to)}
        before={before && before !== world ? linkFacts(before, from, to) : null}
      />
      <div className="sliders">
        <Slider
          label={t`Lose [as slider]`}
          value={rule.loss}
          max={1000}
          step={50}
          text={percentText}
          onSet={(loss) => set({ loss })}
        />
        <Slider
          label={t`Duplicate [as slider]`}
          value={rule.duplicate}
          max={1000}
          step={50}
          text={percentText}
          onSet={(duplicate) => set({ duplicate })}
        />
        <Slider
          label={t`Slow down by`}
          value={Math.max(0, rule.latency[0] - world.link.latency[0])}
          max={300}
          step={10}
          text={(ms) => `${ms} ms`}
          onSet={(ms) => set({ latency: [world.link.latency[0] + ms, world.link.latency[1] + ms] })}
        />
        <p className="secondary">{t`The sliders change both directions.`}</p>
      </div>
    </>
  );
}

/** A narrow panel has room only for the first buttons, so a cut link begins with Restore. */
function linkActionIds(world: World, from: string, to: string): TargetActionId[] {
  const cuts = ['cut', 'cut-back', 'cut-both'] as const;
  return linkRule(world, from, to).cut || linkRule(world, to, from).cut ? ['mend', ...cuts] : [...cuts, 'mend'];
}

/** Calls `onSet` only on release, so that one drag adds one line to the scenario. */
function Slider(props: {
  readonly label: string;
  readonly value: number;
  readonly max: number;
  readonly step: number;
  readonly text: (value: number) => string;
  readonly onSet: (value: number) => void;
}) {
  const { label, value, max, step, text, onSet } = props;
  const [held, setHeld] = useState<number | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the dragged value is over when the world's value changes
  useEffect(() => setHeld(null), [value]);
  const shown = held ?? value;
  const release = () => {
    if (held !== null && held !== value) onSet(held);
  };
  return (
    <label className="slider">
      <span>{label}</span>
      <input
        type="range"
        min={0}
        max={max}
        step={step}
        value={shown}
        aria-valuetext={text(shown)}
        onChange={(change) => setHeld(change.target.valueAsNumber)}
        onPointerUp={release}
        onKeyUp={release}
        onBlur={release}
      />
      <span className="number">{text(shown)}</span>
    </label>
  );
}

export function linkFacts(world: World, from: string, to: string): Fact[] {
  const there = linkRule(world, from, to);
  const back = linkRule(world, to, from);
  return [
    twoWayFact(t`cut [as state of a link]`, from, to, there, back, (rule) => yesOrNo(rule.cut)),
    twoWayFact(t`latency`, from, to, there, back, (rule) => msRangeText(rule.latency)),
    twoWayFact(t`lost [as share of messages]`, from, to, there, back, (rule) => percentText(rule.loss)),
    twoWayFact(t`duplicated [as share of messages]`, from, to, there, back, (rule) => percentText(rule.duplicate)),
    fact(
      t`in flight`,
      world.bus.filter((e) => (e.from === from && e.to === to) || (e.from === to && e.to === from)).length,
    ),
    ...pendingFailureFacts(world, from, to),
  ];
}

/** Counts the failed labrpc calls on this link whose callers are still waiting. */
function pendingFailureFacts({ labrpc }: World, from: string, to: string): Fact[] {
  if (!labrpc) return [];
  const theirs = labrpc.failed.filter(
    ({ caller, server }) => (caller === from && server === to) || (caller === to && server === from),
  );
  return [fact(t`failed calls still waiting`, theirs.length)];
}

/** Returns a fact with one value if both directions agree, otherwise with a value for each direction. */
function twoWayFact(
  label: string,
  from: string,
  to: string,
  there: LinkRule,
  back: LinkRule,
  text: (rule: LinkRule) => string,
): Fact {
  const [a, b] = [text(there), text(back)];
  if (a === b) return fact(label, a);
  return multiValueFact(label, [
    [`${from} → ${to}`, a],
    [`${to} → ${from}`, b],
  ]);
}
