import type { VNode } from 'preact';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import {
  type CompanySource,
  type CompanyVisit,
  companyPath,
} from '#register/community/companies/company.rules.ts';
import { viewWords } from './messages.ts';
import { countsViews, viewsByMonth } from './queries.ts';
import { MonthlyViews } from './tables.component.tsx';

/** On a company's first page, the latest month in which its profile was read. */
export const viewItems: CompanySource = async ({ ctx, company, lang }) => {
  const latest = (await viewsByMonth(ctx, company.id)).find(({ fr, en }) => fr || en);
  if (!latest) return [];
  const [fr, en] = [latest.fr ?? 0, latest.en ?? 0];
  const summary = viewWords.summary[lang](
    formatPartialDate(latest.month, lang),
    formatNumber(fr + en, lang),
    formatNumber(en, lang),
  );
  return [
    {
      section: 'ongoing',
      title: viewWords.ofCompany[lang],
      details: [summary],
      path: `${companyPath(company, '/page')}#own-views`,
    },
  ];
};

export async function companyViews({ ctx, company, lang }: CompanyVisit): Promise<VNode | null> {
  const [months, isOn] = [await viewsByMonth(ctx, company.id), await countsViews(ctx)];
  if (!isOn && months.every(({ fr }) => fr === null)) return null;
  return (
    <section class="stack" aria-labelledby="own-views">
      <h2 id="own-views">{viewWords.ofCompany[lang]}</h2>
      <MonthlyViews lang={lang} months={months.slice(0, 12)} isOn={isOn} />
    </section>
  );
}
