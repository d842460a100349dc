import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { type Cents, decimalEuros, formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { csvDownload, json } from '#kit/http/answers.ts';
import type { AwardLabels } from '#kit/http/network-reads.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Fold } from '#kit/ui/fold.tsx';
import { page } from '#kit/ui/page.tsx';
import { readPosition } from '../audit/report.queries.ts';
import { fundingTabs, RehearsalNotice } from '../core/layout.component.tsx';
import { axisNames, fundingWords, totalMeanings, totalNames } from '../core/messages.ts';
import { factWords } from '../facts/messages.ts';
import { listFactSheets } from '../facts/queries.ts';
import { AnnouncedCards } from '../facts/sheets.component.tsx';
import { breakdownOf, type Look, readLook, spendingTotals } from '../ledger/breakdown.rules.ts';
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
import { presentName } from '../model/application.rules.ts';
import { repaidOfAll } from '../model/final-aid.rules.ts';
import { applicationPath, envelopePath, fundingPath } from '../model/paths.rules.ts';
import type { EnvelopePosition, Position } from '../model/position.rules.ts';
import { keepsBooks, withAnyMandate } from '../model/rights.rules.ts';
import { flowOf, type Ribbon } from './flow.rules.ts';

/** Envelope, commitments, payments. Without its ribbons it reads as lists of links. */
export function FlowPicture({
  visit: { lang, href },
  look,
  envelope,
}: {
  visit: Visit;
  look: Look;
  envelope: EnvelopePosition;
}) {
  const w = inLang(lookWords, lang);
  const { totals } = envelope;
  const { branches, unpaid, fanning, gathering } = flowOf(envelope);
  const euros = (cents: Cents) => formatAmount(cents, lang);
  const node = (kind: Ribbon['kind'], name: string, sum: string, path = look.to(envelopePath(envelope))) => (
    <li>
      <a data-kind={kind} href={href(path)}>
        <strong>{name}</strong> {sum}
      </a>
    </li>
  );
  const table = `${look.to(fundingPath, { par: 'beneficiaire' })}#tableau`;
  return (
    <figure class="flow panel" aria-label={envelope.name[lang]}>
      <ul>{node('committed', envelope.name[lang], w.authorised(euros(totals.authorised)))}</ul>
      <Ribbons ribbons={fanning} />
      <ul class="flow-awards">
        {branches.map(({ awards, committed, paid }) => {
          const sum = w.ofWhich(euros(committed), euros(paid));
          const only = awards.length === 1 && awards[0];
          return only
            ? node('committed', presentName(only), sum, applicationPath(only.id))
            : node('committed', w.others(awards.length), sum, table);
        })}
        {node('available', totalNames.available[lang], euros(totals.available))}
      </ul>
      <Ribbons ribbons={gathering} />
      <ul>
        {node('paid', totalNames.paid[lang], euros(totals.paid))}
        {node('unpaid', w.unpaid, euros(unpaid))}
      </ul>
    </figure>
  );
}

function Ribbons({ ribbons }: { ribbons: readonly Ribbon[] }) {
  return (
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      {ribbons.map(({ kind, path }) => (
        <path key={path} data-kind={kind} d={path} />
      ))}
    </svg>
  );
}

async function labelsFor({ ctx, site }: Visit, { by }: Look): Promise<AwardLabels | undefined> {
  return by === 'label' ? site.network?.awardLabels(ctx) : undefined;
}

function EnvelopeTable({
  visit: { lang, href },
  look,
  position,
}: {
  visit: Visit;
  look: Look;
  position: Position;
}): VNode {
  return (
    <DataTable<EnvelopePosition>
      caption={lookWords.byEnvelope[lang]}
      rows={position.envelopes}
      columns={[
        {
          head: fundingWords.envelope[lang],
          cell: (one) => <a href={href(look.to(envelopePath(one)))}>{one.name[lang]}</a>,
        },
        amountColumn(lang, lookWords.left[lang], (one) => one.totals.available),
        amountColumn(lang, totalNames.committed[lang], (one) => one.totals.committed),
        amountColumn(lang, totalNames.paid[lang], (one) => one.totals.paid),
      ]}
    />
  );
}

/** GET /financements: what is left to award. The breakdown and the programme's announcements are folded. */
export const showOverview: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(lookWords, lang);
  const look = readLook(visit);
  const position = await readPosition(ctx, look);
  const announced = AnnouncedCards({ visit, sheets: await listFactSheets(ctx) });
  const isFormFirst = visit.url.searchParams.has('au') || position.envelopes.length === 0;
  const shown = { visit, look, position };
  return page(visit, {
    title: fundingWords.funding[lang],
    heading: { lead: w.lead },
    tabs: fundingTabs(visit),
    status: look.status,
    actions: withAnyMandate(actionContextOf(visit), keepsBooks)
      ? [{ path: `${fundingPath}/enveloppes/nouvelle`, label: w.open, main: true }]
      : [],
    body: (
      <>
        {/* Not the page's notice: the announced amounts are no rehearsal. */}
        {position.standing === 'rehearsal' && <RehearsalNotice lang={lang} />}
        {isFormFirst && <LookForm {...shown} />}
        {position.envelopes.length === 0 ? (
          <div class="empty">
            <h2>{w.emptyTitle}</h2>
            <p>{w.emptyHint}</p>
          </div>
        ) : (
          <>
            <TotalFigures
              visit={visit}
              totals={position.totals}
              repaid={repaidOfAll(position.awards)}
              of="envelopes"
              day={look.day}
            />
            <EnvelopeTable {...shown} />
            <Fold
              compact
              title={w.details}
              open={[...visit.url.searchParams.keys()].some((key) => /^(par$|groupe)/.test(key))}
            >
              <section class="stack">
                <h2>{w.flow}</h2>
                <p class="muted">{w.flowNote}</p>
                {position.envelopes.map((one) => (
                  <FlowPicture key={one.id} visit={visit} look={look} envelope={one} />
                ))}
              </section>
              <BreakdownTable {...shown} labels={await labelsFor(visit, look)} />
              <PromiseTable {...shown} />
            </Fold>
          </>
        )}
        {announced && (
          <Fold compact title={factWords.announced[lang]} open={position.envelopes.length === 0}>
            {announced}
          </Fold>
        )}
        {!isFormFirst && <LookForm {...shown} />}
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
