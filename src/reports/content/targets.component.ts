import { measuresOf, measures as missionMeasures } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatNumber, formatShare } from '#kit/base/numbers.ts';
import { sumShort } from '#register/public.ts';
import { both, type Measure, noText, type Settings, type Target } from '../core/rules.ts';
import { headlineChoices } from './headline-choices.component.ts';
import { targetWords as w } from './period.messages.ts';

/** The figures that can be given a target. Totals with confidential values cannot. */
export const targetChoices: ReadonlyMap<string, Said> = new Map(
  [...headlineChoices].filter(([key]) => !key.endsWith('-all')),
);

const amountKeys = [
  'turnover',
  'round',
  ...measuresOf.event_abroad.filter((name) => !missionMeasures[name].unit).map((name) => `mission-${name}`),
];

function targetText(one: Target): Said {
  const isAmount = 'measure' in one && amountKeys.includes(one.measure);
  return both((lang) =>
    isAmount ? sumShort(String(Math.round(100 * one.target)), 'money', lang) : formatNumber(one.target, lang),
  );
}

/** Rounded down, so that a target that is missed never reads 100 %. */
function reachedText(result: number | null | undefined, target: number): Said {
  if (typeof result !== 'number') return noText;
  return both((lang) => formatShare(100 * Math.floor((100 * result) / target), lang));
}

function qualified(text: Said, basis: Said | undefined): Said {
  return basis?.fr ? both((lang) => `${text[lang]} (${basis[lang]})`) : text;
}

function rowOf(one: Target, measures: readonly Measure[]): Said[] {
  if ('name' in one) {
    const { result } = one;
    const text =
      result === null
        ? w.unknown
        : qualified(
            both((lang) => formatNumber(result, lang)),
            w.declared,
          );
    return [one.name, targetText(one), text, reachedText(result, one.target)];
  }
  const label = targetChoices.get(one.measure) ?? noText;
  const { display, basis, isYearly } = measures.find(({ key }) => key === one.measure) ?? {};
  if (display?.kind !== 'figure' || !display.text) return [label, targetText(one), w.unknown, noText];
  // A year's figure does not say how much of a shorter period's target was reached.
  const reached = isYearly ? noText : reachedText(display.value, one.target);
  return [label, targetText(one), qualified(display.text, basis), reached];
}

/** The measures, each with its target beside it, and the table of all targets. A hidden section gives no result. */
export function withTargets(
  measures: readonly Measure[],
  settings: Settings,
  day: string,
): readonly Measure[] {
  const { targets = [], hiddenSections } = settings;
  if (targets.length === 0) return measures;
  const shown = measures.filter((one) => !hiddenSections.includes(one.section));
  const table: Measure = {
    key: 'targets',
    section: 'targets',
    label: w.label,
    display: { kind: 'table', head: w.head, rows: targets.map((one) => rowOf(one, shown)) },
    note: { definition: w.definition, perimeter: w.perimeter, source: w.source, coverage: noText, day },
  };
  const withOwnTarget = (measure: Measure): Measure => {
    const own = targets.find((one) => 'measure' in one && one.measure === measure.key);
    return own ? { ...measure, target: both((lang) => w.beside[lang](targetText(own)[lang])) } : measure;
  };
  return [table, ...measures.map(withOwnTarget)];
}
