import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatShortAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { factKinds } from '#register/actors/figures/data/fact.rules.ts';
import { fundingWords } from './funding.messages.ts';
import { type NamedRound, roundsPath, type StageFunds, type YearFunding } from './funding.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly funding: YearFunding;
  /** The page of the year's total, if it is another. */
  readonly detailsPath?: string;
  readonly hasDownloads: boolean;
}

/** The year must have a public round of the territory. */
export function RoundsDownloads({
  visit,
  year,
}: {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly year: number;
}): VNode {
  const w = inLang(fundingWords, visit.lang);
  const link = (format: string, label: string): VNode => (
    <a href={visit.href(`${roundsPath}.${format}?annee=${year}`)} data-turbo="false">
      {label}
    </a>
  );
  return (
    <p class="row no-print">
      {link('pdf', w.pdf(year))} {link('csv', w.csv)}
    </p>
  );
}

/** A year's largest rounds, each leading to its source, and its funds by stage. */
export function FundingTables({ visit, funding, detailsPath, hasDownloads }: Props): VNode | null {
  const { lang } = visit;
  const w = inLang(fundingWords, lang);
  const { year, largest, byStage } = funding;
  if (largest.length === 0) return null;
  const company = ({ slug, name, fact }: NamedRound): VNode => (
    <a href={visit.href(`/acteurs/${slug}/faits#fait-${fact.id}`)}>{name}</a>
  );
  return (
    <section class="stack" data-gap="small" aria-labelledby="funding">
      <h2 id="funding">{w.title(year)}</h2>
      <div class="columns">
        <DataTable<NamedRound>
          id="largest-rounds"
          caption={w.largest}
          dense
          scroll
          rows={largest}
          columns={[
            { head: w.company, cell: company },
            { head: w.amount, num: true, cell: (one) => formatShortAmount(one.cents, lang) },
            byStage.length > 0 && {
              head: w.stage,
              cell: ({ fact }) => fact.kind && factKinds[fact.kind][lang],
            },
            {
              head: w.date,
              cell: ({ fact }) => <span class="nowrap">{formatPartialDate(fact.date, lang)}</span>,
            },
          ]}
        />
        {byStage.length > 0 && (
          <DataTable<StageFunds>
            id="funds-by-stage"
            caption={w.byStage}
            dense
            scroll
            rows={byStage}
            columns={[
              { head: w.stage, cell: (one) => one.name[lang] },
              { head: w.amount, num: true, cell: (one) => formatShortAmount(one.cents, lang) },
            ]}
          />
        )}
      </div>
      {hasDownloads && <RoundsDownloads visit={visit} year={year} />}
      {detailsPath && (
        <p>
          <a href={visit.href(detailsPath)}>{w.details}</a>
        </p>
      )}
    </section>
  );
}
