import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { headlineWords } from './messages.ts';
import { type Headline, headlineOf } from './rules.ts';

/** A draft of an earlier release has no gain. */
export async function headlineTable({ ctx, lang }: Visit, gain: Headline | undefined): Promise<VNode | null> {
  if (!gain) return null;
  const w = inLang(headlineWords, lang);
  const { companies, jobs, cents, large } = headlineOf(await measureTerritory(ctx, civilDay(ctx.now())));
  const jobsText = (count: number, leftOut: number): string => {
    const text = count > 0 ? formatNumber(count, lang) : w.unknown;
    return leftOut > 0 ? `${text} (${territoryWords.withoutLarge[lang](leftOut)})` : text;
  };
  const rows = [
    [w.companies, ...[companies, companies + gain.companies].map((one) => formatNumber(one, lang))],
    [w.jobs, jobsText(jobs, large), jobsText(jobs + gain.jobs, large + gain.large)],
    [w.funds, ...[cents, cents + gain.cents].map((one) => (one > 0n ? formatAmount(one, lang) : w.unknown))],
  ];
  return (
    <DataTable<string[]>
      id="headline"
      caption={w.caption}
      note={w.note}
      dense
      rows={rows}
      columns={[w.figure, w.before, w.after].map((head, at) => ({ head, cell: (row) => row[at] }))}
    />
  );
}
