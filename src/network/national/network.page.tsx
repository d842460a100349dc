import type { VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang, untranslated } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { isOffered } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { DayChoice, dayAsked } from '#label/parts.tsx';
import { openingDay } from '#label/public.ts';
import { mainOrganisation } from '#people/public.ts';
import { outlinesCredit } from '#register/public.ts';
import { championsPath, networkPath, ownNetworkPath, siteLink, yearOf } from '../model/member.rules.ts';
import { networkWords } from '../model/messages.ts';
import { AbroadMap } from './abroad-map.component.tsx';
import { ChampionLogos, CompanySearch } from './companies.component.tsx';
import { askedText, showSearch } from './companies.page.tsx';
import { type Company, featured } from './companies.rules.ts';
import { endedLabelsNote } from './ended-labels.component.tsx';
import { yearAsked } from './files.page.ts';
import { FranceMap } from './france-map.component.tsx';
import { companyWords, mapWords, nationalWords } from './messages.ts';
import { membersIn, type Network } from './network.rules.ts';
import { readChampions, readNetwork } from './queries.ts';
import { territoryTable } from './table.component.tsx';
import { Definitions, Totals } from './totals.component.tsx';

interface Props {
  readonly visit: Visit;
  readonly network: Network;
}

const featuredOf = memoize((champions: readonly Company[]) => featured(champions, 8));

/** This page's query with some of its parameters only, and these others. */
function queryWith({ url }: Visit, kept: readonly string[], more: Record<string, string> = {}): string {
  const query = new URLSearchParams([...url.searchParams].filter(([name]) => kept.includes(name)));
  for (const [name, value] of Object.entries(more)) query.set(name, value);
  return query.size > 0 ? `?${query}` : '';
}

function YearLinks({ visit, network: { raisedYears } }: Props): VNode | null {
  if (raisedYears.length < 2) return null;
  const w = inLang(nationalWords, visit.lang);
  const asked = yearAsked(visit) || null;
  return (
    <p class="network-years no-print">
      {w.otherYears}
      {[null, ...raisedYears.slice(0, 6)].map((year) => {
        const query = queryWith(visit, ['au', 'tri'], year === null ? {} : { annee: String(year) });
        return (
          <a
            key={year}
            href={visit.href(`${visit.path}${query}#liste`)}
            aria-current={year === asked ? 'true' : undefined}
            rel="nofollow"
          >
            {year ?? w.latest}
          </a>
        );
      })}
    </p>
  );
}

function OpenCalls({ visit: { ctx, lang }, network }: Props): VNode | null {
  const today = civilDay(ctx.now());
  const calls = membersIn(network)
    .flatMap(({ name, url, content }) =>
      url ? (content?.calls ?? []).map((call) => ({ ...call, name, url })) : [],
    )
    .filter((one) => one.closesOn >= today)
    .sort((a, b) => a.closesOn.localeCompare(b.closesOn))
    .slice(0, 12);
  if (calls.length === 0) return null;
  return (
    <section class="stack" data-gap="small" aria-labelledby="appels">
      <h2 id="appels">{nationalWords.calls[lang]}</h2>
      <ul>
        {calls.map(({ slug, title, closesOn, name, url }) => (
          <li key={url + slug}>
            <a href={siteLink(url, `/places/${slug}`, lang)} lang={untranslated(title, lang)}>
              {title[lang]}
            </a>{' '}
            · {name} · {nationalWords.closes[lang](formatPartialDate(closesOn, lang))}
          </li>
        ))}
      </ul>
    </section>
  );
}

function About({ visit, network, asked }: Props & { readonly asked: string | null }): VNode {
  const { lang } = visit;
  const w = inLang(nationalWords, lang);
  const offMap = network.territories
    .filter((one) => one.departments.length === 0 && one.abroad === null)
    .map((one) => one.name[lang]);
  const given = { ...(asked !== null && asked !== civilDay(visit.ctx.now()) && { au: asked }) };
  const query = queryWith(visit, yearAsked(visit) ? ['annee', 'tri'] : ['tri'], given);
  return (
    <section class="stack network-about" data-gap="small" aria-labelledby="definitions">
      <h2 id="definitions">{w.method}</h2>
      <MethodLink visit={visit} section="network" />
      <Definitions lang={lang} network={network} />
      {offMap.length > 0 && <p>{w.offMap(offMap.join(' ; '))}</p>}
      <p>{mapWords.mapCredit[lang](outlinesCredit)}</p>
      <DayChoice visit={visit} path={visit.path} asked={asked} />
      <p class="row no-print">
        {visit.path !== networkPath && <a href={visit.href(networkPath)}>{networkWords.network[lang]}</a>}
        <a href={visit.href(`${networkPath}.csv${query}`)} data-turbo="false">
          {w.asCsv}
        </a>
        <a href={visit.href(`${networkPath}.json${query}`)} data-turbo="false">
          {w.asJson}
        </a>
      </p>
    </section>
  );
}

