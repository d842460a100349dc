import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { hasArea } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { countedApart } from '#kit/formats/fictitious.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PageLinks } from '#kit/ui/paged.tsx';
import { editWords } from '#register/actors/actors/editing.messages.ts';
import { listWords } from '#register/actors/core/messages.ts';
import { importPermissions, registerPermissions } from '#register/actors/core/permissions.ts';
import { registerTexts } from '#register/actors/core/territory.page.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import type { StoredLogo } from '#register/actors/logos/rules.ts';
import { filtersSaid, namesIn } from '#register/actors/model/facet-label.rules.ts';
import {
  type ActorRequest,
  addressOf,
  countFilters,
  withoutValues,
} from '#register/actors/model/filters.rules.ts';
import { addressWith, picturePaths } from '#register/actors/model/pictures.rules.ts';
import { type DirectorySearch, searchDirectory } from '#register/actors/search/directory-search.queries.ts';
import { asWordsOnly } from '#register/actors/search/filter-words.rules.ts';
import { EmptyList, FacetForm, ListNotices } from '#register/actors/search/filters.component.tsx';
import { readCurrentFilters } from '#register/actors/search/filters.queries.ts';
import { languageHint } from '#register/actors/search/language-hint.component.tsx';
import { type ActorCards, type ActorList, pageSize } from '#register/actors/search/list.queries.ts';
import { PartialMatches } from '#register/actors/search/matches.component.tsx';
import { matchWords } from '#register/actors/search/messages.ts';
import { countFictitious } from '#register/actors/search/passing-rows.queries.ts';
import { type FilterNotice, ignoredNotices } from '#register/actors/search/read-filters.rules.ts';
import { isJoiningPublic } from '#register/community/companies/settings.queries.ts';
import { joiningPath } from '#register/community/companies/settings.rules.ts';
import { FollowLinks } from '#register/community/following/links.component.tsx';
import { appliedFilters, feedPath } from '#register/community/following/rules.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { memberBadges } from '#register/community/memberships/queries.ts';
import { namedCompanies } from '#register/community/shortlist-links/companies.queries.ts';
import {
  ShortlistBar,
  shortlistFields,
  withShortlist,
} from '#register/community/shortlist-links/links.component.tsx';
import { PictureFoot, PictureNotes } from '#register/observatory/charts/frame.component.tsx';
import { drawMap } from '#register/observatory/charts/map.page.tsx';
import { lookingWords, mapWords } from '#register/observatory/charts/messages.ts';
import { untranslatedNotice } from '#register/observatory/settings/translations.page.tsx';
import { ActorCard } from './card.component.tsx';
import { facetPages } from './facet-pages.component.ts';
import { ViewTitle, viewPage } from './frame.page.tsx';
import { directoryFrame, ReuseNotes, SortLinks } from './list.component.tsx';
import { ListAndMap, PaneSwitch } from './map-pane.component.tsx';
import { readCardMarks } from './marks.queries.ts';
import type { CardMarks, FindCohorts } from './marks.rules.ts';
import { NeedLinks } from './need-links.component.tsx';
import { countOutsideYear } from './outside-year.queries.ts';
import { credits } from './pictures.page.tsx';
import { hasSavedViews } from './saved-views.queries.ts';

/** What the address asks for, read the same way for the page and the frame. */
async function readDirectory(visit: Visit, findCohorts: FindCohorts): Promise<Shown & { results: VNode }> {
  const { ctx } = visit;
  const asked = await readCurrentFilters(ctx, visit.url.searchParams);
  const champions = [...(await findCohorts(ctx, null)).keys()];
  const { list, partial, undecided, request: read } = await searchDirectory(ctx, asked.request, champions);
  const { ignored } = list.counts;
  const filters = withoutValues(read.filters, ignored);
  const request = { ...read, filters, page: list.page };
  const typed = { ...asked.request, filters: withoutValues(asked.request.filters, ignored) };
  const slugs = [list, partial, undecided].flatMap((cards) => cards?.actors ?? []).map((one) => one.slug);
  const logos = await actorLogos(ctx, slugs);
  const badges = await memberBadges(ctx, slugs);
  const marks = await readCardMarks(ctx, slugs, findCohorts);
  const named = ctx.territory ? await namedCompanies(ctx, slugs) : [];
  const reachable = new Set(named.flatMap((one) => (one.obstacle === null ? one.slug : [])));
  const year = Number(civilDay(ctx.now()).slice(0, 4));
  const outside = { year, count: await countOutsideYear(ctx, filters, year) };
  const hint = list.counts.total === 0 && !partial ? await languageHint(visit, filters.q) : null;
  const notices = [...asked.notices, ...ignoredNotices(ignored)];
  const fictitious = await countFictitious(ctx, filters);
  const cards = { logos, badges, marks, reachable };
  const shown = { visit, request, list, typed, partial, undecided, outside, fictitious, hint, notices };
  const results = <Results {...shown} {...cards} />;
  return { visit, request, list, results };
}

