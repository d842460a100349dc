import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { viewWords } from './messages.ts';
import type { MonthViews, ViewTotals } from './rules.ts';

export function viewColumns(lang: Lang): Column<ViewTotals>[] {
  return (['fr', 'en', 'booklets', 'introductions'] as const).map((key) => ({
    head: viewWords[key][lang],
    num: true,
    cell: ({ [key]: count }) => {
      if (count !== null) return formatNumber(count, lang);
      return key === 'introductions' ? '' : viewWords.notCounted[lang];
    },
  }));
}

interface Props {
  readonly lang: Lang;
  readonly months: readonly MonthViews[];
  readonly isOn: boolean;
  readonly hrefOf?: (month: string) => string;
}

export function MonthlyViews({ lang, months, isOn, hrefOf }: Props): VNode {
  const w = inLang(viewWords, lang);
  const cell = ({ month, fr }: MonthViews): VNode | string => {
    const name = formatPartialDate(month, lang);
    return hrefOf && fr !== null ? <a href={hrefOf(month)}>{name}</a> : name;
  };
  return (
    <>
      {!isOn && <p>{w.off}</p>}
      <DataTable
        caption={w.byMonth}
        empty={isOn ? w.none : ''}
        rows={months}
        columns={[{ head: w.month, cell }, ...viewColumns(lang)]}
      />
      <details>
        <summary>{w.how}</summary>
        <p>{w.method}</p>
      </details>
    </>
  );
}
