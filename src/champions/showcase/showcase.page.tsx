import type { ComponentChildren, VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { decimalEuros } from '#kit/base/money.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { csvDownload } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import { page } from '#kit/ui/page.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { Logo, PartialMatches, ShortlistBar, withShortlist } from '#register/parts.tsx';
import {
  type ActorName,
  headlineTypes,
  namedCompanies,
  type Purchase,
  publicPurchases,
  publicSource,
} from '#register/public.ts';
import { ChangesSection, CohortOrigin } from '../cohorts/members.component.tsx';
import { cohortWords } from '../cohorts/messages.ts';
import { cohortChanges, findCohortEvenWithdrawn, listCohorts } from '../cohorts/queries.ts';
import {
  type Cohort,
  type CohortMember,
  cohortPath,
  isTeamChoice,
  unnamedCompany,
} from '../core/cohort.rules.ts';
import { toolPaths } from '../core/paths.rules.ts';
import { championsPermissions } from '../core/permissions.ts';
import { publicRules } from '../rule-sets/queries.ts';
import type { Criteria } from '../rule-sets/rule-set.rules.ts';
import { RulesSection } from '../rule-sets/rules.component.tsx';
import { ChampionCard } from './card.component.tsx';
import { FilterForm } from './filters.component.tsx';
import { showcaseWords } from './messages.ts';
import { readShowcase, type Showcase } from './queries.ts';
import {
  addressWith,
  type Champion,
  type Filters,
  filtered,
  isFiltered,
  matchesOf,
  readFilters,
} from './rules.ts';
import { withFiltersInWords } from './search.rules.ts';
import { CohortCharts, CohortTotals, SourceList } from './totals.component.tsx';

/** Links that a higher module adds to a company's card. */
export type CardLinks = (visit: Visit, cohort: Cohort, company: ActorName) => ComponentChildren;

/** A link that a higher module offers while no cohort is published. */
export type EmptyLink = (visit: Visit) => Promise<ComponentChildren>;

interface View {
  readonly visit: Visit;
  readonly cohort: Cohort;
  /** The cohort that the address names; null where it follows the latest. */
  readonly asked: string | null;
  readonly showcase: Showcase;
  /** Not cached with the showcase, since they name companies outside it. */
  readonly purchases: ReadonlyMap<string, Purchase>;
  readonly filters: Filters;
  readonly matching: readonly Champion[];
}

/** Null when nothing is published. A cohort that is unknown or withdrawn is not found. */
async function viewOf(visit: Visit, cohorts: readonly Cohort[]): Promise<View | null> {
  const { ctx, url } = visit;
  const asked = url.searchParams.get('cohort') || null;
  const named = asked === null ? null : await findCohortEvenWithdrawn(ctx, asked);
  const cohort = asked === null ? cohorts[0] : found(named?.withdrawn === null ? named : null);
  if (!cohort) return null;
  const showcase = await readShowcase(ctx, cohort, civilDay(ctx.now()));
  const filters = readFilters(url.searchParams);
  const local = showcase.champions.filter((one) => !one.url).map((one) => one.actor.slug);
  const purchases = await publicPurchases(ctx, local, civilDay(ctx.now()));
  return {
    visit,
    cohort,
    asked,
    showcase,
    purchases,
    filters,
    matching: filtered(showcase.champions, filters),
  };
}

/** For the page, whose form shows the filters. They are not read in the words if that would lose a full match. */
function withWordsRead(view: View): View {
  const filters = withFiltersInWords(view.showcase.champions, view.filters);
  const matching = filters === view.filters ? view.matching : filtered(view.showcase.champions, filters);
  const kept = new Set(matching);
  return view.matching.every((one) => kept.has(one)) ? { ...view, filters, matching } : view;
}

/** GET /champions?cohort=&q=&domain=&commune=&country=&sort=&page= */
export async function showShowcase(
  request: Visit,
  cardLinks?: CardLinks,
  emptyLink?: EmptyLink,
): Promise<Response> {
  const visit = await withShortlist(request);
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  const cohorts = await listCohorts(visit.ctx);
  const typed = await viewOf(visit, cohorts);
  if (typed === null) return emptyPage(visit, 'site', await emptyLink?.(visit));
  const view = withWordsRead(typed);
  const { cohort, asked, showcase, filters } = view;
  const { champions } = showcase;
  const changes = await cohortChanges(visit.ctx, cohort);
  const { partial } = matchesOf(champions, filters);
  const listed = await inDirectory({ ...view, matching: [...view.matching, ...partial] });
  const cards = cardsOf(view, cardLinks, changes?.entered, listed, partial);
  return page(visit, {
    title: asked === null ? w.title : cohort.title[lang],
    description: leadOf(cohort)[lang],
    body: (
      <>
        <Hero view={view} cohorts={cohorts} />
        {view.showcase.champions.some((one) => one.fictitious) && (
          <p class="showcase-fictitious">{w.someFictitious}</p>
        )}
        <section class="stack showcase-list" aria-labelledby="entreprises">
          <div class="row">
            <h2 id="entreprises">{w.list}</h2>
            <p class="muted">{countOf(view)}</p>
            {isFiltered(filters) && (
              <a href={visit.href(`${addressWith('/champions', asked)}#entreprises`)}>{w.clear}</a>
            )}
          </div>
          <FilterForm visit={visit} cohort={asked} champions={champions} filters={filters} />
          {cards}
        </section>
        <ChangesSection visit={visit} changes={changes} />
        <CohortCharts lang={lang} cohort={cohort} showcase={showcase} csv={csvOf(view)} />
        <Selection view={view} rules={await publicRules(visit.ctx, cohort)} />
        <About view={view} />
        <ShortlistBar visit={visit} />
      </>
    ),
  });
}

/** The slugs of the members that this territory lists. A programme's cohort has those of others too. */
async function inDirectory({ visit: { ctx }, cohort, matching }: View): Promise<ReadonlySet<string>> {
  const slugs = matching.filter((one) => !one.archived).map((one) => one.actor.slug);
  if (cohort.owner.id === ctx.territory?.id) return new Set(slugs);
  return new Set((await namedCompanies(ctx, slugs)).map((one) => one.slug));
}

function leadOf(cohort: Cohort): Said {
  if (isTeamChoice(cohort)) return showcaseWords.pickedLead;
  return cohort.callPath ? showcaseWords.winnersLead : showcaseWords.lead;
}

function csvOf({ visit, cohort }: View, filters?: Filters): string {
  return visit.href(addressWith('/champions.csv', cohort.slug, filters));
}

function countOf({ visit, cohort, filters, matching }: View): string {
  return showcaseWords.count[visit.lang](
    isFiltered(filters) ? matching.length : cohort.selected,
    cohort.selected,
  );
}

function cardsOf(
  { visit, cohort, showcase, purchases, filters, matching }: View,
  cardLinks?: CardLinks,
  entered: readonly CohortMember[] = [],
  listed: ReadonlySet<string> = new Set(),
  partial: readonly Champion[] = [],
): VNode {
  const w = inLang(showcaseWords, visit.lang);
  const listOf = (champions: readonly Champion[]): VNode => (
    <ul class="champions">
      {champions.map((one) => (
        <ChampionCard
          key={one.actor.slug}
          visit={visit}
          champion={one}
          purchase={purchases.get(one.actor.slug)}
          isNew={entered.some(({ slug }) => slug === one.actor.slug)}
          isInDirectory={listed.has(one.actor.slug)}
          query={filters.q}
        >
          {cardLinks?.(visit, cohort, one.actor)}
        </ChampionCard>
      ))}
    </ul>
  );
  const others = partial.length > 0 && <PartialMatches lang={visit.lang}>{listOf(partial)}</PartialMatches>;
  if (matching.length === 0 && isFiltered(filters)) return others || <p class="empty">{w.noMatch}</p>;
  const { rows, links } = paged(visit, matching, { label: w.list, size: 24, anchor: 'entreprises' });
  const unnamed = showcase.unnamed.length;
  const merged = cohort.selected - showcase.champions.length - unnamed - showcase.teamOnly;
  return (
    <>
      {listOf(rows)}
      {links}
      {rows.at(-1) === matching.at(-1) && others}
      {unnamed > 0 && <p class="showcase-note">{w.unnamed(unnamed)}</p>}
      {showcase.teamOnly > 0 && <p class="showcase-note">{w.notShown(showcase.teamOnly)}</p>}
      {merged > 0 && <p class="showcase-note">{cohortWords.merged[visit.lang](merged)}</p>}
    </>
  );
}

function Hero({
  view: { visit, cohort, showcase },
  cohorts,
}: {
  view: View;
  cohorts: readonly Cohort[];
}): VNode {
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  return (
    <header class="showcase-hero">
      <div class="showcase-logos">
        {showcase.champions
          .filter((one) => one.logo)
          .slice(0, 6)
          .map(({ actor, name, logo }) => (
            <Logo key={actor.slug} name={name} logo={logo} />
          ))}
      </div>
      <p class="showcase-kicker">{cohort.owner.name}</p>
      <h1>{w.title}</h1>
      <p class="lead">{leadOf(cohort)[lang]}</p>
      <p class="showcase-cohort">
        <strong>{cohort.title[lang]}</strong>, {w.assessed(formatPartialDate(cohort.asOf, lang))}.{' '}
        <a href="#selection">{w.how}</a>
      </p>
      {cohorts.some((one) => one.id !== cohort.id) && (
        <nav aria-label={w.cohorts}>
          <ul class="showcase-cohorts">
            {cohorts.map(({ id, slug, title }) => (
              <li key={id}>
                <a
                  href={visit.href(addressWith('/champions', slug))}
                  aria-current={id === cohort.id ? 'true' : undefined}
                >
                  {title[lang]}
                </a>
              </li>
            ))}
          </ul>
        </nav>
      )}
      <CohortTotals lang={lang} cohort={cohort} showcase={showcase} />
    </header>
  );
}

function Selection({ view: { visit, cohort }, rules }: { view: View; rules: Criteria }): VNode {
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  const days = [formatPartialDate(cohort.asOf, lang), formatDay(cohort.publishedAt, lang)] as const;
  return (
    <section class="stack showcase-selection" data-gap="small" aria-labelledby="selection">
      <h2 id="selection">{w.how}</h2>
      {cohort.callPath || isTeamChoice(cohort) ? (
        <CohortOrigin lang={lang} cohort={cohort} />
      ) : (
        <>
          <p>
            {w.method(cohort.owner.name, ...days, cohort.ruleVersion)}{' '}
            <a href={visit.href(cohortPath(cohort))}>{w.fullRule}</a>
          </p>
          {cohort.handPicked + cohort.setAside > 0 && <p>{w.byHand(cohort.handPicked, cohort.setAside)}</p>}
          <RulesSection visit={visit} rules={rules} />
        </>
      )}
    </section>
  );
}

function About({ view }: { view: View }): VNode {
  const { visit, asked, showcase, filters } = view;
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  return (
    <div class="columns showcase-about">
      <section class="stack" data-gap="small" aria-labelledby="sources">
        <h2 id="sources">{w.reading}</h2>
        <MethodLink visit={visit} section="cohorts" />
        <SourceList lang={lang} sources={showcase.sources} csv={csvOf(view)} />
      </section>
      <section class="stack" data-gap="small" aria-labelledby="reuse">
        <h2 id="reuse">{w.reuse}</h2>
        <p>
          <a href={csvOf(view, filters)} data-turbo="false">
            {w.csv}
          </a>
        </p>
        <EmbedCode visit={visit} path={addressWith('/integrer/champions', asked, filters)} title={w.title} />
      </section>
    </div>
  );
}

function emptyPage(visit: Visit, frame: 'site' | 'lent', link?: ComponentChildren): Response {
  const kind = (['territory', 'programme'] as const).find((one) =>
    mayWithAny(visit.viewer, championsPermissions, `champions.${one}`),
  );
  const w = inLang(showcaseWords, visit.lang);
  return page(visit, {
    title: w.title,
    description: w.lead,
    frame,
    body: (
      <>
        <header class="showcase-hero">
          <p class="showcase-kicker">{visit.site.identity.name}</p>
          <h1>{w.title}</h1>
          <p class="lead">{w.lead}</p>
        </header>
        <div class="empty">
          <h2>{w.emptyTitle}</h2>
          <p>{w.emptyWhy}</p>
          <p class="row">
            {link}
            {kind && (
              <a class="button" href={visit.href(toolPaths[kind])}>
                {w.manage}
              </a>
            )}
            <a class="button" data-kind="secondary" href={visit.href('/acteurs')}>
              {w.directory}
            </a>
          </p>
        </div>
      </>
    ),
  });
}

/** GET /integrer/champions: the cards alone, for another site's page. */
export const showShowcaseFrame: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(showcaseWords, lang);
  const view = await viewOf(visit, await listCohorts(visit.ctx));
  if (view === null) return emptyPage(visit, 'lent');
  const { cohort, asked, filters } = view;
  const cards = cardsOf(view);
  return page(visit, {
    title: cohort.title[lang],
    description: leadOf(cohort)[lang],
    frame: 'lent',
    body: (
      <>
        <header class="frame-head">
          <h1>{cohort.title[lang]}</h1>
          <p>
            {cohort.owner.name}, {w.assessed(formatPartialDate(cohort.asOf, lang))}, {countOf(view)}.{' '}
            <a href={visit.href(addressWith('/champions', asked, filters))}>{w.whole}</a>
          </p>
        </header>
        <h2 id="entreprises" class="visually-hidden">
          {w.list}
        </h2>
        {cards}
      </>
    ),
  });
};

