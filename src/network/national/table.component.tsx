// The table of territories. One list gives its order on the page and its CSV file.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { matchingRows } from '#kit/lists/rows.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { Cited, Day, labelTones, standingName } from '#label/parts.tsx';
import { placeText } from '#register/public.ts';
import { departmentNames } from '#sirene/public.ts';
import { FigureLink } from '../members/figure.component.tsx';
import { sourceOf } from '../members/status.rules.ts';
import { comparisonPath, fullAddress, networkPath, siteLink } from '../model/member.rules.ts';
import { measureName, measureNames, networkWords, yearSpan } from '../model/messages.ts';
import type { Measure } from '../model/summary.rules.ts';
import { nationalWords, tableExportNames } from './messages.ts';
import { declaredSources, type Network, type Territory } from './network.rules.ts';

export const shownMeasures = ['companies', 'jobs', 'raised', 'champions'] as const;

type ColumnId = keyof typeof tableExportNames;

export function territoryList({ lang, site }: Visit, network: Network): List<Territory> {
  const named = (id: ColumnId): { id: string; head: string } => ({ id, head: tableExportNames[id][lang] });
  const text = (id: ColumnId, value: (row: Territory) => string | null): DataColumn<Territory> => ({
    ...named(id),
    type: 'text',
    value,
  });
  const number = (
    id: ColumnId,
    value: (row: Territory) => number | null | undefined,
  ): DataColumn<Territory> => ({
    ...named(id),
    type: 'number',
    value: (row) => value(row) ?? null,
  });
  const count = (id: Measure): DataColumn<Territory> => number(id, (row) => row.directoryFigures[id]?.value);
  const countYear = (measure: 'organisations' | 'companies' | 'champions'): DataColumn<Territory> =>
    number(`${measure}Year`, (row) => row.directoryFigures[measure]?.figureYears?.last);
  return {
    path: networkPath,
    title: nationalWords.territories[lang],
    fileName: 'reseau',
    exportNames: tableExportNames,
    count: nationalWords.territoryCount[lang],
    rows: network.territories,
    key: (row) => row.key,
    name: (row) => row.name[lang],
    keptParameters: ['au', 'annee'],
    empty: { title: nationalWords.none[lang], text: '' },
    columns: [
      text('name', (row) => row.name[lang]),
      text('url', ({ member }) => member && fullAddress(member.url, site.publicUrl)),
      text('department', (row) => row.departments.join(' ; ') || null),
      {
        ...text('label', ({ label }) => label && standingName(label, lang)),
        exported: ({ label }) => label?.standing.kind ?? null,
      },
      count('organisations'),
      count('companies'),
      number('jobs', (row) => row.exactJobs?.value),
      {
        ...named('raised'),
        type: 'money',
        value: ({ directoryFigures: figures }) => figures.raised && BigInt(figures.raised.value),
      },
      count('champions'),
      number('raisedYear', (row) => row.directoryFigures.raised?.year),
      text('jobsDefinition', (row) => row.exactJobs?.definition ?? null),
      text('jobsYears', ({ exactJobs: jobs }) =>
        jobs?.figureYears ? `${jobs.figureYears.first}/${jobs.figureYears.last}` : null,
      ),
      number('jobsKnown', (row) => row.exactJobs?.known),
      {
        ...named('readAt'),
        type: 'date',
        value: ({ member }) => (member?.readAt ? civilDay(member.readAt) : null),
      },
      text('stale', (row) => row.member && String(row.isStale)),
      text('source', ({ member }) => member && sourceOf(member)),
      countYear('organisations'),
      countYear('companies'),
      countYear('champions'),
      text('declaredSource', (row) => declaredSources(row).join(' ; ') || null),
      number('jobsAtLeast', (row) => row.directoryFigures.jobs?.value),
      number('jobsAtLeastKnown', (row) => row.directoryFigures.jobs?.known),
      ...(network.territories.some((row) => row.abroad)
        ? [
            text('city', (row) => row.abroad?.city ?? null),
            text('country', (row) => row.abroad?.country ?? null),
          ]
        : []),
      number('companiesInTerritory', (row) => row.figures.companies?.value),
      number('jobsInTerritory', (row) => row.figures.jobs?.value),
      {
        ...named('raisedInTerritory'),
        type: 'money',
        value: ({ figures }) => figures.raised && BigInt(figures.raised.value),
      },
    ],
  };
}

function Update({ lang, row: { member, isStale } }: { lang: Lang; row: Territory }): VNode | null {
  if (!member?.readAt) return null;
  const source = sourceOf(member);
  return (
    <>
      {formatDay(member.readAt, lang)}
      {(source === 'unsigned' || source === 'spreadsheet') && ` · ${networkWords[source][lang]}`}{' '}
      {isStale && (
        <span class="badge" data-tone="warning">
          {networkWords.stale[lang]}
        </span>
      )}
    </>
  );
}

