import { valueText } from '#kit/blocks/value.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { findingItems, keptFindings, remarkText, sentenceOf } from '#register/public.ts';
import { both, type Measure, noText } from '../core/rules.ts';
import type { YearData } from './queries.ts';

/** The findings that the team keeps. They are counted today, so a report about a year before last has none. */
export async function findingMeasures(ctx: Ctx, { year, today }: YearData): Promise<Measure[]> {
  if (year < Number(today.slice(0, 4)) - 1) return [];
  return (await keptFindings(ctx)).map(
    (finding): Measure => ({
      key: `finding-${finding.key}`,
      section: 'findings',
      label: both((lang) => sentenceOf(finding, lang)),
      display: {
        kind: 'chart',
        shape: finding.picture.kind,
        bars: findingItems(finding.picture).map(({ path, value, ...bar }) => ({
          ...bar,
          value: value.amount ?? 0,
          unit: value.unit,
          text: both((lang) => valueText(value, lang)),
        })),
      },
      basis: both((lang) => remarkText(finding, lang)),
      isIncomparable: true,
      note: { ...finding.note, coverage: noText },
    }),
  );
}
