import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { departmentNames } from '#sirene/public.ts';
import { Cited } from '../core/citation.component.tsx';
import { Day } from '../core/day.component.tsx';
import { DayChoice, dayAsked } from './day-choice.component.tsx';
import { FranceMap } from './france-map.component.tsx';
import { labelTones, standingName } from './label-table.component.tsx';
import { listNetwork, type NetworkRow, openingDay } from './labels.queries.ts';
import { labelsWords, networkWords } from './messages.ts';

/** The territories of the network, each to tick for a comparison. */
export function NetworkTable({ visit, network }: { visit: Visit; network: readonly NetworkRow[] }) {
  const { lang } = visit;
  const w = inLang(networkWords, lang);
  const words = inLang(labelsWords, lang);
  return (
    <DataTable
      caption={w.list}
      hideCaption
      rows={network}
      columns={[
        {
          head: words.territory,
          cell: (row) => <a href={visit.href(`/candidatures/${row.slug}/suivi`)}>{row.title[lang]}</a>,
        },
        { head: w.where, cell: (row) => <Places visit={visit} row={row} /> },
        {
          head: words.standing,
          cell: (row) => (
            <>
              <span class="badge" data-tone={labelTones[row.standing.kind]}>
                {standingName(row, lang)}
              </span>
              <Cited visit={visit} sources={row.sources} />
            </>
          ),
        },
        {
          head: words.since,
          cell: (row) => <Day visit={visit} date={'since' in row.standing ? row.standing.since : null} />,
        },
        {
          head: words.until,
          cell: (row) => <Day visit={visit} date={'until' in row.standing ? row.standing.until : null} />,
        },
        {
          head: w.compareColumn,
          cell: (row) => (
            <label class="row">
              <input type="checkbox" name="avec" value={row.slug} />
              <span>{w.compareThis(row.title[lang])}</span>
            </label>
          ),
        },
      ]}
    />
  );
}

function Places({ visit, row }: { visit: Visit; row: NetworkRow }) {
  if (row.departments.length === 0)
    return <span class="unknown">{visit.lang === 'fr' ? 'non connu' : 'not known'}</span>;
  const names = row.departments.map((code) => `${departmentNames().get(code) ?? code} (${code})`);
  return <span>{names.join(', ')}</span>;
}

/** GET /labels/reseau?au=2015-06-30: the labelled territories of a day, on a map and in a list, to compare. */
export const showNetwork: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(networkWords, lang);
  const words = inLang(labelsWords, lang);
  const today = civilDay(visit.ctx.now());
  const chosen = visit.url.searchParams.has('au');
  const asked = chosen ? dayAsked(visit) : await openingDay(visit.ctx, today);
  const day = asked ?? today;
  const network = await listNetwork(visit.ctx, day);
  const offMap = network.filter((one) => one.departments.length === 0).map((one) => one.title[lang]);
  return page(visit, {
    title: w.title,
    description: w.lead,
    crumbs: [{ path: '/labels', label: words.title }],
    heading: { lead: w.lead },
    body: (
      <>
        {!chosen && day !== today && (
          <Notice kind="info">
            <p>
              {w.pastDay(formatPartialDate(day, lang))}{' '}
              <a href={visit.href(`/labels/reseau?au=${today}`)}>{w.today}</a>
            </p>
          </Notice>
        )}
        <DayChoice visit={visit} path="/labels/reseau" asked={asked} />
        <section aria-labelledby="carte">
          <h2 id="carte">
            {w.map}, {formatPartialDate(day, lang)}
          </h2>
          <FranceMap lang={lang} network={network} />
          {offMap.length > 0 && <p class="muted">{w.offMap(offMap.join(' ; '))}</p>}
        </section>
        <section>
          <h2 id="liste">{w.list}</h2>
          {network.length === 0 ? (
            <p>{words.none}</p>
          ) : (
            <form class="stack" method="get" action={visit.href('/labels/reseau/comparaison')}>
              <NetworkTable visit={visit} network={network} />
              <input type="hidden" name="au" value={day} />
              <p>{w.compareHint}</p>
              <button class="button" type="submit">
                {w.compare}
              </button>
            </form>
          )}
        </section>
      </>
    ),
  });
};
