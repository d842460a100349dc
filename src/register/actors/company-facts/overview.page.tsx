import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { directoryCrumbs } from '../core/crumbs.page.ts';
import { type Company, factTypes, isYearTotal, measures, reportsOf } from '../figures/data/fact.rules.ts';
import { showCompanyChoice } from './add-round.page.tsx';
import { factText, typeText } from './display.rules.ts';
import { FactValue, Total } from './facts.component.tsx';
import { factWords, overviewWords, statedTotalWords } from './messages.ts';
import { factsOverview } from './overview.queries.ts';
import type { DuplicateAlert } from './overview.rules.ts';
import { requestWords } from './requests.messages.ts';
import { type FactRequest, waitingRequests } from './requests.queries.ts';
import { roundBesideTotal } from './stated-total.component.ts';

const reportsShown = 10;

function alertText(alert: DuplicateAlert, lang: Lang): string {
  if ('round' in alert) return roundBesideTotal(alert.round, alert.total, lang);
  if ('fact' in alert) {
    const reports = reportsOf(alert.fact).map((one) => one.report);
    const texts = reports.slice(0, reportsShown).map((one) => factText(one, lang));
    return (reports.length > reportsShown ? [...texts, '…'] : texts).join(' / ');
  }
  return overviewWords.sameSiren[lang](alert.others.map((one) => one.name).join(', '));
}

function CompanyLink({ visit, company }: { visit: Visit; company: Company }): VNode {
  return <a href={visit.href(`/acteurs/${company.slug}/faits/gestion`)}>{company.name}</a>;
}

/** Leads to the form of the report that does not count, whose box makes it a deal of its own, or of the round that a total may include. */
function SeparateLink({ visit, alert }: { visit: Visit; alert: DuplicateAlert }): VNode | null {
  const repeat =
    'round' in alert
      ? alert.round
      : 'fact' in alert &&
        alert.fact.repeats.find((one) => measures[one.type] === 'deal' && !isYearTotal(one));
  if (!repeat) return null;
  const { slug, name } = alert.company;
  return (
    <a
      href={visit.href(
        `/acteurs/${slug}/faits/nouveau?remplace=${repeat.id}${'round' in alert ? '' : '&distincte'}`,
      )}
    >
      {('round' in alert ? statedTotalWords.answer : overviewWords.separate)[visit.lang]}
      <span class="visually-hidden"> ({name})</span>
    </a>
  );
}

function Requests({ visit, requests }: { visit: Visit; requests: readonly FactRequest[] }): VNode {
  const { lang } = visit;
  const w = inLang(requestWords, lang);
  const link = ({ id, proposed }: FactRequest): VNode => (
    <a href={visit.href(`/acteurs/faits-entreprises/demandes/${id}`)}>
      {proposed ? factText(proposed, lang) : w.removal}
    </a>
  );
  return (
    <PagedTable
      visit={visit}
      id="demandes"
      caption={overviewWords.requests[lang]}
      rows={requests}
      columns={[
        { head: factWords.company[lang], cell: (one) => one.name },
        { head: w.request, cell: link, text: true },
        { head: w.sentOn, cell: (one) => formatDay(one.at, lang) },
      ]}
    />
  );
}

/** GET /acteurs/faits-entreprises: requests and duplicates first, then totals and every entry. */
export const showOverview: Screen = async (visit) => {
  if (visit.url.searchParams.has('ajouter')) return showCompanyChoice(visit);
  const { lang } = visit;
  const w = inLang(overviewWords, lang);
  const f = inLang(factWords, lang);
  const { hasCompanies, entries, duplicates, years } = await factsOverview(visit.ctx);
  const totals = { round: f.raised, grant: f.grants, debt: factTypes.debt[lang] };
  return page(visit, {
    title: w.title,
    heading: { lead: w.lead },
    crumbs: directoryCrumbs(visit.lang),
    actions: [
      { path: '/acteurs/imports/nouveau?contenu=facts', label: w.importFacts, main: true },
      hasCompanies && { path: '/acteurs/faits-entreprises?ajouter=', label: w.addRound },
      hasCompanies && { path: '/territoire/acteurs?q=', label: f.inTable },
      !hasCompanies && { path: '/acteurs/imports/nouveau', label: w.importActors },
      { path: '/acteurs/faits-entreprises.csv', label: f.download },
    ],
    body: (
      <>
        <Requests visit={visit} requests={await waitingRequests(visit.ctx)} />
        <PagedTable
          visit={visit}
          id="doublons"
          caption={w.duplicates}
          note={w.duplicatesNote}
          rows={duplicates}
          columns={[
            { head: f.company, cell: ({ company }) => <CompanyLink visit={visit} company={company} /> },
            { head: f.fact, cell: (alert) => alertText(alert, lang), text: true },
            { head: f.actions, cell: (alert) => <SeparateLink visit={visit} alert={alert} /> },
          ]}
        />
        <DataTable
          caption={w.totals}
          note={w.totalsNote}
          rows={years}
          columns={[
            { head: w.year, cell: (one) => one.year },
            ...(['round', 'grant', 'debt'] as const).map((type) => ({
              head: totals[type],
              cell: (one: (typeof years)[number]) => <Total facts={one[type]} lang={lang} />,
            })),
          ]}
        />
        <PagedTable
          visit={visit}
          id="donnees"
          caption={w.entries}
          empty={hasCompanies ? w.noEntry : w.noCompany}
          dense
          rows={entries}
          columns={[
            { head: f.company, cell: ({ company }) => <CompanyLink visit={visit} company={company} /> },
            { head: f.fact, cell: ({ report }) => typeText(report, lang) },
            { head: f.date, cell: ({ report }) => formatPartialDate(report.date, lang) },
            {
              head: f.value,
              cell: ({ report }) => (
                <div>
                  <FactValue fact={report} lang={lang} />
                </div>
              ),
            },
            { head: f.source, cell: ({ report }) => report.source.title, text: true },
          ]}
        />
      </>
    ),
  });
};
