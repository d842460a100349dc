import { MethodLink } from '#evidence/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { type Cents, formatAmount } from '#kit/base/money.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ErrorSummary, TextField } from '#kit/forms/fields.tsx';
import type { AwardLabels } from '#kit/http/network-reads.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { axisNames, fundingWords, totalMeanings, totalNames } from '../core/messages.ts';
import type { Totals } from '../model/accounts.rules.ts';
import { type Award, presentName } from '../model/application.rules.ts';
import { awardTotals, isPaidInFull } from '../model/application-state.rules.ts';
import { finalAidOf, repaidOf, repaidOfAll } from '../model/final-aid.rules.ts';
import { applicationPath, envelopePath, fundingPath } from '../model/paths.rules.ts';
import { type Position, promiseKept } from '../model/position.rules.ts';
import { breakdownOf, groupings, type Look, spendingTotals } from './breakdown.rules.ts';
import { groupingNames, lookWords } from './position.messages.ts';

interface LookFormProps {
  readonly visit: Visit;
  readonly look: Look;
  readonly position?: Position;
  readonly label?: string;
}

/** Chooses the day, and leads to the other books where there are some. */
export function LookForm({ visit, look, position, label }: LookFormProps) {
  const w = inLang(lookWords, visit.lang);
  const [other, livres] = position?.standing === 'real' ? [w.rehearsal, 'repetition'] : [w.real, 'reels'];
  return (
    <>
      <ErrorSummary lang={visit.lang} state={look.state} sentences={w} />
      <form class="search-box no-print" data-kind="day" method="get" action={visit.href(visit.path)}>
        <TextField name="au" type="date" label={label ?? w.asOf} state={look.state} sentences={w} />
        {Object.entries(look.kept).map(([name, value]) => (
          <input key={name} type="hidden" name={name} value={value} />
        ))}
        <button type="submit" class="button" data-kind="secondary">
          {w.show}
        </button>
        {position?.hasOtherBooks && (
          <a class="button" data-kind="quiet" href={visit.href(look.to(visit.path, { livres }))}>
            {other}
          </a>
        )}
      </form>
    </>
  );
}

export function ledgerSource(day: string, lang: Lang): string {
  return lookWords.source[lang](formatPartialDate(day, lang));
}

/** A file is never made for another question than the one asked. */
export function refuseLook({ state, status }: Look, lang: Lang): Response {
  const text = state.faults.map((one) => `${lookWords[one.code][lang]}\n`).join('');
  return new Response(text, { status, headers: { 'content-type': 'text/plain; charset=utf-8' } });
}

interface PositionTablesProps {
  readonly visit: Visit;
  readonly look: Look;
  readonly position: Position;
}

export function amountColumn<Row>(lang: Lang, head: string, cents: (row: Row) => Cents | null): Column<Row> {
  return { head, num: true, cell: (row) => formatAmount(cents(row), lang) };
}

interface GroupProps {
  readonly visit: Visit;
  readonly id: string;
  readonly name: string;
  readonly awards: readonly Award[];
}

/** Stays open while the reader turns its pages. */
function GroupAwards({ visit, id, name, awards }: GroupProps) {
  const { lang, href, url } = visit;
  const { rows, links } = paged(visit, awards, { label: name, parameter: id, anchor: id, size: 20 });
  const line = (award: Award) => {
    const { committed, paid } = awardTotals(award);
    return (
      <li>
        <a href={href(applicationPath(award.id))}>{award.title}</a>, {presentName(award)}
        <br />
        <small class="muted">
          {lookWords.ofWhich[lang](formatAmount(committed, lang), formatAmount(paid, lang))}
        </small>
      </li>
    );
  };
  return (
    <details id={id} open={url.searchParams.has(id)}>
      <summary>{name}</summary>
      <ul>{rows.map(line)}</ul>
      {links}
    </details>
  );
}

