import type { ComponentChildren, VNode } from 'preact';
import { instrumentName } from '#funding/parts.tsx';
import { measureNames, measures, type PublicAward, publicAmounts, type Standing } from '#funding/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount, sumCents } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { noted } from '../core/display.component.tsx';
import { words } from '../core/messages.ts';
import { acceleratorWords } from './messages.ts';
import type { AcceleratorLedger } from './rules.ts';

const all = { ...words, ...acceleratorWords };

interface Props {
  readonly visit: Visit;
  readonly ledger: AcceleratorLedger;
  readonly standing: Standing;
}

function privateText(awards: readonly PublicAward[], lang: Lang): string {
  const known = awards.flatMap((one) => one.privateCents ?? []);
  if (known.length === 0) return all.unknown[lang];
  const sum = formatAmount(sumCents(known.map(BigInt)), lang);
  return known.length < awards.length ? all.atLeast[lang](sum) : sum;
}

function ReportedResults({ lang, awards }: { lang: Lang; awards: readonly PublicAward[] }): VNode | null {
  const given = measureNames
    .map((key) => ({ key, ...measures[key], values: awards.flatMap((one) => one.results[key] ?? []) }))
    .filter((one) => one.values.length > 0);
  if (given.length === 0) return null;
  return (
    <dl class="facts">
      {given.map(({ key, name, definition, unit, values }) => (
        <Fact key={key} term={name[lang]}>
          {noted(
            (unit ? formatNumber : formatAmount)(sumCents(values.map(BigInt)), lang),
            `${definition[lang]} ${all.reportedFor[lang](values.length, awards.length)}`,
          )}
        </Fact>
      ))}
    </dl>
  );
}

/** The awards of one set of books, then what their reports add up to. The row null is the total. */
export function Money({ visit, ledger: { office, day, awards: both }, standing }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(all, lang);
  const awards = both.filter((one) => one.standing === standing);
  if (awards.length === 0) return null;
  const title = (one: PublicAward): ComponentChildren =>
    noted(
      <a href={visit.href(one.url)}>{one.title}</a>,
      `${instrumentName(one.instrument, lang)}, ${formatPartialDate(one.day, lang)}`,
    );
  const amounts = (['committed', 'paid', 'net'] as const).filter(
    (name) => name !== 'net' || publicAmounts(awards).recovered > 0n,
  );
  return (
    <>
      <DataTable<PublicAward | null>
        caption={office ? `${w[standing]} (${office})` : w[standing]}
        note={`${worded(office ? all.officeNote : all.moneyNote, { day }, lang)} ${w.privateNote}`}
        rows={awards}
        {...(awards.length > 1 && { total: null })}
        columns={[
          { head: w.project, cell: (one) => (one ? title(one) : w.total) },
          ...amounts.map((name) => ({
            head: w[name],
            num: true,
            cell: (one: PublicAward | null) => formatAmount(publicAmounts(one ? [one] : awards)[name], lang),
          })),
          { head: w.privateMoney, num: true, cell: (one) => privateText(one ? [one] : awards, lang) },
        ]}
      />
      <ReportedResults lang={lang} awards={awards} />
    </>
  );
}