const csvColumns =
  'company,name,fact,date,amount,currency,amount_eur,headcount,country,disputed,source,publisher,source_url,read_on,hand_pick_reason'.split(
    ',',
  );

function padded<Cell>(cells: readonly Cell[]): (Cell | null)[] {
  return csvColumns.map((_, index) => cells[index] ?? null);
}

/** GET /champions.csv: one row for each public figure of the cohort's companies, and an empty one for a company without any. */
export const downloadShowcaseCsv: Screen = async (visit) => {
  const view = await viewOf(visit, await listCohorts(visit.ctx));
  const amount = (cents: bigint | null): string | null => (cents === null ? null : decimalEuros(cents));
  const rows = (view?.matching ?? []).flatMap(({ actor: { slug, name }, facts, offices, handPick }) => {
    const own = [...headlineTypes.flatMap((type) => facts[type]), ...offices].map((one) => [
      ...[slug, name, one.type, one.date, amount(one.cents), one.currency, amount(one.euroCents), one.number],
      ...[
        one.country,
        String(one.disputed),
        publicSource(one.source).title,
        one.source.publisher,
        one.source.url,
        one.readOn,
      ],
    ]);
    return (own.length > 0 ? own : [[slug, name]]).map((cells) =>
      padded(cells).with(-1, handPick?.reason ?? null),
    );
  });
  // An unnamed member keeps what the totals need, without its sources and exact dates.
  const unnamed = (view && !isFiltered(view.filters) ? view.showcase.unnamed : []).flatMap(
    ({ slug, facts }) => {
      const own = headlineTypes
        .flatMap((type) => facts[type])
        .map((one) => [
          one.type,
          one.date.slice(0, 4),
          amount(one.cents),
          one.currency,
          amount(one.euroCents),
          one.number,
        ]);
      return (own.length > 0 ? own : [[]]).map((cells) => padded([slug, unnamedCompany.fr, ...cells]));
    },
  );
  return csvDownload(toCsv(csvColumns, [...rows, ...unnamed]), 'champions.csv');
};