/** The columns that only the view of the labels has. */
function labelColumns(visit: Visit): Record<'place' | 'since' | 'until', Column<Territory>> {
  const w = inLang(nationalWords, visit.lang);
  const day = (end: 'since' | 'until'): Column<Territory> => ({
    head: w[end],
    cell: ({ label }) => (
      <Day visit={visit} date={label && 'since' in label.standing ? label.standing[end] : null} />
    ),
  });
  const cell = ({ departments, abroad }: Territory): VNode | string =>
    (abroad && placeText(abroad, visit.lang)) ||
    departments.map((code) => `${departmentNames().get(code) ?? code} (${code})`).join(', ') || (
      <span class="unknown">{networkWords.unknown[visit.lang]}</span>
    );
  return { place: { head: w.where, cell }, since: day('since'), until: day('until') };
}

/** The heading's link: figures sort from the largest first. */
function sortLink(visit: Visit, id: ColumnId): NonNullable<Column<Territory>['sort']> {
  const query = new URLSearchParams(visit.url.searchParams);
  const current = query.get('tri') ?? 'name';
  const first = id in measureNames ? `-${id}` : id;
  query.set('tri', current !== first ? first : first === id ? `-${id}` : id);
  const direction = current === id ? 'ascending' : current === `-${id}` ? 'descending' : undefined;
  return { href: visit.href(`${visit.path}?${query}#liste`), direction };
}

function columnsOf(
  visit: Visit,
  { territories, years }: Network,
  ofLabels: boolean,
): (Column<Territory> | false)[] {
  const { lang } = visit;
  const w = inLang(networkWords, lang);
  const own = labelColumns(visit);
  const hasLabelPages = isOffered(visit.site, { path: '/labels' });
  const nameOf = ({ name, member, label }: Territory): VNode | string => {
    if (member?.url && !ofLabels) return <a href={siteLink(member.url, '', lang)}>{name[lang]}</a>;
    return label && hasLabelPages ? (
      <a href={visit.href(`/candidatures/${label.slug}/suivi`)}>{name[lang]}</a>
    ) : (
      name[lang]
    );
  };
  const labelOf = ({ label }: Territory): VNode | null =>
    label && (
      <>
        <span class="badge" data-tone={labelTones[label.standing.kind]}>
          {standingName(label, lang)}
        </span>
        {label.kind && <small lang="fr"> {label.kind}</small>}
        {ofLabels && <Cited visit={visit} sources={label.sources} />}
      </>
    );
  const figure = (measure: Measure): Column<Territory> => ({
    head: measureName(measure, years.raised, lang),
    num: true,
    sort: sortLink(visit, measure),
    cell: ({ member, figures: { [measure]: total } }) => (
      <>
        <FigureLink lang={lang} url={member?.url ?? null} total={total} />
        {measure !== 'raised' && total?.figureYears && <small> ({yearSpan(total.figureYears)})</small>}
      </>
    ),
  });
  const hasMembers = territories.some((one) => one.member);
  return [
    { head: w.territory, sort: sortLink(visit, 'name'), cell: nameOf },
    (ofLabels || territories.some((one) => one.abroad)) && own.place,
    territories.some((one) => one.label) && { head: w.label, sort: sortLink(visit, 'label'), cell: labelOf },
    ofLabels && own.since,
    ofLabels && own.until,
    ...(hasMembers ? shownMeasures.map(figure) : []),
    hasMembers && {
      head: w.updated,
      sort: sortLink(visit, 'readAt'),
      cell: (row) => <Update lang={lang} row={row} />,
    },
  ];
}

export async function territoryTable(visit: Visit, network: Network, ofLabels: boolean): Promise<VNode> {
  const { lang } = visit;
  const w = inLang(nationalWords, lang);
  // The page has no filters: only the order is taken from its address. Its figures are the territories' own.
  const order = new URLSearchParams({
    tri: visit.url.searchParams.get('tri')?.replace(/(companies|jobs|raised)$/, '$1InTerritory') ?? '',
  });
  const rows = await matchingRows(
    { ...visit, url: new URL(`?${order}`, visit.url) },
    territoryList(visit, network),
  );
  const mayCompare = rows.length > 1 && isOffered(visit.site, { path: comparisonPath });
  return (
    <form class="stack network-table" data-gap="small" method="get" action={visit.href(comparisonPath)}>
      <DataTable<Territory>
        caption={w.territories}
        hideCaption
        scroll
        rows={rows}
        columns={columnsOf(visit, network, ofLabels)}
        selection={
          mayCompare && {
            head: w.compareColumn,
            cell: (row: Territory) => (
              <input type="checkbox" name="avec" value={row.key} aria-label={w.compareThis(row.name[lang])} />
            ),
          }
        }
      />
      <input type="hidden" name="au" value={network.day} />
      {mayCompare && (
        <p class="no-print">
          <button class="button" data-kind="secondary" type="submit">
            {w.compare}
          </button>
        </p>
      )}
    </form>
  );
}
