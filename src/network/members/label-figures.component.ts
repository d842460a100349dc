import type { Lang, Said } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReportedFigure, Visit } from '#kit/http/visit.ts';
import { fullAddress } from '../model/member.rules.ts';
import { definitionTexts, measureNames, totalDetail, valueText } from '../model/messages.ts';
import { type Measure, measures } from '../model/summary.rules.ts';
import { shownTotals } from '../model/totals.rules.ts';
import { exampleTerritoryId } from '../reading/example-territory.queries.ts';
import { fictitiousOnly, sourceNames } from './messages.ts';
import { memberOfLabel } from './queries.ts';
import { sourceOf } from './status.rules.ts';

const yearsShown = 4;
const directoryCounts: readonly Measure[] = ['organisations', 'companies'];

const inBoth = (text: (lang: Lang) => string): Said => ({ fr: text('fr'), en: text('en') });

/** The figures of the territory that is linked to this label, for its follow-up. */
export async function labelFigures({ ctx, site, lang }: Visit, slug: string): Promise<ReportedFigure[]> {
  const member = await memberOfLabel(ctx, slug);
  if (!member?.content || !member.readAt) return [];
  const [url, readOn] = [fullAddress(member.url, site.publicUrl), civilDay(member.readAt)];
  // The example's territory is read without its real organisations, so its counts would contradict its directory.
  const isPartial = member.id === exampleTerritoryId;
  // A year whose jobs are all carried over from earlier ones adds nothing.
  const totals = shownTotals(member.content).filter(
    ({ year, figureYears }) => year === null || figureYears?.last === year,
  );
  return measures
    .filter((measure) => !isPartial || !directoryCounts.includes(measure))
    .flatMap((measure) =>
      totals
        .filter((one) => one.measure === measure)
        .slice(-yearsShown)
        .reverse(),
    )
    .map((total) => ({
      name: measureNames[total.measure],
      text: inBoth((one) => valueText(total.measure, total.value, one)),
      definition: definitionTexts[total.definition],
      coverage: inBoth((one) => totalDetail(isPartial ? { ...total, of: null } : total, one)),
      asOf: String(total.year ?? total.date ?? readOn),
      readOn,
      source: {
        name: `${member.name}, ${(isPartial ? fictitiousOnly : sourceNames[sourceOf(member)])[lang].toLowerCase()}`,
        url: url !== null && total.path !== null ? url + total.path : null,
      },
    }));
}
