import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { memoizedMarkup } from '#kit/cache/memoized-markup.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { aboutWords, listWords } from '../core/messages.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import { facetLabel, inReadingOrder, mainSectors, namesIn } from '../model/facet-label.rules.ts';
import { figureFilterLabels, figureFilters, figureLimits, limitText } from '../model/figure-filters.rules.ts';
import {
  type ActorFilters,
  type ActorRequest,
  addressOf,
  countFilters,
  defaultSort,
  type Facet,
  facets,
  withoutFilter,
  withoutLimit,
} from '../model/filters.rules.ts';
import { type OwnFacet, ownFilterText } from '../model/own-filters.rules.ts';
import type { Extra } from '../model/pictures.rules.ts';
import { domainOfOwn } from '../model/subdomain.rules.ts';
import { areaName } from '../places/search-areas.rules.ts';
import type { ActorCounts, FacetValue } from './filters.queries.ts';
import { matchWords, suggestWords } from './messages.ts';
import { OwnFacetFields } from './own-filters.component.tsx';
import type { FilterNotice } from './read-filters.rules.ts';
import { actorSuggestions } from './suggestions.component.ts';

type SearchProps = { visit: Visit; typed: string; suggests: boolean; children?: ComponentChildren };

/** The box where words are typed, and its button. `suggests`: scripts propose actors while somebody types. */
export function SearchBox({ visit, typed, suggests, children }: SearchProps) {
  const w = inLang(listWords, visit.lang);
  const suggesting = suggests ? actorSuggestions(visit, 'profile') : {};
  return (
    <div class="search-box">
      <div class="field">
        <label for="q">{w.search}</label>
        <p class="field-hint" id="q-hint">
          {w.searchHint}
        </p>
        <input
          id="q"
          name="q"
          type="search"
          maxlength={100}
          value={typed}
          placeholder={children ? w.search : undefined}
          aria-describedby="q-hint"
          {...suggesting}
        />
      </div>
      <button class="button" data-kind={visit.site.menu && 'secondary'} type="submit">
        {w.searchButton}
      </button>
      {children}
    </div>
  );
}

const listAction = '/acteurs#resultats';
/** What a visitor looks for. The others come last. */
const mainFacets: readonly Facet[] = ['kind', 'domain', 'commune'];

function isAboutNeeds({ key }: OwnFacet): boolean {
  return key === 'need' || key === 'country';
}

type FormProps = {
  visit: Visit;
  request: ActorRequest;
  counts: ActorCounts;
  /** The address that the form asks, and what must be asked with it; the list when it says nothing. */
  action?: string | undefined;
  extra?: Extra;
  /** The results, shown between the search box and the facets. */
  children?: ComponentChildren;
};

/** The search and the facets: one form sent by GET, so that a list can be kept as an address. Works without scripts. */
export function FacetForm({ visit, request, counts, action = listAction, extra = [], children }: FormProps) {
  const w = inLang(listWords, visit.lang);
  const { filters, sort } = request;
  const facetList = (facet: Facet): VNode => (
    <FacetList
      key={facet}
      visit={visit}
      facet={facet}
      values={counts.facets[facet]}
      chosen={filters[facet]}
    />
  );
  const ownFields = (facet: OwnFacet): VNode => (
    <OwnFacetFields key={facet.key} facet={facet} lang={visit.lang} />
  );
  const choices = (
    <>
      {counts.own.filter(isAboutNeeds).map(ownFields)}
      {mainFacets.map(facetList)}
      {counts.own.filter((facet) => !isAboutNeeds(facet)).map(ownFields)}
      <FigureLimits visit={visit} filters={filters} />
      {facets.filter((facet) => !mainFacets.includes(facet)).map(facetList)}
      {extra.map(([name, value]) => (
        <input key={`${name} ${value}`} type="hidden" name={name} value={value} />
      ))}
      {sort !== defaultSort(filters) && <input type="hidden" name="sort" value={sort} />}
      <button class="button" data-kind="secondary" type="submit">
        {w.filterButton}
      </button>
    </>
  );
  return (
    <form
      class={children ? 'directory' : 'facets'}
      method="get"
      action={visit.href(action)}
      target={targetInPlace(visit.path)}
      aria-label={w.filters}
    >
      <SearchBox visit={visit} typed={filters.q} suggests={action === listAction}>
        {children && (
          <>
            <a href="#filtres" target={targetInPlace(visit.path)}>
              {suggestWords.toFilters[visit.lang]}
            </a>
            <button class="button" data-kind="secondary" type="button" popovertarget="filtres">
              {w.openFilters}
            </button>
          </>
        )}
      </SearchBox>
      {children ? (
        <div class="with-aside">
          {children}
          {/* A popover on narrow screens only, like the site's menu. */}
          <div class="facets" id="filtres" popover="auto">
            <button
              class="button"
              data-kind="quiet"
              type="button"
              popovertarget="filtres"
              popovertargetaction="hide"
            >
              {w.closeFilters}
            </button>
            {choices}
          </div>
        </div>
      ) : (
        choices
      )}
    </form>
  );
}