/** GET /integrer/annuaire: the search, the filters and the list, for another site's page. */
export async function showDirectoryFrame(visit: Visit, findCohorts: FindCohorts): Promise<Response> {
  const w = inLang(listWords, visit.lang);
  const { request, list, results } = await readDirectory(visit, findCohorts);
  return page(visit, {
    title: w.title,
    description: w.description,
    frame: 'lent',
    body: (
      <>
        <h1 class="visually-hidden">{w.title}</h1>
        <FacetForm visit={visit} request={request} counts={list.counts} />
        {results}
        <p>
          <a href={visit.href(addressOf('/acteurs', request))}>{w.whole}</a>
        </p>
      </>
    ),
  });
}

/** GET /acteurs and /acteurs/carte: the list beside the map. The second puts the map first, and alone loads its script. */
export async function showActors(asked: Visit, findCohorts: FindCohorts): Promise<Response> {
  const visit = await withShortlist(asked);
  const { ctx, lang } = visit;
  const w = inLang(listWords, lang);
  const { request, list, results } = await readDirectory(visit, findCohorts);
  const { filters } = request;
  const { lead, about } = await registerTexts(ctx, lang);
  const map = await drawMap(visit, filters, visit.href);
  const { pane } = map;
  const isMap = visit.path === picturePaths.map;
  const address = addressOf(visit.path, { filters });
  const own =
    countFilters(filters) === 1 && filters.domain.length + filters.commune.length === 1
      ? facetPages(list.counts).find((one) => one.path === address)
      : undefined;
  const title = isMap ? map.title : (own?.title[lang] ?? w.title);
  const maySave = may(visit.viewer, registerPermissions, 'view.save');
  return viewPage(visit, {
    ...{ view: 'list', request, counts: list.counts, extra: shortlistFields(visit), title },
    description: isMap ? map.lead : (own?.detail?.[lang] ?? w.description),
    besideSearch: pane && <PaneSwitch visit={visit} request={request} />,
    listedAt: own?.path,
    feed: addressOf(feedPath, { filters: appliedFilters(filters, list.counts.own) }),
    body: (
      <>
        <ViewTitle visit={visit} text={title} isHidden />
        <ListAndMap visit={visit} request={request} pane={pane} live={map.live}>
          {results}
        </ListAndMap>
        {await untranslatedNotice(visit)}
        {isMap && list.counts.total > 0 ? (
          <>
            {map.legend}
            {map.controls}
            {map.others}
            <PictureNotes drawing={map} />
            {map.table}
            <PictureFoot visit={visit} picture="map" filters={filters} drawing={map} maySave={maySave} />
          </>
        ) : (
          <>
            <p class="lead">{lead}</p>
            <ReuseNotes
              about={about}
              visit={visit}
              request={request}
              links={await otherPages(visit, request)}
            />
          </>
        )}
        {await credits(visit, map)}
        <ShortlistBar visit={visit} />
      </>
    ),
  });
}

type Shown = { visit: Visit; request: ActorRequest; list: ActorList };

type ResultsProps = Shown & {
  /** Before filters were read in its words. */
  typed: ActorRequest;
  partial: ActorCards | null;
  undecided: DirectorySearch['undecided'];
  logos: ReadonlyMap<string, StoredLogo>;
  marks: CardMarks;
  badges: ReadonlyMap<string, number>;
  /** Those of the results that were closed before this year, or founded after it. */
  outside: { year: number; count: number };
  fictitious: number;
  hint: VNode | null;
  notices: readonly FilterNotice[];
  /** The slugs of those that can be asked for an introduction. */
  reachable: ReadonlySet<string>;
};

function Cards(props: ResultsProps & { cards: ActorCards }): VNode {
  const { visit, request, logos, badges, marks, reachable, cards } = props;
  return (
    <ul class="cards">
      {cards.actors.map((actor) => (
        <ActorCard
          key={actor.slug}
          visit={visit}
          actor={actor}
          logo={logos.get(actor.slug)}
          marks={marks}
          memberIn={badges.get(actor.slug)}
          facts={cards.facts.get(actor.slug)}
          needs={cards.needs.get(actor.slug)}
          stage={cards.stages.get(actor.slug)}
          namesake={cards.namesakes.get(actor.slug)}
          introduction={
            reachable.has(actor.slug) ? visit.href(`/acteurs/${actor.slug}/mise-en-relation`) : undefined
          }
          query={request.filters.q}
        />
      ))}
    </ul>
  );
}

