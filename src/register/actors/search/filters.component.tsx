import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { memoizedMarkup } from '#kit/cache/memoized-markup.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { HiddenFields } from '#kit/lists/hidden-fields.tsx';
import { Icon } from '#kit/ui/icons/icon.tsx';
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
  everyActor,
  type Facet,
  facets,
  isNamedSort,
  withoutFilter,
  withoutLimit,
} from '../model/filters.rules.ts';
import { ownFilterText } from '../model/own-filters.rules.ts';
import { addressWith, type Extra } from '../model/pictures.rules.ts';
import { domainOfOwn } from '../model/subdomain.rules.ts';
import { deepTech, tagKey } from '../model/tags.rules.ts';
import { areaName } from '../places/search-areas.rules.ts';
import type { ActorCounts, FacetValue } from './filters.queries.ts';
import { matchWords } from './messages.ts';
import { OwnFacetFields } from './own-filters.component.tsx';
import type { FilterNotice } from './read-filters.rules.ts';
import { actorSuggestions } from './suggestions.component.ts';

type FormProps = {
  visit: Visit;
  request: ActorRequest;
  counts: ActorCounts;
  /** What the page asks besides the filters. */
  extra?: Extra;
  /** Shown beside the search box. */
  children?: ComponentChildren;
};

function SearchBox({ visit, request }: FormProps): VNode {
  const w = inLang(listWords, visit.lang);
  return (
    <div class="field">
      <input
        id="q"
        name="q"
        type="search"
        maxlength={100}
        value={request.filters.q}
        placeholder={w.search}
        aria-label={w.search}
        {...(targetInPlace(visit.path) ? {} : actorSuggestions(visit, 'profile'))}
      />
      <button class="tool" type="submit">
        <Icon name="search" />
        <span class="visually-hidden">{w.searchButton}</span>
      </button>
    </div>
  );
}

/** In one tap, until a tag is chosen. */
function DeepTechLink(props: FormProps): VNode | null {
  const { visit, request, counts } = props;
  const tags = counts.own.find(({ key }) => key === tagKey);
  if (tags?.applied.length !== 0 || !tags.choices.some(({ code }) => code === deepTech.code)) return null;
  const own = [...(request.filters.own ?? []), [tagKey, deepTech.code] as const];
  return (
    <a class="pill" href={hrefWith(props, { ...request.filters, own })} target={targetInPlace(visit.path)}>
      {deepTech.label[visit.lang]}
    </a>
  );
}

/** The same view, with other filters. */
function hrefWith({ visit, request: { sort }, extra = [] }: FormProps, filters: ActorFilters): string {
  return visit.href(addressWith(visit.path, filters, isNamedSort(sort) ? [...extra, ['sort', sort]] : extra));
}

const barFacets = ['domain', 'kind'] as const;

/** The search and the filters of every view: one form sent by GET to the same page, which works without scripts. */
export function FacetForm(props: FormProps): VNode {
  const { visit, request, counts, extra = [] } = props;
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const { filters, sort } = request;
  const listOf = (facet: Facet): ListProps => ({
    visit,
    facet,
    values: counts.facets[facet],
    chosen: filters[facet],
  });
  const offered = facets.filter(
    (facet) => filters[facet].length > 0 || counts.facets[facet].some((one) => one.value !== unknownValue),
  );
  const folded = (facet: Facet): VNode | false =>
    offered.includes(facet) && (
      <details class="facet" open={filters[facet].length > 0}>
        <summary>{w[facet]}</summary>
        <FacetList {...listOf(facet)} />
      </details>
    );
  return (
    <form
      class="filter-bar"
      method="get"
      action={visit.href(visit.path)}
      target={targetInPlace(visit.path)}
      aria-label={w.filters}
    >
      <SearchBox {...props} />
      {props.children}
      <div>
        <FiltersOn {...props} />
        <DeepTechLink {...props} />
        {barFacets
          .filter((facet) => offered.includes(facet))
          .map((facet) => (
            <FilterMenu key={facet} lang={lang} label={facet === 'kind' ? w.kindMenu : w[facet]}>
              <FacetList {...listOf(facet)} />
            </FilterMenu>
          ))}
        <FilterMenu lang={lang} label={w.sizeMenu}>
          <FigureLimits visit={visit} filters={filters} />
        </FilterMenu>
        <FilterMenu lang={lang} label={w.moreMenu}>
          {folded('commune')}
          {folded('layer')}
          {counts.own.map((facet) => (
            <OwnFacetFields key={facet.key} facet={facet} lang={lang} />
          ))}
          {folded('inclusion')}
        </FilterMenu>
      </div>
      <HiddenFields parameters={isNamedSort(sort) ? [...extra, ['sort', sort]] : extra} />
    </form>
  );
}

type MenuProps = { label: string; children: ComponentChildren };

/** A round button that unfolds a few fields. */
export function PillMenu({ label, children }: MenuProps): VNode {
  return (
    <details class="menu no-print" name="menu">
      <summary class="pill">
        {label}
        <Icon name="down" />
      </summary>
      <div class="filter-menu">{children}</div>
    </details>
  );
}

function FilterMenu({ lang, label, children }: MenuProps & { lang: Lang }): VNode {
  return (
    <PillMenu label={label}>
      <div class="filter-choices">{children}</div>
      <button class="button" data-kind="secondary" type="submit">
        {listWords.filterButton[lang]}
      </button>
    </PillMenu>
  );
}

function FigureLimits({ visit: { lang }, filters }: { visit: Visit; filters: ActorFilters }): VNode {
  const w = inLang(listWords, lang);
  return (
    <fieldset class="stack" data-gap="small">
      <legend>{w.figures}</legend>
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
    </fieldset>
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
  const main =
    facet === 'domain' ? mainSectors(values, chosen, sectorsShownMax) : inReadingOrder(facet, values);
  const others =
    facet === 'domain' ? values.filter((one) => !main.includes(one)).sort((a, b) => b.count - a.count) : [];
  return (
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
  );
}

/** What is on, each to be taken off by itself. */
function FiltersOn(props: FormProps): VNode | null {
  const { visit, request, counts } = props;
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const { filters } = request;
  const hrefOf = (left: ActorFilters): string => hrefWith(props, left);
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
        said: (
          <>
            <span class={value === unknownValue ? undefined : 'visually-hidden'}>
              {`${areaName(value) ? matchWords.place[lang] : w[facet]}${lang === 'fr' ? '\u00a0' : ''}: `}
            </span>
            {facetLabel(facet, value, nameOf(facet, value))[lang]}
          </>
        ),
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
          <a href={hrefOf(everyActor)} target={targetInPlace(visit.path)}>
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
                <a
                  href={visit.href(addressOf(visit.path, { filters: withoutFilter(filters, facet) }))}
                  target={targetInPlace(visit.path)}
                >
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
        <a
          class="button"
          data-kind="secondary"
          href={visit.href(visit.path)}
          target={targetInPlace(visit.path)}
        >
          {w.emptyAll}
        </a>
      </p>
    </div>
  );
}