/** The awards, grouped as the reader chose; a row unfolds onto them. */
export function BreakdownTable({
  visit,
  look,
  position,
  labels,
}: PositionTablesProps & { labels: AwardLabels | undefined }) {
  const { lang, href } = visit;
  const w = { ...inLang(fundingWords, lang), ...inLang(lookWords, lang) };
  type Row = Pick<Position, 'awards' | 'totals'> & { name?: string | null };
  const rows: readonly Row[] = breakdownOf(position, look.by, {
    axes: inLang(axisNames, lang),
    labels,
    lang,
  });
  const total: Row = { totals: position.totals, awards: rows.flatMap((row) => row.awards) };
  return (
    <section id="tableau" class="stack">
      <h2>{w.where}</h2>
      <nav class="list-views no-print" aria-label={w.groupBy}>
        <ul class="view-tabs">
          {groupings.map((par) => (
            <li key={par}>
              <a
                href={href(`${look.to(fundingPath, { par })}#tableau`)}
                aria-current={par === look.by ? 'page' : undefined}
              >
                {groupingNames[par][lang]}
              </a>
            </li>
          ))}
        </ul>
      </nav>
      <PagedTable<Row>
        visit={visit}
        id="groupes"
        caption={w.by(groupingNames[look.by][lang])}
        note={ledgerSource(look.day, lang)}
        empty={w.noAward}
        rows={rows}
        total={total}
        columns={[
          {
            head: groupingNames[look.by][lang],
            cell: (row) =>
              row === total ? (
                w.total
              ) : (
                <GroupAwards
                  visit={visit}
                  id={`groupe-${rows.indexOf(row) + 1}`}
                  name={row.name ?? w.unknown}
                  awards={row.awards}
                />
              ),
          },
          { head: w.awards, num: true, cell: (row) => row.awards.length },
          ...spendingTotals.map((name) =>
            amountColumn<Row>(lang, totalNames[name][lang], (row) => row.totals[name]),
          ),
          amountColumn<Row>(lang, totalNames.repaid[lang], (row) => repaidOfAll(row.awards)),
        ]}
      />
      <p class="row no-print">
        {['csv', 'json'].map((format) => (
          <a key={format} href={href(look.to(`${fundingPath}/tableau.${format}`))}>
            {w.file(format.toUpperCase())}
          </a>
        ))}
      </p>
    </section>
  );
}

export function PromiseTable({ visit: { lang, href }, look, position }: PositionTablesProps) {
  const w = inLang(lookWords, lang);
  const rows = position.envelopes.map((one) => ({ ...one, ...promiseKept(one, look.day) }));
  type Row = (typeof rows)[number];
  const first = ({ firstPaid, daysLate }: Row) => (
    <>
      {firstPaid ? formatPartialDate(firstPaid, lang) : w.notYet}{' '}
      {daysLate ? (
        <span class="badge" data-tone="warning">
          {w.daysLate(daysLate)}
        </span>
      ) : null}
    </>
  );
  return (
    <DataTable<Row>
      caption={w.promise}
      note={`${w.promiseNote} ${ledgerSource(look.day, lang)}`}
      rows={rows}
      columns={[
        {
          head: w.fund,
          cell: (row) => <a href={href(look.to(envelopePath(row)))}>{row.name[lang]}</a>,
        },
        amountColumn(lang, w.promised, (row) => row.promised.cents),
        amountColumn(lang, totalNames.authorised[lang], (row) => row.totals.authorised),
        { head: w.promisedFor, cell: (row) => formatPartialDate(row.promised.day, lang) },
        { head: w.firstPaid, cell: first },
        amountColumn(lang, w.due, (row) => row.due),
        amountColumn(lang, w.duePaid, (row) => row.duePaid),
      ]}
    />
  );
}

interface TotalFiguresProps {
  /** Adds what it repaid, if anything, and its final amount. */
  readonly award?: Award;
  /** Of envelopes. Shown if anything was repaid. */
  readonly repaid?: Cents;
  readonly visit: Visit;
  readonly totals: Totals;
  readonly day: string;
  /** An award has no authorisations of its own. */
  readonly of: 'envelopes' | 'award';
}

/** Committed, payable, paid, each with its definition (FND-12). */
export function TotalFigures({
  visit,
  totals,
  day,
  of,
  award,
  repaid = award ? repaidOf(award) : 0n,
}: TotalFiguresProps) {
  const { lang } = visit;
  const names = (['available', 'authorised', 'committed', 'payable', 'paid'] as const).slice(
    of === 'award' ? 2 : 0,
  );
  const finalAid = award && repaid > 0n ? finalAidOf(award) : null;
  const isPaid = award && isPaidInFull(award);
  // Beside a final amount or a full payment, "payable" would read as still owed. It equals what was paid.
  const figures = names
    .filter((name) => name !== 'payable' || (finalAid === null && !isPaid))
    .map((name): [keyof typeof totalMeanings, Cents] => [name, totals[name]]);
  const label = (name: keyof typeof totalMeanings): string =>
    (name === 'available' ? lookWords.left : totalNames[name])[lang];
  if (repaid > 0n) figures.push(['repaid', repaid]);
  if (finalAid !== null) figures.push(['finalAid', finalAid]);
  return (
    <>
      <ul class="figures" data-kind="amounts">
        {figures.map(([name, cents]) => (
          <li key={name} class="figure">
            <p class="figure-label">{label(name)}</p>
            <p class="figure-value">
              <span class="figure-number">{formatAmount(cents, lang)}</span>
            </p>
          </li>
        ))}
      </ul>
      <Fold compact title={lookWords.method[lang]}>
        <dl class="facts">
          {figures.map(([name]) => (
            <Fact key={name} term={label(name)}>
              {totalMeanings[name][lang]}
            </Fact>
          ))}
        </dl>
        <p class="muted">{ledgerSource(day, lang)}</p>
        <MethodLink visit={visit} section="money" />
      </Fold>
    </>
  );
}
