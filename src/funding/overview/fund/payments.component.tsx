// A schedule of payments as a chart and as its table.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { fundingWords } from '../../core/messages.ts';
import { partTones } from '../../ledger/money.component.tsx';
import { moneyWords } from '../../ledger/money.messages.ts';
import {
  type PartName,
  type Parts,
  type PaymentSchedule,
  type Period,
  partNames,
  sumParts,
} from '../../ledger/money.rules.ts';
import { amountColumn, ledgerSource } from '../../ledger/position.component.tsx';

interface Props {
  readonly lang: Lang;
  readonly schedule: PaymentSchedule;
}

/** In pixels. The chart has no `viewBox`, so its text keeps its size at any width. */
const plot = { base: 140, height: 120, smallest: 2 } as const;

function titleOf({ lang, schedule }: Props): string {
  return moneyWords[schedule.periods[0]?.quarter === null ? 'byYear' : 'byQuarter'][lang];
}

function periodName({ year, quarter, gathers }: Period, lang: Lang): string {
  const w = inLang(moneyWords, lang);
  return [quarter && w.quarter(quarter), year, gathers && w[gathers]].filter(Boolean).join(' ');
}

interface ColumnProps {
  readonly lang: Lang;
  readonly period: Period;
  /** In cents: the tallest column, and what 1 stands for. */
  readonly most: number;
  readonly unit: number;
}

function Column({ lang, period, most, unit }: ColumnProps): VNode {
  const { year, quarter, gathers } = period;
  const value = Number(sumParts(period)) / unit;
  const boxes: VNode[] = [];
  let top: number = plot.base;
  for (const name of partNames.filter((one) => period[one] > 0n)) {
    const height = Math.max(plot.smallest, Math.round((Number(period[name]) / most) * plot.height));
    top -= height;
    boxes.push(<rect key={name} data-tone={partTones[name]} x="12%" width="76%" y={top} height={height} />);
  }
  return (
    <>
      {boxes}
      <text class="period-value" x="50%" y={top - 5}>
        {formatNumber(value < 10 ? Number(value.toPrecision(2)) : Math.round(value), lang)}
      </text>
      {quarter && (
        <text x="50%" y={plot.base + 16}>
          {moneyWords.quarter[lang](quarter)}
        </text>
      )}
      <text class="period-year" x="50%" y={plot.base + (quarter ? 31 : 16)}>
        {gathers && (gathers === 'earlier' ? '≤' : '≥')}
        {year}
      </text>
    </>
  );
}

export function PaymentsChart({ tableHref, ...props }: Props & { readonly tableHref: string }): VNode | null {
  const { lang, schedule } = props;
  const { periods, undated, late } = schedule;
  if (periods.length === 0) return null;
  const w = inLang(moneyWords, lang);
  const most = Math.max(...periods.map((one) => Number(sumParts(one))));
  const [unit, unitName] = most >= 1e8 ? [1e8, w.millions] : most >= 1e5 ? [1e5, w.thousands] : [100, '€'];
  const said = periods.map((one) => `${periodName(one, lang)}, ${formatAmount(sumParts(one), lang)}`);
  const width = 100 / periods.length;
  return (
    <Card title={titleOf(props) + w.inUnit(unitName)} link={{ href: tableHref, label: w.seeTable }}>
      <svg
        class="parts period-columns"
        data-crowded={periods.length > 8 ? '' : undefined}
        height={plot.base + (periods[0]?.quarter ? 36 : 20)}
        role="img"
        aria-label={said.join('. ')}
      >
        {periods.map((period, rank) => (
          <svg
            key={rank}
            x={`${(rank * width).toFixed(2)}%`}
            width={`${width.toFixed(2)}%`}
            aria-hidden="true"
          >
            <Column lang={lang} period={period} most={most} unit={unit} />
          </svg>
        ))}
      </svg>
      {late > 0n && <p class="field-hint">{w.late(formatAmount(late, lang))}</p>}
      {undated > 0n && <p class="field-hint">{w.notDrawn(formatAmount(undated, lang))}</p>}
    </Card>
  );
}

export function PaymentsTable({ day, ...props }: Props & { readonly day: string }): VNode {
  const { lang, schedule } = props;
  const w = inLang(moneyWords, lang);
  type Row = Parts & { readonly name: string };
  const rows: Row[] = schedule.periods.map((one) => ({ ...one, name: periodName(one, lang) }));
  if (schedule.undated > 0n) rows.push({ name: w.undated, paid: 0n, due: 0n, promised: schedule.undated });
  const sum = (name: PartName): bigint => sumCents(rows.map((row) => row[name]));
  return (
    <DataTable<Row>
      id="paiements"
      caption={titleOf(props)}
      note={`${w.scheduleNote} ${ledgerSource(day, lang)}`}
      empty={w.noPayment}
      rows={rows}
      total={{
        name: fundingWords.total[lang],
        paid: sum('paid'),
        due: sum('due'),
        promised: sum('promised'),
      }}
      columns={[
        { head: w.period, cell: (row) => row.name },
        ...partNames.map((name) => amountColumn<Row>(lang, w[name], (row) => row[name])),
        amountColumn<Row>(lang, fundingWords.total[lang], sumParts),
      ]}
    />
  );
}