function DayNotice({ visit, network: { day } }: Props): VNode | null {
  const { ctx, lang, url, path, site } = visit;
  const w = inLang(nationalWords, lang);
  const today = civilDay(ctx.now());
  if (day === today) return null;
  return (
    <Notice kind="info">
      <p>
        {site.example && !url.searchParams.has('au') && `${w.realOnly} `}
        {(url.searchParams.has('au') ? w.otherDay : w.pastDay)(formatPartialDate(day, lang))}{' '}
        {day < today && path === '/labels/reseau' && `${w.termsOfTheDay} `}
        <a href={visit.href(`${path}?au=${today}`)}>{w.today}</a>
      </p>
    </Notice>
  );
}

/** False on the site of an office alone. */
async function hasOwnTerritory({ ctx, site }: Visit): Promise<boolean> {
  const hasSection = site.sections?.some((one) => one.path === '/territoire') ?? false;
  return hasSection && Boolean(await mainOrganisation(ctx, 'territory'));
}

function PastYearNote({ visit, network }: Props): VNode | null {
  const year = network.years.latest;
  const later = network.territories.filter((one) => one.isLater).map((one) => one.name[visit.lang]);
  if (year < 1990 || !isOffered(visit.site, { path: '/programme' })) return null;
  const w = inLang(nationalWords, visit.lang);
  return (
    <p>
      {network.followsResults ? w.asInResults : w.recounted}{' '}
      {later.length > 0 && w.joinedLater(later.join(', '))}{' '}
      <a href={visit.href(`/programme?annee=${year}`)}>{w.resultsOf(year)}</a>
    </p>
  );
}

/** `asked` is null when the address names a day that does not exist. */
async function networkPage(
  visit: Visit,
  asked: string | null,
  scope: 'network' | 'labels',
): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(nationalWords, lang);
  const ofLabels = scope === 'labels';
  const network = await readNetwork(ctx, {
    ...(asked && { day: asked }),
    year: yearAsked(visit) || null,
    scope,
  });
  const champions = await readChampions(ctx, network);
  const members = membersIn(network);
  const [title, lead] = ofLabels ? [w.labelsTitle, w.labelsLead] : [networkWords.network[lang], w.lead];
  return page(visit, {
    title,
    description: lead,
    ...(ofLabels && { crumbs: [{ path: '/labels', label: w.labels }] }),
    body: (
      <>
        <DayNotice visit={visit} network={network} />
        {members.length > 0 && network.years.latest < yearOf(civilDay(ctx.now())) && (
          <PastYearNote visit={visit} network={network} />
        )}
        <header class="network-hero">
          <div>
            <h1>{title}</h1>
            <p class="lead">{lead}</p>
            <Totals lang={lang} network={network} />
          </div>
          <FranceMap lang={lang} network={network} />
        </header>
        {!ofLabels && (await endedLabelsNote(visit, network))}
        {members.some((one) => one.kind === 'example') && <p class="showcase-fictitious">{w.fictitious}</p>}
        <AbroadMap lang={lang} network={network} />
        {champions.length > 0 && (
          <section class="network-section" aria-labelledby="champions">
            <h2 id="champions">{companyWords.champions[lang]}</h2>
            <a href={visit.href(championsPath)}>{companyWords.allChampions[lang]}</a>
            <ChampionLogos lang={lang} champions={featuredOf(champions)} />
          </section>
        )}
        {members.some((one) => one.kind !== 'spreadsheet') && <CompanySearch visit={visit} />}
        <section class="network-section">
          <h2 id="liste">{w.territories}</h2>
          <YearLinks visit={visit} network={network} />
          {network.territories.length > 0 ? (
            await territoryTable(visit, network, ofLabels)
          ) : (
            <div>
              {w.none}{' '}
              {!ofLabels && (await hasOwnTerritory(visit)) && (
                <a href={visit.href(ownNetworkPath)}>{w.ownNetwork}</a>
              )}
            </div>
          )}
        </section>
        <OpenCalls visit={visit} network={network} />
        <About visit={visit} network={network} asked={asked} />
      </>
    ),
  });
}

/** A search reads every directory. */
const searchInTurn = createQueue()(showSearch);

/** GET /reseau?au=2026-06-30&annee=2025&tri=-jobs, or a search with `q`. */
export const showNetwork: Screen = (visit) =>
  askedText(visit, 'q') === '' ? networkPage(visit, dayAsked(visit), 'network') : searchInTurn(visit);

/** GET /labels/reseau?au=2015-06-30: the same page, for the labels of a day and their dates. */
export const showLabelled: Screen = async (visit) => {
  const { ctx, url } = visit;
  const asked = url.searchParams.has('au') ? dayAsked(visit) : await openingDay(ctx, civilDay(ctx.now()));
  return networkPage(visit, asked, 'labels');
};
