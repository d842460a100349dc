import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { json } from '#kit/http/answers.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { PageLinks } from '#kit/ui/paged.tsx';
import { legalFormWords, sectionWords } from '../core/codes.messages.ts';
import { departmentNames } from '../matching/territories.rules.ts';
import { nomenclatureWords, unitWords } from '../units/messages.ts';
import { referenceStanding } from '../units/queries.ts';
import { editionsOf, masked, type Unit } from '../units/unit.rules.ts';
import { Activity, titleOf, Value } from '../units/values.component.tsx';
import { foundJson } from './json.rules.ts';
import { searchWords } from './messages.ts';
import { countedMax, type FoundUnits, foundUnits, unitsPerPage } from './search.queries.ts';
import {
  facetParameter,
  readUnitQuery,
  textMax,
  type UnitFacet,
  type UnitQuery,
  unitFacets,
  unitQueryAddress,
} from './search.rules.ts';

/** Legal units found, one a line: what tells two namesakes apart stands side by side. */
export function FoundTable({ visit, units }: { readonly visit: Visit; readonly units: readonly Unit[] }) {
  const { lang } = visit;
  const w = inLang(searchWords, lang);
  return (
    <DataTable
      caption={w.caption}
      rows={units}
      columns={[
        {
          head: w.name,
          cell: (unit) => (
            <>
              <a href={visit.href(`/repertoire/${unit.siren}`)} lang="fr">
                {titleOf(unit, lang)}
              </a>
              <br />
              <small class="muted">{`${w.siren} ${formatSiren(unit.siren)}`}</small>
            </>
          ),
        },
        { head: w.place, cell: (unit) => <Value text={placeOf(unit)} lang={lang} /> },
        { head: w.form, cell: (unit) => formOf(unit, lang) },
        {
          head: w.state,
          cell: ({ state }) => (state === null ? <Value text={null} lang={lang} /> : unitWords[state][lang]),
        },
        { head: w.naf, cell: (unit) => <Activity naf={unit.naf} lang={lang} /> },
      ]}
    />
  );
}

/** The postcode, when it may be shown, and the town. */
function placeOf({ establishments }: Unit): string | null {
  const head = establishments.find((one) => one.role === 'head');
  if (head === undefined) return null;
  return [head.postcode === masked ? null : head.postcode, head.commune].filter(Boolean).join(' ') || null;
}

function formOf({ legalForm }: Unit, lang: Lang) {
  if (legalForm === null) return <Value text={null} lang={lang} />;
  return (
    <>
      {legalForm} <small class="muted">{legalFormWords[legalForm.slice(0, 1)]?.[lang]}</small>
    </>
  );
}

/** What a value of a facet is called. A section is named with its nomenclature: the same letter is another one in another. */
export function unitFacetLabel(facet: UnitFacet, value: string, lang: Lang): string {
  if (value === '?') return searchWords.unknown[lang];
  switch (facet) {
    case 'state':
      return inLang(unitWords, lang)[value === 'active' ? 'active' : 'ceased'];
    case 'department': {
      const name = departmentNames().get(value);
      return name === undefined ? value : `${value} ${name}`;
    }
    case 'category':
      return legalFormWords[value]?.[lang] ?? value;
    case 'activity': {
      const [nomenclature = '', letter = ''] = value.split('/');
      if (nomenclature !== 'NAFRev2' && nomenclature !== 'NAF2025') return value;
      return `${letter} ${sectionWords[nomenclature][letter]?.[lang] ?? ''} (${nomenclatureWords[nomenclature]})`;
    }
  }
}

interface Shown {
  readonly visit: Visit;
  readonly query: UnitQuery;
  readonly found: FoundUnits;
}

/** The facets as links: each leads to the same search with one value more, or, being on, with it taken off. */
export function UnitFacets({ visit, query, found }: Shown) {
  const w = inLang(searchWords, visit.lang);
  const shown = unitFacets.filter((facet) => found.facets[facet].length > 0);
  if (shown.length === 0) return null;
  return (
    <nav class="facets" aria-label={w.filters}>
      {shown.map((facet) => (
        <Values key={facet} visit={visit} query={query} found={found} facet={facet} />
      ))}
    </nav>
  );
}

function Values({ visit, query, found, facet }: Shown & { readonly facet: UnitFacet }) {
  const { lang } = visit;
  const w = inLang(searchWords, lang);
  const chosen = query.facets[facet];
  const said = (count: number) => {
    const number = formatNumber(count, lang);
    return found.counted === 'most' ? w.atLeast(number) : number;
  };
  return (
    <details class="facet" open={facet !== 'department' || chosen !== undefined}>
      <summary>{w[facet]}</summary>
      <ul class="facet-values">
        {found.facets[facet].map(({ value, count }) => {
          const { [facet]: _, ...others } = query.facets;
          const facets = chosen === value ? others : { ...others, [facet]: value };
          return (
            <li key={value}>
              <a
                href={visit.href(unitQueryAddress(query, { facets }))}
                aria-current={chosen === value ? 'true' : undefined}
              >
                {chosen === value && <span class="visually-hidden">{w.remove} </span>}
                {unitFacetLabel(facet, value, lang)}
              </a>{' '}
              <span class="facet-count">{said(count)}</span>
            </li>
          );
        })}
      </ul>
    </details>
  );
}