function FigureLimits({ visit: { lang }, filters }: { visit: Visit; filters: ActorFilters }): VNode {
  const w = inLang(listWords, lang);
  return (
    <details class="facet" open={figureLimits(filters).length > 0}>
      <summary>{w.figures}</summary>
      <div class="stack" data-gap="small">
        <p class="field-hint">{w.figuresHint}</p>
        {figureFilters.map((name) => (
          <div key={name} class="field">
            <label for={name}>{figureFilterLabels[name][lang]}</label>
            <input
              id={name}
              name={name}
              type="text"
              inputmode="numeric"
              maxlength={20}
              value={filters[name] ?? ''}
            />
          </div>
        ))}
      </div>
    </details>
  );
}

type ListProps = { visit: Visit; facet: Facet; values: readonly FacetValue[]; chosen: readonly string[] };

const sectorsShownMax = 25;

function FacetBoxes({
  visit: { lang },
  facet,
  values,
  chosen,
  isNested = false,
}: ListProps & { isNested?: boolean }): VNode {
  const boxes = memoizedMarkup(['facet', lang, facet, values, chosen, isNested], () =>
    values.map(({ value, label, count }) => (
      <li key={value} class="choice" data-under={isNested && domainOfOwn(value) !== null ? '' : undefined}>
        <input
          type="checkbox"
          id={`${facet}-${value}`}
          name={facet}
          value={value}
          checked={chosen.includes(value)}
        />
        <label for={`${facet}-${value}`}>
          {facetLabel(facet, value, label)[lang]} <span class="facet-count">{formatNumber(count, lang)}</span>
        </label>
      </li>
    )),
  );
  return <ul class="facet-values" dangerouslySetInnerHTML={boxes} />;
}

function FacetList({ visit, facet, values, chosen }: ListProps) {
  const { lang } = visit;
  const w = inLang(listWords, lang);
  if (chosen.length === 0 && values.every((one) => one.value === unknownValue)) return null;
  const main =
    facet === 'domain' ? mainSectors(values, chosen, sectorsShownMax) : inReadingOrder(facet, values);
  const others =
    facet === 'domain' ? values.filter((one) => !main.includes(one)).sort((a, b) => b.count - a.count) : [];
  const chosenHere = values.filter((one) => chosen.includes(one.value)).length;
  return (
    <details class="facet" open={facet === 'kind' || chosenHere > 0}>
      <summary>
        {w[facet]}
        {chosenHere > 0 && <span class="facet-count"> {w.chosen(chosenHere)}</span>}
      </summary>
      <fieldset>
        <legend class="visually-hidden">{w[facet]}</legend>
        <FacetBoxes visit={visit} facet={facet} isNested={facet === 'domain'} values={main} chosen={chosen} />
        {others.length > 0 && (
          <details>
            <summary>{w.otherSectors(others.length)}</summary>
            <FacetBoxes visit={visit} facet={facet} values={others} chosen={chosen} />
          </details>
        )}
      </fieldset>
    </details>
  );
}

const actorList = (request: Partial<ActorRequest>) => addressOf('/acteurs', request);

