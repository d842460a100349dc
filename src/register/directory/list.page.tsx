import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { hasArea } from '#kit/context/areas.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PageLinks } from '#kit/ui/paged.tsx';
import { viewMenu, viewTabs } from '../charts/frame.component.tsx';
import { lookingWords } from '../charts/messages.ts';
import { isJoiningPublic } from '../companies/settings.queries.ts';
import { joiningPath } from '../companies/settings.rules.ts';
import { listWords } from '../core/messages.ts';
import { importPermissions, registerPermissions } from '../core/permissions.ts';
import { registerTexts } from '../core/territory.page.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import { editWords } from '../editing/messages.ts';
import { FollowLinks } from '../following/links.component.tsx';
import { appliedFilters, feedPath } from '../following/rules.ts';
import { actorLogos } from '../logos/queries.ts';
import type { StoredLogo } from '../logos/rules.ts';
import { memberWords } from '../memberships/messages.ts';
import { memberBadges } from '../memberships/queries.ts';
import { filtersSaid, namesIn } from '../model/facet-label.rules.ts';
import { type ActorRequest, addressOf, countFilters, withoutValues } from '../model/filters.rules.ts';
import { addressWith } from '../model/pictures.rules.ts';
import { type DirectorySearch, searchDirectory } from '../search/directory-search.queries.ts';
import { asWordsOnly } from '../search/filter-words.rules.ts';
import { EmptyList, FacetForm, FiltersOn, ListNotices } from '../search/filters.component.tsx';
import { readCurrentFilters } from '../search/filters.queries.ts';
import { languageHint } from '../search/language-hint.component.tsx';
import { type ActorCards, type ActorList, pageSize } from '../search/list.queries.ts';
import { PartialMatches } from '../search/matches.component.tsx';
import { matchWords } from '../search/messages.ts';
import { ignoredNotices } from '../search/read-filters.rules.ts';
import { untranslatedNotice } from '../settings/translations.page.tsx';
import { ShortlistBar, shortlistFields, withShortlist } from '../shortlist-links/links.component.tsx';
import { ActorCard } from './card.component.tsx';
import { facetPages } from './facet-pages.component.ts';
import { directoryFrame, LandscapeTable, ReuseNotes, SortLinks } from './list.component.tsx';
import { readCardMarks } from './marks.queries.ts';
import type { CardMarks, FindCohorts } from './marks.rules.ts';
import { NeedLinks } from './need-links.component.tsx';
import { countOutsideYear } from './outside-year.queries.ts';

/** What the address asks for, read the same way for the page and the frame. */
async function readDirectory(
  visit: Visit,
  findCohorts: FindCohorts,
): Promise<Shown & { finder: VNode; isPartialOnly: boolean }> {
  const asked = await readCurrentFilters(visit.ctx, visit.url.searchParams);
  const { list, partial, undecided, request: read } = await searchDirectory(visit.ctx, asked.request);
  const { ignored } = list.counts;
  const filters = withoutValues(read.filters, ignored);
  const request = { ...read, filters, page: list.page };
  const typed = { ...asked.request, filters: withoutValues(asked.request.filters, ignored) };
  const slugs = [list, partial, undecided].flatMap((cards) => cards?.actors ?? []).map((one) => one.slug);
  const logos = await actorLogos(visit.ctx, slugs);
  const badges = await memberBadges(visit.ctx, slugs);
  const marks = await readCardMarks(visit.ctx, slugs, findCohorts);
  const year = Number(civilDay(visit.ctx.now()).slice(0, 4));
  const outside = { year, count: await countOutsideYear(visit.ctx, filters, year) };
  const hint = list.counts.total === 0 && !partial ? await languageHint(visit, filters.q) : null;
  const finder = (
    <>
      <ListNotices notices={[...asked.notices, ...ignoredNotices(ignored)]} lang={visit.lang} />
      <FacetForm
        visit={visit}
        request={request}
        counts={list.counts}
        action={visit.path === directoryFrame ? directoryFrame : undefined}
        extra={shortlistFields(visit)}
      >
        <Results
          visit={visit}
          request={request}
          list={list}
          typed={typed}
          partial={partial}
          undecided={undecided}
          logos={logos}
          badges={badges}
          marks={marks}
          outside={outside}
          hint={hint}
        />
      </FacetForm>
    </>
  );
  return { visit, request, list, finder, isPartialOnly: list.counts.total === 0 && partial !== null };
}

/** GET /integrer/annuaire: the search, the filters and the cards, for another site's page. */
export async function showDirectoryFrame(visit: Visit, findCohorts: FindCohorts): Promise<Response> {
  const w = inLang(listWords, visit.lang);
  const { request, finder } = await readDirectory(visit, findCohorts);
  return page(visit, {
    title: w.title,
    description: w.description,
    frame: 'lent',
    body: (
      <>
        <h1 class="visually-hidden">{w.title}</h1>
        {finder}
        <p>
          <a href={visit.href(addressOf('/acteurs', request))}>{w.whole}</a>
        </p>
      </>
    ),
  });
}