function Undecided(props: ResultsProps): VNode | null {
  const { visit, undecided } = props;
  if (!undecided) return null;
  const w = inLang(matchWords, visit.lang);
  return (
    <section class="stack partial-matches" aria-labelledby="undecided">
      <div>
        <h2 id="undecided">{w.undecided}</h2>
        <p class="muted">{w.undecidedHint}</p>
      </div>
      <Cards {...props} cards={undecided} />
      {undecided.pages > 1 && (
        <p>
          <a
            href={visit.href(addressOf(visit.path, { filters: undecided.filters }))}
            target={targetInPlace(visit.path)}
          >
            {w.allUndecided(formatNumber(undecided.counts.total, visit.lang))}
          </a>
        </p>
      )}
    </section>
  );
}

function WordsOnlyLink({ visit, typed: { filters } }: ResultsProps): VNode {
  const address = addressOf(visit.path, { filters: { ...filters, q: asWordsOnly(filters.q) } });
  return (
    <p>
      <a href={visit.href(address)} target={targetInPlace(visit.path)}>
        {matchWords.wordsOnly[visit.lang](filters.q)}
      </a>
    </p>
  );
}

function countText({ visit: { lang }, list: { counts }, partial, fictitious }: ResultsProps): string {
  if (counts.total === 0 && partial) return matchWords.noFull[lang];
  return countedApart(listWords.countLabel[lang], counts.total, fictitious, lang);
}

/** What a screen reader says after the page's title. */
function SpokenOutcome(props: ResultsProps): VNode | null {
  const { visit, request, list, partial } = props;
  const filters = filtersSaid(request.filters, visit.lang, namesIn(list.counts.facets), list.counts.own);
  if (filters === '') return null;
  const others = partial ? `, ${matchWords.partialCount[visit.lang](partial.actors.length)}` : '';
  return (
    <p class="visually-hidden" role="status" data-announced>
      {`${countText(props).replace(/\.$/, '')}${others}. ${listWords.active[visit.lang]}, ${filters}`}
    </p>
  );
}

function Results(props: ResultsProps) {
  const { visit, request, typed, list, partial, outside, hint } = props;
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const { counts, actors, page: number, pages } = list;
  const first = (number - 1) * pageSize + 1;
  return (
    <section class="stack" id="resultats" aria-labelledby="results-count">
      <div class="view-head">
        <h2 class="results-count" id="results-count" data-long={props.fictitious > 0 || undefined}>
          {countText(props)}
          {pages > 1 && (
            <span class="visually-hidden">
              , {w.onPage(formatNumber(first, lang), formatNumber(first + actors.length - 1, lang))}
            </span>
          )}
        </h2>
        {counts.total > 1 && <SortLinks visit={visit} request={request} counts={counts} />}
      </div>
      <SpokenOutcome {...props} />
      <ListNotices notices={props.notices} lang={lang} />
      {typed.filters.q !== request.filters.q && <WordsOnlyLink {...props} />}
      <NeedLinks visit={visit} request={request} counts={counts} />
      {counts.match === 'near' && counts.total > 0 && (
        <Notice kind="info" role="status">
          <p>
            <span class="notice-kind">{w.nearTitle}</span> {w.near(request.filters.q)}
          </p>
        </Notice>
      )}
      {actors.length > 0 && <Cards {...props} cards={list} />}
      {actors.length === 0 && !partial && (
        <EmptyList visit={visit} request={request} counts={counts} hint={hint} />
      )}
      <PageLinks
        visit={visit}
        label={w.title}
        page={number}
        pages={pages}
        address={(to) => addressOf(visit.path, { ...typed, page: to })}
      />
      {outside.count > 0 && (
        <p class="muted">{w.inYear(formatNumber(counts.total - outside.count, lang), outside.year)}</p>
      )}
      {visit.ctx.territory && visit.path !== directoryFrame && (
        <FollowLinks visit={visit} filters={appliedFilters(request.filters, counts.own)} />
      )}
      <Undecided {...props} />
      {partial && (
        <PartialMatches lang={lang}>
          <Cards {...props} cards={partial} />
        </PartialMatches>
      )}
    </section>
  );
}

async function otherPages(
  visit: Visit,
  { filters }: ActorRequest,
): Promise<{ path: string; label: string }[]> {
  const { ctx, lang, viewer } = visit;
  const isVisitor = !may(viewer, importPermissions, 'import.keep');
  return [
    { path: `${addressOf(picturePaths.map, { filters })}#communes`, label: mapWords.caption[lang] },
    isVisitor &&
      ctx.territory && { path: '/territoire/ajouter-mon-entreprise', label: editWords.addMine[lang] },
    isVisitor &&
      hasArea(ctx, 'members') &&
      (await isJoiningPublic(ctx)) && { path: joiningPath, label: memberWords.join[lang] },
    (await hasSavedViews(ctx)) && { path: '/vues', label: lookingWords.savedViews[lang] },
    may(viewer, registerPermissions, 'view.save') && {
      path: addressWith('/vues/nouvelle', filters, [['vue', 'list']]),
      label: lookingWords.save[lang],
    },
  ].filter((link) => !!link);
}
