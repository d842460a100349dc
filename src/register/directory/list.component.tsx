import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { fieldsInOrder, legalFormName, summaryIn, tagKind } from '../actors/display.rules.ts';
import type { Actor } from '../core/actor.rules.ts';
import { aboutWords, listWords } from '../core/messages.ts';
import { codesOf, kinds, layers, unknownValue } from '../core/vocabulary.rules.ts';
import type { FactsByType } from '../figure-data/fact.rules.ts';
import { latestOf } from '../figure-data/summary.rules.ts';
import { Logo } from '../logos/logo.component.tsx';
import type { StoredLogo } from '../logos/rules.ts';
import { memberWords } from '../memberships/messages.ts';
import { facetLabel } from '../model/facet-label.rules.ts';
import { type ActorFilters, type ActorRequest, addressOf, sorts } from '../model/filters.rules.ts';
import type { ActorCounts } from '../search/filters.queries.ts';

type CardProps = {
  visit: Visit;
  actor: Actor;
  logo: StoredLogo | undefined;
  /** The code of its legal form, where another one of the page bears the same name; undefined elsewhere. */
  namesake?: string | null | undefined;
  /** Given where the list is sorted or filtered on figures. */
  facts?: FactsByType | undefined;
  /** The year on its member's badge. */
  memberIn?: number | undefined;
};

/** An actor in the list: the whole card answers to its one link. */
export function ActorCard({ visit, actor, logo, namesake, facts, memberIn }: CardProps) {
  const { lang } = visit;
  const w = inLang(listWords, lang);
  const summary = summaryIn(actor, lang);
  const layer = facetLabel('layer', actor.layer ?? unknownValue)[lang];
  return (
    <li class="card">
      <div class="logo-row">
        <Logo name={actor.name} logo={logo} />
        <h3 class="card-title">
          <a href={visit.href(`/acteurs/${actor.slug}`)}>{actor.name}</a>
        </h3>
      </div>
      <p class="card-meta">
        {actor.commune ?? (
          <>
            {w.commune.toLowerCase()} <span class="unknown">{w.unknownPlace}</span>
          </>
        )}
        {', '}
        {actor.layer === null ? `${w.layer.toLowerCase()} ${layer}` : layer.toLowerCase()}
        {namesake !== undefined && `, ${legalFormName(namesake)[lang]}`}
        {actor.relationCount > 0 && `, ${w.links(actor.relationCount)}`}
      </p>
      {facts && <CardFigures visit={visit} facts={facts} />}
      {summary !== null && <p lang={summary.lang === lang ? undefined : summary.lang}>{summary.text}</p>}
      <ul class="tags">
        <li class="tag" data-kind={tagKind(actor.kind)}>
          {(actor.ownKind?.name ?? kinds[actor.kind])[lang]}
        </li>
        {memberIn && (
          <li class="tag" data-kind="member">
            {memberWords.badge[lang](memberIn)}
          </li>
        )}
        {fieldsInOrder(actor).map(({ code, name }) => (
          <li key={code} class="tag">
            {name[lang]}
          </li>
        ))}
      </ul>
    </li>
  );
}

function CardFigures({ visit: { lang }, facts }: { visit: Visit; facts: FactsByType }): VNode | null {
  const w = inLang(listWords, lang);
  const { headcount, raised } = latestOf(facts);
  const colon = lang === 'fr' ? '\u00a0: ' : ': ';
  const parts = [
    headcount && `${w.headcount} ${headcount.date}${colon}${formatNumber(headcount.number ?? 0, lang)}`,
    raised.euroCents !== null &&
      `${w.raised}${colon}${raised.isComplete ? '' : '≥\u00a0'}${formatAmount(raised.euroCents, lang)}`,
  ].filter(Boolean);
  return parts.length === 0 ? null : <p class="card-meta">{parts.join(', ')}</p>;
}

/** The orders a list can take, as links: the current one is marked, relevance is offered only to a search. */
export function SortLinks({ visit, request }: { visit: Visit; request: ActorRequest }) {
  const w = inLang(listWords, visit.lang);
  const offered = sorts.filter((sort) => sort !== 'relevance' || request.filters.q !== '');
  return (
    <p>
      {w.sortLabel}{' '}
      {offered.map((sort, rank) => (
        <>
          {rank > 0 && ', '}
          {sort === request.sort ? (
            <strong aria-current="true">{w[sort]}</strong>
          ) : (
            <a href={visit.href(addressOf('/acteurs', { filters: request.filters, sort }))}>{w[sort]}</a>
          )}
        </>
      ))}
    </p>
  );
}

type TableProps = { visit: Visit; heading: string; filters: ActorFilters; cells: ActorCounts['cells'] };

/**
 * The landscape: layers from the matter up to the uses, kinds across, a count at each crossing. It answers the search, the domains
 * and the communes; the kind and the layer are what it draws, so those two filters do not narrow it.
 */
export function LandscapeTable({ visit, heading, filters, cells }: TableProps) {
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
                  {kinds[kind][lang]}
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
