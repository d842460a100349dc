// The territories' companies, jobs and funds as bars, in all and per inhabitant.
import type { Value } from '#kit/blocks/value.ts';
import { inBoth, inhabitantsOf, type ShownFinding } from '#register/public.ts';
import { isRead, lacksPerimeter } from '../model/member.rules.ts';
import { measureName, yearSpan } from '../model/messages.ts';
import type { Total } from '../model/summary.rules.ts';
import { barWords } from './messages.ts';
import type { Territory } from './network.rules.ts';

const comparedMeasures = ['companies', 'jobs', 'raised'] as const;
type Compared = (typeof comparedMeasures)[number];

/** A site's figures are for the perimeter that it publishes. A spreadsheet's are for the label's, or else for its carrier's. */
function inhabitantsIn({ member, label }: Territory): number | null {
  if (member && isRead(member)) return inhabitantsOf(member.content?.parts?.perimeter ?? []) || null;
  return inhabitantsOf(label?.places ?? []) || label?.epci?.population || null;
}

interface Bar {
  readonly territory: Territory;
  readonly total: Total;
  readonly value: number;
}

/** An amount per inhabitant is rounded to the euro, unless it is less. */
function barValue({ total, value }: Bar): Value {
  const precision = total.inBrackets ? 'atLeast' : 'exact';
  if (total.measure !== 'raised')
    return { precision, amount: value, unit: 'number', decimals: value < 100 ? 1 : 0 };
  return { precision, amount: value < 100 ? value : Math.round(value / 100) * 100, unit: 'cents' };
}

function barsOf(
  territories: readonly Territory[],
  measure: Compared,
  isRatio: boolean,
  { year, day }: { readonly year: number; readonly day: string },
): ShownFinding[] {
  const bars = territories
    .flatMap((territory): Bar | [] => {
      const total = territory.figures[measure];
      const base = isRatio ? inhabitantsIn(territory) : 1;
      const scale = isRatio && measure !== 'raised' ? 100_000 : 1;
      return total && base ? { territory, total, value: (total.value * scale) / base } : [];
    })
    .sort((a, b) => b.value - a.value);
  if (bars.length < 2) return [];
  const years = bars.flatMap(({ total: { figureYears: own } }) => (own ? [own.first, own.last] : []));
  const span = years.length > 0 && yearSpan({ first: Math.min(...years), last: Math.max(...years) });
  const unbounded = bars.filter((one) => lacksPerimeter(one.territory.member));
  const w = barWords;
  const items = bars.map((bar) => ({
    label: bar.territory.name,
    value: barValue(bar),
    isHighlighted: bar.value === bars[0]?.value,
  }));
  return [
    {
      sentence: inBoth((lang) =>
        [measureName(measure, year, lang), isRatio && w[measure === 'raised' ? 'each' : 'per100k'][lang]]
          .filter(Boolean)
          .join(' '),
      ),
      values: {},
      caption: inBoth((lang) =>
        [w.knownFor[lang](bars.length, territories.length), span].filter(Boolean).join(', '),
      ),
      picture: { kind: 'bars', items },
      caveat:
        unbounded.length === 0
          ? null
          : inBoth((lang) =>
              w.wholeDirectory[lang](unbounded.map((one) => one.territory.name[lang]).join(', ')),
            ),
      note: { definition: w.definition, perimeter: w.perimeter, source: w.source, day },
    },
  ];
}

/** A figure that fewer than two territories have is left out. `year` is that of the funds raised. */
export function comparisonBars(territories: readonly Territory[], year: number, day: string): ShownFinding[] {
  return [false, true].flatMap((isRatio) =>
    comparedMeasures.flatMap((measure) => barsOf(territories, measure, isRatio, { year, day })),
  );
}