/** GET /repertoire?q= and /repertoire.json: legal units by name, sign, number and facet. */
export const searchUnitsScreen: Screen = async (visit) => {
  const { ignored, ...query } = readUnitQuery(visit.url.searchParams);
  const found = await foundUnits(visit.ctx, query);
  if (visit.path.endsWith('.json')) return json(foundJson(query, found));
  const w = inLang(searchWords, visit.lang);
  const holds = (await referenceStanding(visit.ctx)) !== null;
  return page(visit, {
    title: query.text === '' ? w.title : `${query.text}, ${w.title}`,
    description: w.lead,
    heading: { text: w.title, lead: w.lead },
    notice: ignored.length > 0 && { kind: 'warning', text: w.ignored(ignored.join(', ')) },
    body: (
      <>
        <SearchForm visit={visit} query={query} />
        {!holds && <NothingRead visit={visit} />}
        {holds && unitFacets.some((facet) => found.facets[facet].length > 0) ? (
          <div class="with-aside" data-side="start">
            <UnitFacets visit={visit} query={query} found={found} />
            <Results visit={visit} query={query} found={found} />
          </div>
        ) : (
          holds && <Results visit={visit} query={query} found={found} />
        )}
      </>
    ),
  });
};

/** Words are asked anew, the facets that are on stay. */
function SearchForm({ visit, query }: Pick<Shown, 'visit' | 'query'>) {
  const w = inLang(searchWords, visit.lang);
  return (
    <search>
      <form class="facets" method="get" action={visit.href('/repertoire')}>
        <div class="search-box">
          <div class="field">
            <label for="q">{w.search}</label>
            <p class="field-hint" id="q-hint">
              {w.hint}
            </p>
            <input
              id="q"
              name="q"
              type="search"
              maxlength={textMax}
              value={query.text}
              aria-describedby="q-hint"
            />
          </div>
          <button class="button" type="submit">
            {w.button}
          </button>
        </div>
        {unitFacets.map((facet) => {
          const value = query.facets[facet];
          return value === undefined ? null : (
            <input key={facet} type="hidden" name={facetParameter(facet)} value={value} />
          );
        })}
      </form>
    </search>
  );
}

function Results({ visit, query, found }: Shown) {
  const { lang } = visit;
  const w = inLang(searchWords, lang);
  const total = formatNumber(found.total, lang);
  const most = formatNumber(countedMax, lang);
  if (query.text === '' && Object.keys(query.facets).length === 0) return <Beginning visit={visit} />;
  return (
    <section class="stack" id="resultats" aria-labelledby="results-count">
      <h2 class="results-count" id="results-count">
        {found.counted === 'most' ? w.most(most) : w.found(found.total, total)}
      </h2>
      <FiltersOn visit={visit} query={query} />
      {(found.counted === 'most' || found.total > countedMax) && (
        <Notice kind="info" text={found.counted === 'most' ? w.mostNotice(most) : w.firstNotice(most)} />
      )}
      {found.units.length === 0 ? (
        <div class="empty">
          <p>{Object.keys(query.facets).length > 0 ? w.nobodyHere : w.nobody}</p>
          <p>{w.nobodyWhy}</p>
        </div>
      ) : (
        <>
          <FoundTable visit={visit} units={found.units} />
          {editionsOf(found.units).map(({ title, publishedOn }) => (
            <p key={title + publishedOn} class="muted">
              {inLang(unitWords, lang).attribution(title, formatPartialDate(publishedOn, lang))}
            </p>
          ))}
        </>
      )}
      <PageLinks
        visit={visit}
        label={w.title}
        page={query.page}
        address={(to) => unitQueryAddress(query, { page: to })}
        pages={Math.ceil(Math.min(found.total, countedMax) / unitsPerPage)}
      />
      <p>
        <a
          href={visit.href(
            unitQueryAddress(query, { page: query.page }).replace('/repertoire', '/repertoire.json'),
          )}
        >
          {w.data}
        </a>
      </p>
    </section>
  );
}

/** What is on, each to be taken off by itself. */
function FiltersOn({ visit, query }: Pick<Shown, 'visit' | 'query'>) {
  const w = inLang(searchWords, visit.lang);
  const on = unitFacets.flatMap((facet) => {
    const value = query.facets[facet];
    if (value === undefined) return [];
    const { [facet]: _, ...facets } = query.facets;
    return [
      { facet, said: unitFacetLabel(facet, value, visit.lang), left: unitQueryAddress(query, { facets }) },
    ];
  });
  if (on.length === 0) return null;
  return (
    <ul class="filters-on" aria-label={w.on}>
      {on.map(({ facet, said, left }) => (
        <li key={facet}>
          <a href={visit.href(left)}>
            <span>
              <span class="visually-hidden">{w.remove} </span>
              {`${w[facet]}\u00a0: ${said}`}
            </span>
          </a>
        </li>
      ))}
    </ul>
  );
}

function NothingRead({ visit }: { readonly visit: Visit }) {
  const w = inLang(searchWords, visit.lang);
  return (
    <div class="empty">
      <p>{w.nothingRead}</p>
      <pre class="code-block">
        <code>totem register import --legal-units StockUniteLegale.csv</code>
      </pre>
    </div>
  );
}

function Beginning({ visit }: { readonly visit: Visit }) {
  const w = inLang(searchWords, visit.lang);
  const example = unitQueryAddress({ text: '', facets: { state: 'active' }, page: 1 });
  return (
    <div class="empty">
      <p>{w.begin}</p>
      <p>
        {w.beginFacets} <a href={visit.href(example)}>{w.example}</a>
      </p>
    </div>
  );
}
