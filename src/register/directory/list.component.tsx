import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { targetInPlace } from '#kit/http/embeds.ts';
import type { Visit } from '#kit/http/visit.ts';
import { EmbedCode } from '#kit/ui/embed-code.tsx';
import { aboutWords, listWords } from '../core/messages.ts';
import { codesOf, kinds, layers, unknownValue } from '../core/vocabulary.rules.ts';
import { facetLabel } from '../model/facet-label.rules.ts';
import {
  type ActorFilters,
  type ActorRequest,
  type ActorSort,
  addressOf,
  isFieldSort,
  sorts,
} from '../model/filters.rules.ts';
import type { ActorCounts } from '../search/filters.queries.ts';

export const directoryFrame = '/integrer/annuaire';

/** The orders a list can take, as a menu of links. Relevance is offered only to a search. */
export function SortLinks({
  visit,
  request,
  counts,
}: {
  visit: Visit;
  request: ActorRequest;
  counts: ActorCounts;
}): VNode {
  const { lang, path } = visit;
  const w = inLang(listWords, lang);
  const labels = { ...w, domain: w.byDomain, commune: w.byCommune };
  const offered = new Map<ActorSort, string>([
    ...sorts
      .filter((sort) => sort !== 'relevance' || request.filters.q !== '')
      .map((sort) => [sort, labels[sort]] as const),
    ...counts.own.flatMap(({ key, label }) => (isFieldSort(key) ? [[key, label[lang]] as const] : [])),
  ]);
  return (
    <details class="sort-menu">
      <summary>
        {w.sortLabel} <strong>{offered.get(request.sort) ?? w.name}</strong>
      </summary>
      <ul>
        {[...offered].map(([sort, label]) => (
          <li key={sort}>
            <a
              href={visit.href(addressOf(path, { filters: request.filters, sort }))}
              target={targetInPlace(path)}
              aria-current={sort === request.sort ? 'true' : undefined}
            >
              {label}
            </a>
          </li>
        ))}
      </ul>
    </details>
  );
}

type TableProps = { visit: Visit; heading: string; filters: ActorFilters; counts: ActorCounts };

/**
 * The landscape: layers from the matter up to the uses, kinds across, a count at each crossing. It answers the search, the domains
 * and the communes; the kind and the layer are what it draws, so those two filters do not narrow it.
 */
export function LandscapeTable({ visit, heading, filters, counts: { cells, facets } }: TableProps) {
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const count = (kind: string | null, layer: string | null): number =>
    cells.reduce(
      (sum, one) =>
        (kind === null || one.kind === kind) && (layer === null || one.layer === layer)
          ? sum + one.count
          : sum,
      0,
    );
  const rows = [...codesOf(layers), unknownValue].filter((layer) => count(null, layer) > 0);
  const columns = codesOf(kinds).filter((kind) => count(kind, null) > 0);
  const cell = (kind: string | null, layer: string | null) => (
    <CountCell visit={visit} filters={filters} kind={kind} layer={layer} count={count(kind, layer)} />
  );
  return (
    <div class="stack" data-gap="small">
      <h2 id="landscape">{heading}</h2>
      <p>{w.landscapeSmall}</p>
      <section class="table-scroll" aria-labelledby="landscape" tabindex={0}>
        <table class="table" data-density="dense" aria-labelledby="landscape">
          <thead>
            <tr>
              <th scope="col">{w.layer}</th>
              {columns.map((kind) => (
                <th key={kind} scope="col">
                  {facetLabel('kind', kind, facets.kind.find(({ value }) => value === kind)?.label)[lang]}
                </th>
              ))}
              <th scope="col">{w.total}</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((layer) => (
              <tr key={layer}>
                <th scope="row">{facetLabel('layer', layer)[lang]}</th>
                {columns.map((kind) => cell(kind, layer))}
                {cell(null, layer)}
              </tr>
            ))}
          </tbody>
          <tfoot>
            <tr>
              <th scope="row">{w.total}</th>
              {columns.map((kind) => cell(kind, null))}
              <td>{formatNumber(count(null, null), lang)}</td>
            </tr>
          </tfoot>
        </table>
      </section>
    </div>
  );
}

type CellProps = {
  visit: Visit;
  filters: ActorFilters;
  kind: string | null;
  layer: string | null;
  count: number;
};

function CountCell({ visit, filters, kind, layer, count }: CellProps) {
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const number = formatNumber(count, lang);
  if (count === 0) return <td class="muted">0</td>;
  const target = { ...filters, kind: kind === null ? [] : [kind], layer: layer === null ? [] : [layer] };
  const said = [
    kind === null ? w.total : facetLabel('kind', kind)[lang],
    layer === null ? w.total : facetLabel('layer', layer)[lang],
  ];
  return (
    <td>
      <a
        href={visit.href(addressOf('/acteurs', { filters: target }))}
        aria-label={w.cell(number, said[0] ?? '', said[1] ?? '')}
      >
        {number}
      </a>
    </td>
  );
}

const around = [
  ['/territoire/perimetre', 'perimeter'],
  ['/territoire/taxonomie', 'taxonomy'],
  ['/acteurs/comparaison', 'compare'],
  ['/acteurs/activites', 'activities'],
  ['/repertoire', 'reference'],
] as const;

/** How to take the list away, and what it is and is not. */
export function ReuseNotes({
  visit,
  request,
  about,
}: {
  visit: Visit;
  about: readonly string[];
  request: ActorRequest;
}) {
  const w = inLang(aboutWords, visit.lang);
  const { filters, sort } = request;
  const file = (path: string) => visit.href(addressOf(path, { filters, sort }));
  return (
    <div class="columns">
      <section class="stack" data-gap="small" aria-labelledby="reuse">
        <h2 id="reuse">{w.dataTitle}</h2>
        <p>{w.dataLead}</p>
        <ul>
          <li>
            <a href={file('/acteurs.csv')}>CSV</a>
          </li>
          <li>
            <a href={file('/acteurs.json')}>JSON</a>
          </li>
          <li>
            <a href={visit.href('/relations.csv')}>{w.dataRelations}</a>
          </li>
          <li>
            <a href={visit.href('/acteurs-lisezmoi.txt')}>{w.dataReadme}</a>
          </li>
        </ul>
        <EmbedCode
          visit={visit}
          path={addressOf(directoryFrame, { filters, sort })}
          title={listWords.title[visit.lang]}
        />
      </section>
      <div class="stack">
        <section class="stack" data-gap="small" aria-labelledby="around">
          <h2 id="around">{w.around}</h2>
          <ul>
            {around.map(([path, label]) => (
              <li key={path}>
                <a href={visit.href(path)}>{w[label]}</a>
              </li>
            ))}
          </ul>
        </section>
        <details>
          <summary>{w.aboutTitle}</summary>
          <ul class="prose">
            {about.map((sentence) => (
              <li key={sentence}>{sentence}</li>
            ))}
          </ul>
        </details>
      </div>
    </div>
  );
}
