import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { decimalEuros, formatShortAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { csvDownload, json } from '#kit/http/answers.ts';
import type { AwardLabels } from '#kit/http/network-reads.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { Card, CardRows } from '#kit/ui/record/card.tsx';
import { PartsBar } from '#kit/ui/record/parts-bar.tsx';
import { readPosition } from '../audit/report.queries.ts';
import { fundingTabs, RehearsalBadge } from '../core/layout.component.tsx';
import { axisNames, fundingWords, totalMeanings, totalNames } from '../core/messages.ts';
import { listFactSheets } from '../facts/queries.ts';
import { AnnouncedCards } from '../facts/sheets.component.tsx';
import { breakdownOf, type Look, readLook, spendingTotals } from '../ledger/breakdown.rules.ts';
import { MoneyCard, moneyParts } from '../ledger/money.component.tsx';
import { paymentSchedule } from '../ledger/money.rules.ts';
import {
  amountColumn,
  BreakdownTable,
  LookForm,
  ledgerSource,
  PromiseTable,
  refuseLook,
  TotalFigures,
} from '../ledger/position.component.tsx';
import { lookWords } from '../ledger/position.messages.ts';
import { repaidOfAll } from '../model/final-aid.rules.ts';
import { envelopePath, fundingPath } from '../model/paths.rules.ts';
import type { EnvelopePosition, Position } from '../model/position.rules.ts';
import { keepsBooks, withAnyMandate } from '../model/rights.rules.ts';
import { AwardsCard, ResultsCard } from './fund/awards.component.tsx';
import { DayMenu } from './fund/day-menu.component.tsx';
import { fundWords } from './fund/messages.ts';
import { PaymentsChart, PaymentsTable } from './fund/payments.component.tsx';
import { waitingCard } from './fund/waiting.component.tsx';

async function labelsFor({ ctx, site }: Visit, { by }: Look): Promise<AwardLabels | undefined> {
  return by === 'label' ? site.network?.awardLabels(ctx) : undefined;
}

interface Shown {
  readonly visit: Visit;
  readonly look: Look;
  readonly position: Position;
}

function FundsCard({ visit: { lang, href }, look, position }: Shown): VNode {
  const rows = position.envelopes.map(({ totals, ...fund }) => ({
    text: fund.name[lang],
    href: href(look.to(envelopePath(fund))),
    detail: `${axisNames[fund.axis][lang]} · ${formatShortAmount(totals.authorised, lang)}`,
    end: <PartsBar parts={moneyParts({ lang, totals, of: 'fund' })} />,
  }));
  return (
    <Card title={fundWords.byFund[lang]}>
      <div class="fund-rows">
        <CardRows rows={rows} />
      </div>
    </Card>
  );
}

function EnvelopeTable({ visit: { lang, href }, look, position }: Shown): VNode {
  return (
    <DataTable<EnvelopePosition>
      caption={lookWords.byEnvelope[lang]}
      rows={position.envelopes}
      columns={[
        {
          head: lookWords.fund[lang],
          cell: (one) => <a href={href(look.to(envelopePath(one)))}>{one.name[lang]}</a>,
        },
        amountColumn(lang, lookWords.left[lang], (one) => one.totals.available),
        amountColumn(lang, totalNames.committed[lang], (one) => one.totals.committed),
        amountColumn(lang, totalNames.paid[lang], (one) => one.totals.paid),
        amountColumn(lang, lookWords.unpaid[lang], (one) => one.totals.committed - one.totals.paid),
      ]}
    />
  );
}

/** The funds drawn, then the tables that the drawings link to. */
async function allFunds(shown: Shown): Promise<VNode> {
  const { visit, look, position } = shown;
  const { lang } = visit;
  const { awards, totals, day } = position;
  const schedule = paymentSchedule(awards, day);
  const repaid = repaidOfAll(awards);
  const sourcesHref = visit.href(look.to(`${fundingPath}/rapport`));
  return (
    <>
      <div class="page-columns">
        <div class="page-main">
          <MoneyCard lang={lang} of="fund" totals={totals} repaid={repaid} accountsHref="#comptes" />
          <AwardsCard visit={visit} awards={awards} day={day} allHref={sourcesHref} />
          <FundsCard {...shown} />
          <PaymentsChart lang={lang} schedule={schedule} tableHref="#paiements" />
        </div>
        <div class="page-side">
          {await waitingCard(visit, position.envelopes, day)}
          <ResultsCard
            lang={lang}
            title={fundWords.allMadePossible[lang]}
            awards={awards}
            sourcesHref={sourcesHref}
          />
        </div>
      </div>
      <BreakdownTable {...shown} labels={await labelsFor(visit, look)} />
      <section id="comptes" class="stack">
        <h2>{fundWords.accounts[lang]}</h2>
        <TotalFigures visit={visit} totals={totals} repaid={repaid} of="envelopes" day={day} />
        <EnvelopeTable {...shown} />
        <PaymentsTable lang={lang} schedule={schedule} day={day} />
        <PromiseTable {...shown} />
      </section>
    </>
  );
}

/** GET /financements: all the funds together, then what the programme announced. */
export const showOverview: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(lookWords, lang);
  const look = readLook(visit);
  const position = await readPosition(ctx, look);
  const { standing, envelopes, hasOtherBooks } = position;
  const announced = AnnouncedCards({ visit, sheets: await listFactSheets(ctx) });
  const isFormOpen = look.status !== 200 || envelopes.length === 0;
  const [otherBooks, livres] = standing === 'real' ? [w.rehearsal, 'repetition'] : [w.real, 'reels'];
  const shown = { visit, look, position };
  return page(visit, {
    title: (visit.site.menu ? fundWords.funds : fundingWords.funding)[lang],
    heading: { state: envelopes.length > 0 && <RehearsalBadge visit={visit} standing={standing} /> },
    description: w.lead,
    tabs: fundingTabs(visit),
    status: look.status,
    actions: [
      !isFormOpen && <DayMenu visit={visit} look={look} />,
      withAnyMandate(actionContextOf(visit), keepsBooks) && {
        path: `${fundingPath}/enveloppes/nouvelle`,
        label: w.open,
        main: true,
      },
      !isFormOpen && hasOtherBooks && { path: look.to(fundingPath, { livres }), label: otherBooks },
    ],
    body: (
      <>
        {isFormOpen && <LookForm {...shown} />}
        {envelopes.length === 0 ? (
          <div class="empty">
            <h2>{w.emptyTitle}</h2>
            <p>{w.emptyHint}</p>
          </div>
        ) : (
          await allFunds(shown)
        )}
        {announced}
      </>
    ),
  });
};