/** What is on, each to be taken off by itself. */
export function FiltersOn({
  visit,
  request,
  counts,
  addressOf = actorList,
}: {
  visit: Visit;
  request: ActorRequest;
  counts: ActorCounts;
  /** Where other filters lead; the list when it says nothing. */
  addressOf?: (request: Partial<ActorRequest>) => string;
}) {
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const { filters, sort } = request;
  const hrefOf = (left: ActorFilters) => visit.href(addressOf({ filters: left, sort }));
  const nameOf = namesIn(counts.facets);
  const on = [
    ...(filters.q === ''
      ? []
      : [
          {
            key: 'q',
            said: w.searched(filters.q.replace(/^"(.+)"$/, '$1')),
            left: withoutFilter(filters, 'q'),
          },
        ]),
    ...facets.flatMap((facet) =>
      filters[facet].map((value) => ({
        key: `${facet}-${value}`,
        said: `${areaName(value) ? matchWords.place[lang] : w[facet]}${lang === 'fr' ? '\u00a0' : ''}: ${facetLabel(facet, value, nameOf(facet, value))[lang]}`,
        left: withoutFilter(filters, facet, value),
      })),
    ),
    ...(filters.own ?? []).map((one, _, all) => ({
      key: one.join(' '),
      said: ownFilterText(one, counts.own, lang),
      left: { ...filters, own: all.filter((other) => other !== one) },
    })),
    ...figureLimits(filters).map(([name, limit]) => ({
      key: name,
      said: limitText(name, limit, lang),
      left: withoutLimit(filters, name),
    })),
  ];
  if (on.length === 0) return null;
  return (
    <ul class="filters-on" aria-label={w.active}>
      {on.map(({ key, said, left }) => (
        <li key={key}>
          <a href={hrefOf(left)} target={targetInPlace(visit.path)}>
            <span>
              <span class="visually-hidden">{w.remove} </span>
              {said}
            </span>
          </a>
        </li>
      ))}
      {on.length > 1 && (
        <li>
          <a href={visit.href(addressOf({}))} target={targetInPlace(visit.path)}>
            {w.removeAll}
          </a>
        </li>
      )}
    </ul>
  );
}

/** What the address asked that was not understood, each said. */
export function ListNotices({
  notices,
  lang,
  more = [],
}: {
  notices: readonly FilterNotice[];
  lang: Lang;
  /** Sentences of one picture alone. */
  more?: readonly string[];
}) {
  const w = inLang(listWords, lang);
  if (notices.length + more.length === 0) return null;
  const said = ({ code, value, facet }: FilterNotice): string =>
    code === 'VALUE_UNKNOWN' ? w.VALUE_UNKNOWN(value, facet === null ? '' : w[facet]) : w[code](value);
  return (
    <Notice kind="warning" role="status" title={w.noticeTitle}>
      <ul>
        {notices.map((one) => (
          <li key={`${one.code} ${one.facet} ${one.value}`}>{said(one)}</li>
        ))}
        {more.map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
    </Notice>
  );
}

type EmptyProps = { visit: Visit; request: ActorRequest; counts: ActorCounts; hint: VNode | null };

/** An empty list: why that may be, and which single step would show something. */
export function EmptyList({ visit, request, counts, hint }: EmptyProps) {
  const { lang } = visit;
  const w = inLang(aboutWords, lang);
  const l = inLang(listWords, lang);
  const { filters } = request;
  if (countFilters(filters) === 0) {
    return (
      <div class="empty">
        <h3>{w.noActor}</h3>
        <p>{w.noActorHint}</p>
      </div>
    );
  }
  const steps = facets.filter((facet) => filters[facet].length > 0 && counts.without[facet] > 0);
  return (
    <div class="empty">
      <h3>{w.emptyTitle}</h3>
      {hint}
      <p>{w.emptyWhy}</p>
      {steps.length > 0 && (
        <>
          <p>{w.emptyFilters}</p>
          <ul>
            {steps.map((facet) => (
              <li key={facet}>
                <a href={visit.href(addressOf('/acteurs', { filters: withoutFilter(filters, facet) }))}>
                  {w.emptyWithout(
                    l[facet],
                    l.countLabel(counts.without[facet], formatNumber(counts.without[facet], lang)),
                  )}
                </a>
              </li>
            ))}
          </ul>
        </>
      )}
      {filters.q !== '' && !hint && <p>{w.emptySearch}</p>}
      <p>
        <a class="button" data-kind="secondary" href={visit.href('/acteurs')}>
          {w.emptyAll}
        </a>
      </p>
    </div>
  );
}
