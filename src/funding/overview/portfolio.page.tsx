import { DocumentBlocks } from '#council/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { PdfFact } from '#kit/pdf/pdf-document.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { readPosition } from '../audit/report.queries.ts';
import { awardEffects, effectDefinitions } from '../awards/effects.component.ts';
import { fundingTabs, rehearsalNotice } from '../core/layout.component.tsx';
import { fundingWords, totalNames } from '../core/messages.ts';
import { readLook } from '../ledger/breakdown.rules.ts';
import { amountColumn, LookForm, ledgerSource } from '../ledger/position.component.tsx';
import { portfolioWords } from '../ledger/position.messages.ts';
import { type Award, presentName } from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { holdingTotals } from '../model/position.rules.ts';
import { isInterested, oversees } from '../model/rights.rules.ts';

const sums = ['committed', 'paid', 'outstanding', 'returned', 'writtenOff', 'gain'] as const;

/** GET /financements/portefeuille: every award that is not a grant. */
export const showPortfolio: Screen = async (visit) => {
  const { lang } = visit;
  const w = { ...inLang(totalNames, lang), ...inLang(portfolioWords, lang) };
  const look = readLook(visit);
  const position = await readPosition(visit.ctx, look);
  const held = position.awards.filter((one) => one.instrument !== 'grant');
  const { rows, links } = paged(visit, held, { label: w.holdings, size: 20 });
  const sum = links ? w.totalOfAll(formatNumber(held.length, lang)) : fundingWords.total[lang];
  const total = { name: <span>{sum}</span>, ...holdingTotals(held) };
  const link = (one: Award) => <a href={visit.href(applicationPath(one.id))}>{presentName(one)}</a>;
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    tabs: fundingTabs(visit),
    notice: rehearsalNotice(position.standing, visit.lang),
    status: look.status,
    body: (
      <>
        <LookForm visit={visit} look={look} position={position} />
        <DataTable
          caption={w.holdings}
          note={`${w.note} ${ledgerSource(look.day, lang)}`}
          empty={w.none}
          rows={rows.map((one) => ({ name: link(one), ...holdingTotals([one]) }))}
          total={total}
          columns={[
            { head: fundingWords.beneficiary[lang], cell: (row) => row.name },
            ...sums.map((name) => amountColumn<typeof total>(lang, w[name], (row) => row[name])),
          ]}
        />
        {links}
        {rows.map((one) => (
          <article key={one.id} class="panel">
            <h2 class="panel-title">
              {link(one)} · {one.title}
            </h2>
            <DocumentBlocks
              blocks={[{ kind: 'facts', rows: [...awardEffects(one, lang), ...valuation(visit, one)] }]}
            />
          </article>
        ))}
        {held.length > 0 && (
          <section>
            <h2>{w.definitions}</h2>
            <p>{w.declared}</p>
            <DocumentBlocks blocks={[{ kind: 'facts', rows: effectDefinitions(held, lang) }]} />
          </section>
        )}
      </>
    ),
  });
};

/** For those who oversee only, and while something is still held. */
function valuation(visit: Visit, award: Award): PdfFact[] {
  const { lang } = visit;
  if (isInterested(actionContextOf(visit), award)) return [];
  if (!oversees(actionContextOf(visit), award.call.envelope) || awardTotals(award).outstanding === 0n)
    return [];
  const last = award.valuations.at(-1);
  const said = last && [formatAmount(last.cents, lang), formatPartialDate(last.day, lang), last.method];
  return [{ label: portfolioWords.valuation[lang], value: said?.join(' · ') ?? fundingWords.unknown[lang] }];
}