const amounts = [...spendingTotals, 'repaid'] as const;
const head = ['books', 'as_of', 'by', 'key', 'name', 'awards', ...amounts.map((one) => `${one}_eur`)];

/** GET /financements/tableau.csv and .json: the table of the overview. Each row says its books and its day. */
export function downloadBreakdown(format: 'csv' | 'json'): Screen {
  return async (visit) => {
    const { lang } = visit;
    const look = readLook(visit);
    if (look.status !== 200) return refuseLook(look, lang);
    const position = await readPosition(visit.ctx, look);
    const names = { axes: inLang(axisNames, lang), labels: await labelsFor(visit, look), lang };
    const rows = breakdownOf(position, look.by, names).map((row) => [
      ...[position.standing, look.day, look.by, row.key, row.name, row.awards.length],
      ...spendingTotals.map((one) => decimalEuros(row.totals[one])),
      decimalEuros(repaidOfAll(row.awards)),
    ]);
    if (format === 'csv') return csvDownload(toCsv(head, rows), `financements-${look.by}-${look.day}.csv`);
    return json({
      source: ledgerSource(look.day, lang),
      definitions: Object.fromEntries(amounts.map((one) => [`${one}_eur`, totalMeanings[one][lang]])),
      rows: rows.map((cells) => Object.fromEntries(head.map((name, rank) => [name, cells[rank]]))),
    });
  };
}
