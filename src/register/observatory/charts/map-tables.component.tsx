import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import type { Visit } from '#kit/http/visit.ts';
import { PagedTable } from '#kit/ui/paged-table.tsx';
import { unknownValue } from '#register/actors/core/vocabulary.rules.ts';
import { type ActorFilters, addressOf } from '#register/actors/model/filters.rules.ts';
import { CityTable } from './abroad.component.tsx';
import { abroadWords } from './abroad.messages.ts';
import type { CommuneMap, MapCommune } from './map.queries.ts';
import { mapWords } from './messages.ts';

/** Also the query parameters of their pages. */
export const mapTableIds: readonly string[] = ['communes', 'groups', 'etranger'];

type TableProps = { visit: Visit; map: CommuneMap; filters: ActorFilters };

/** What the map draws, in rows: the communes that hold somebody, their groups and the cities abroad, the fullest first. */
export function MapTables({ visit, map, filters }: TableProps) {
  return (
    <>
      <CommuneTable visit={visit} map={map} filters={filters} />
      {map.communes.length > 0 && (
        <Folded
          visit={visit}
          id="groups"
          title={mapWords.epciCaption[visit.lang]}
          rows={groupsOf(map).length}
        >
          <EpciTable visit={visit} map={map} filters={filters} />
        </Folded>
      )}
      <Folded
        visit={visit}
        id="etranger"
        title={abroadWords.abroadCaption[visit.lang]}
        rows={map.cities.length}
      >
        <CityTable visit={visit} map={map} filters={filters} />
      </Folded>
    </>
  );
}

type FoldedProps = { visit: Visit; id: string; title: string; rows: number; children: VNode };

const unfoldedRowsMax = 10;

/** A long table is folded, unless the address asks for one of its pages. */
function Folded({ visit, id, title, rows, children }: FoldedProps): VNode {
  if (rows <= unfoldedRowsMax) return children;
  return (
    <details open={visit.url.searchParams.has(id)}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

type CommuneRow = { name: ComponentChildren; epci?: string; code?: string; count: number };

function CommuneTable({ visit, map, filters }: TableProps) {
  const { lang } = visit;
  const w = inLang(mapWords, lang);
  const held = map.communes.filter((one) => one.count > 0).sort((a, b) => b.count - a.count);
  const link = (code: string, text: string) => (
    <a href={visit.href(addressOf('/acteurs', { filters: { ...filters, commune: [code] } }))}>{text}</a>
  );
  const rows: CommuneRow[] = held.map((one) => ({
    name: (
      <>
        {link(one.code, one.name)}
        {one.centre === null && <small class="muted"> ({w.notDrawn})</small>}
        {one.approximate && <small class="muted"> ({w.approximate})</small>}
      </>
    ),
    epci: one.epci?.name ?? w.noEpci,
    code: one.code,
    count: one.count,
  }));
  const others = map.cities.length > 0 ? abroadWords.unplacedOrAbroad[lang] : w.unplaced;
  if (map.unplaced > 0) rows.push({ name: link(unknownValue, others), count: map.unplaced });
  return (
    <PagedTable<CommuneRow>
      visit={visit}
      size={20}
      id="communes"
      caption={w.caption}
      dense
      scroll
      rows={rows}
      total={{ name: w.total, count: map.total }}
      columns={[
        { head: w.commune, cell: (row) => row.name },
        { head: w.epci, cell: (row) => row.epci },
        { head: w.insee, cell: (row) => row.code },
        { head: w.count, num: true, cell: (row) => formatNumber(row.count, lang) },
      ]}
    />
  );
}

function EpciTable({ visit, map, filters }: TableProps) {
  const { lang } = visit;
  const w = inLang(mapWords, lang);
  return (
    <PagedTable
      visit={visit}
      size={10}
      id="groups"
      caption={w.epciCaption}
      dense
      scroll
      rows={groupsOf(map)}
      columns={[
        {
          head: w.epci,
          cell: ({ name, held }) =>
            held.length > 0 ? (
              <a href={visit.href(addressOf('/acteurs', { filters: { ...filters, commune: held } }))}>
                {name ?? w.noEpci}
              </a>
            ) : (
              (name ?? w.noEpci)
            ),
        },
        { head: w.epciCommunes, num: true, cell: ({ communes }) => formatNumber(communes, lang) },
        { head: w.epciHeld, num: true, cell: ({ held }) => formatNumber(held.length, lang) },
        { head: w.count, num: true, cell: ({ count }) => formatNumber(count, lang) },
      ]}
    />
  );
}

interface Group {
  readonly name: string | null;
  communes: number;
  readonly held: string[];
  count: number;
}

/** The groups of communes of the map, fullest first. */
function groupsOf(map: CommuneMap): Group[] {
  const groups = new Map<string, Group>();
  for (const one of map.communes) add(groups, one);
  return [...groups.values()].sort((a, b) => b.count - a.count || (a.name ?? '').localeCompare(b.name ?? ''));
}

function add(groups: Map<string, Group>, { code, epci, count }: MapCommune): void {
  const key = epci?.code ?? '';
  const group = groups.get(key) ?? { name: epci?.name ?? null, communes: 0, held: [], count: 0 };
  group.communes += 1;
  group.count += count;
  if (count > 0) group.held.push(code);
  groups.set(key, group);
}
