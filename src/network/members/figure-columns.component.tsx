import type { Lang } from '#kit/base/i18n.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { type Member, yearOf } from '../model/member.rules.ts';
import { measureName, yearSpan } from '../model/messages.ts';
import { memberFigures } from '../model/series.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import { usualYear } from '../model/totals.rules.ts';
import { FigureLink } from './figure.component.tsx';

/** Each territory's companies, jobs and funds, by the rule of the network's page. That page's file exports them. */
export function figureColumns(members: readonly Member[], today: string, lang: Lang): DataColumn<Member>[] {
  const latest = yearOf(today);
  const totals = members.flatMap((one) => one.content?.totals ?? []);
  const years = { latest, raised: usualYear(totals, latest) };
  const figures = new Map(members.map((one) => [one.id, memberFigures(one, years)]));
  return (['companies', 'jobs', 'raised'] as const).map((measure): DataColumn<Member> => {
    const totalOf = (row: Member): Total | null => figures.get(row.id)?.[measure] ?? null;
    const column = {
      id: measure,
      head: measureName(measure, years.raised, lang),
      pageOnly: true,
      cell: (row: Member) => {
        const total = totalOf(row);
        return (
          <>
            <FigureLink lang={lang} url={row.url} total={total} />
            {measure === 'jobs' && total?.figureYears && <small> ({yearSpan(total.figureYears)})</small>}
          </>
        );
      },
    };
    const cents = (total: Total | null): bigint | null => total && BigInt(total.value);
    if (measure === 'raised') return { ...column, type: 'money', value: (row) => cents(totalOf(row)) };
    // Two territories may list the same company.
    return { ...column, type: 'number', summed: false, value: (row) => totalOf(row)?.value ?? null };
  });
}
