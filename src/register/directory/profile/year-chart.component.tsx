import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ColumnBlock, columnsHeight } from '#register/observatory/dashboards/drawing.component.tsx';
import { type HeadlineType, headlineWords, type YearTotal, yearText } from './company-figures.rules.ts';

interface ChartProps {
  readonly lang: Lang;
  readonly type: HeadlineType;
  readonly years: readonly YearTotal[];
  /** For a group of companies, how many there are: each column then says how many it covers. */
  readonly of?: number;
}

export const yearChartSize = { width: 320, height: columnsHeight } as const;

/** One column a year. A year without a known figure is a dashed box, never a zero. */
export function YearChart({ lang, type, years, of }: ChartProps): VNode {
  const w = inLang(headlineWords, lang);
  const { width, height } = yearChartSize;
  const most = Math.max(1, ...years.map((one) => Number(one.expected ?? one.total)));
  const columns = years.map((one) => {
    const text = one.expected === undefined ? yearText(type, one, lang) : w.incomplete;
    return {
      year: one.year,
      label: String(one.year),
      height: one.total === null ? null : Number(one.total) / most,
      expectedHeight: one.expected === undefined ? undefined : Number(one.expected) / most,
      text: text ?? '?',
      coverage: of === undefined ? '' : `${one.companies}/${of}`,
      said: `${one.year}, ${text ?? w.unknown}`,
      href: null,
      chosen: one === years.findLast((each) => each.expected === undefined),
    };
  });
  return (
    <svg
      class="picture year-chart"
      viewBox={`0 4 ${width} ${height - 4}`}
      role="img"
      aria-label={[w[type], ...columns.map((one) => one.said)].join('. ')}
    >
      <ColumnBlock x={0} y={0} width={width} title={w[type]} note="" columns={columns} />
    </svg>
  );
}