/** GET /acteurs?q=&kind=&layer=&domain=&commune=&inclusion=&sort=&page=: search, facets that count under each other, the landscape. */
export async function showActors(asked: Visit, findCohorts: FindCohorts): Promise<Response> {
  const visit = await withShortlist(asked);
  const w = inLang(listWords, visit.lang);
  const { request, list, finder, isPartialOnly } = await readDirectory(visit, findCohorts);
  const { lead, heading, about } = await registerTexts(visit.ctx, visit.lang);
  const address = addressOf('/acteurs', { filters: request.filters });
  const own =
    countFilters(request.filters) === 1 &&
    request.filters.domain.length + request.filters.commune.length === 1
      ? facetPages(list.counts).find((one) => one.path === address)
      : undefined;
  return page(visit, {
    title: own?.title[visit.lang] ?? w.title,
    description: own?.detail?.[visit.lang] ?? w.description,
    listedAt: own?.path,
    feed: addressOf(feedPath, { filters: appliedFilters(request.filters, list.counts.own) }),
    heading: {
      lead: lead,
      details: (
        <>
          {countFilters(request.filters) > 0 && (
            <p>
              <a href="#resultats">
                {isPartialOnly
                  ? matchWords.toPartial[visit.lang]
                  : w.toResults(formatNumber(list.counts.total, visit.lang))}
              </a>
            </p>
          )}
        </>
      ),
    },
    actions: may(visit.viewer, importPermissions, 'import.keep')
      ? [
          { path: '/acteurs/nouveau', label: editWords.add[visit.lang], main: true },
          { path: '/acteurs/imports/nouveau', label: editWords.importSpreadsheet[visit.lang] },
          viewMenu(visit, request.filters, 'list'),
        ]
      : [
          visit.ctx.territory && {
            path: '/territoire/ajouter-mon-entreprise',
            label: editWords.addMine[visit.lang],
          },
          ...(await joiningLinks(visit)),
          viewMenu(visit, request.filters, 'list'),
        ],
    body: (
      <>
        {await viewTabs(visit, request.filters, 'list')}
        {await untranslatedNotice(visit)}
        {finder}
        <Landscape visit={visit} heading={heading} request={request} list={list} />
        {may(visit.viewer, registerPermissions, 'view.save') && (
          <p>
            <a
              class="button"
              data-kind="secondary"
              href={visit.href(addressWith('/vues/nouvelle', request.filters, [['vue', 'list']]))}
            >
              {lookingWords.save[visit.lang]}
            </a>
          </p>
        )}
        <ReuseNotes about={about} visit={visit} request={request} />
        <ShortlistBar visit={visit} />
      </>
    ),
  });
}

type Shown = { visit: Visit; request: ActorRequest; list: ActorList };

/** Open on the whole register; folded once somebody searches, because then the answer is what they came for. */
function Landscape({ visit, heading, request, list }: Shown & { heading: string }) {
  const w = inLang(listWords, visit.lang);
  if (list.counts.cells.every((one) => one.layer === unknownValue)) return null;
  const table = (
    <LandscapeTable visit={visit} heading={heading} filters={request.filters} counts={list.counts} />
  );
  if (countFilters(request.filters) === 0) return table;
  return (
    <details>
      <summary>{w.landscapeFolded}</summary>
      {table}
    </details>
  );
}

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
  hint: VNode | null;
};

function Cards({ visit, typed, logos, badges, marks, cards }: ResultsProps & { cards: ActorCards }): VNode {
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
          query={typed.filters.q}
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

function countText({ visit: { lang }, list: { counts }, partial }: ResultsProps): string {
  if (counts.total === 0 && partial) return matchWords.noFull[lang];
  return listWords.countLabel[lang](counts.total, formatNumber(counts.total, lang));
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
      <div class="row" data-align="apart">
        <h2 class="results-count" id="results-count">
          {countText(props)}
          {pages > 1 && (
            <span>
              , {w.onPage(formatNumber(first, lang), formatNumber(first + actors.length - 1, lang))}
            </span>
          )}
        </h2>
        {counts.total > 1 && <SortLinks visit={visit} request={request} counts={counts} />}
      </div>
      <SpokenOutcome {...props} />
      <FiltersOn
        visit={visit}
        request={request}
        counts={counts}
        addressOf={(to) => addressOf(visit.path, to)}
      />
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

async function joiningLinks({ ctx, lang }: Visit): Promise<{ path: string; label: string }[]> {
  const isOffered = hasArea(ctx, 'members') && (await isJoiningPublic(ctx));
  return isOffered ? [{ path: joiningPath, label: memberWords.join[lang] }] : [];
}
