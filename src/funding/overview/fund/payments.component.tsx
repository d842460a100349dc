// A schedule of payments as a chart and as its table.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { exactValue } from '#kit/blocks/value.ts';
import { BlockDrawing } from '#kit/ui/block.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { fundingWords } from '../../core/messages.ts';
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

function titleOf({ lang, schedule }: Props): string {
  return moneyWords[schedule.periods[0]?.quarter === null ? 'byYear' : 'byQuarter'][lang];
}

function periodName({ year, quarter, gathers }: Period, lang: Lang): string {
  const w = inLang(moneyWords, lang);
  return [quarter && w.quarter(quarter), year, gathers && w[gathers]].filter(Boolean).join(' ');
}

export function PaymentsChart({ tableHref, ...props }: Props & { readonly tableHref: string }): VNode | null {
  const { lang, schedule } = props;
  const { periods, undated, late } = schedule;
  if (periods.length === 0) return null;
  const w = inLang(moneyWords, lang);
  const items = periods.map((period) => {
    const total = Number(sumParts(period));
    const shades = [period.paid, period.paid + period.due].map((part) => Number(part) / (total || 1));
    return { label: periodName(period, lang), value: exactValue(total, 'cents'), shades };
  });
  return (
    <Card title={titleOf(props)} link={{ href: tableHref, label: w.seeTable }}>
      <BlockDrawing block={{ kind: 'chart', shape: 'columns', items }} lang={lang} />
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
