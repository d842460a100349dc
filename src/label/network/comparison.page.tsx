import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { examinerPermissions } from '../core/permissions.ts';
import { type ComparedCell, comparedMax, comparedMin } from './compare-territories.rules.ts';
import { type ComparedRow, compareNetwork } from './comparison.queries.ts';
import { dayAsked } from './day-choice.component.tsx';
import { listNetwork, type NetworkRow } from './labels.queries.ts';
import { labelsWords, networkWords } from './messages.ts';

/** GET /labels/reseau/comparaison?avec=…&avec=…: two to four territories, on like perimeters only (LBL-21). */
export const showNetworkComparison: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(networkWords, lang);
  const day = dayAsked(visit) ?? civilDay(ctx.now());
  const asked = new Set(visit.url.searchParams.getAll('avec'));
  const chosen = (await listNetwork(ctx, day)).filter((one) => asked.has(one.slug));
  const isCounted = asked.size >= comparedMin && asked.size <= comparedMax && chosen.length === asked.size;
  const reader = mayWithAny(visit.viewer, examinerPermissions, 'deposit.read') ? 'examiner' : 'public';
  const rows = isCounted ? await compareNetwork(ctx, chosen, reader) : [];
  return page(visit, {
    title: w.comparison,
    crumbs: [
      { path: '/labels', label: labelsWords.title[lang] },
      { path: '/labels/reseau', label: w.title },
    ],
    heading: { lead: w.comparisonLead },
    body: (
      <>
        {isCounted ? (
          <>
            <h2 id="comparaison">{w.countedOn(formatPartialDate(civilDay(ctx.now()), lang))}</h2>
            <Comparison visit={visit} chosen={chosen} rows={rows} />
            <p class="muted">{w.source}</p>
            {reader === 'public' && <p class="muted">{w.filedHint}</p>}
          </>
        ) : (
          <Notice kind="error" text={w.NOT_TWO_TO_FOUR} />
        )}
        <p class="no-print">
          <a href={visit.href(`/labels/reseau?au=${day}#liste`)}>{w.back}</a>
        </p>
      </>
    ),
  });
};

interface Props {
  readonly visit: Visit;
  readonly chosen: readonly NetworkRow[];
  readonly rows: readonly ComparedRow[];
}

function Comparison({ visit, chosen, rows }: Props) {
  const { lang } = visit;
  const w = inLang(networkWords, lang);
  return (
    <section class="table-scroll" aria-labelledby="comparaison" tabindex={0}>
      <table class="table" data-narrow="cards">
        <thead>
          <tr>
            <th scope="col">{w.what}</th>
            {chosen.map((one) => (
              <th scope="col" key={one.slug}>
                {one.title[lang]}
              </th>
            ))}
            <th scope="col">{w.like}</th>
          </tr>
        </thead>
        <tbody>
          <tr>
            <th scope="row">{w.call}</th>
            {chosen.map((one) => (
              <td key={one.slug} data-label={one.title[lang]}>
                {one.call.name[lang]}
              </td>
            ))}
            <td />
          </tr>
          {rows.map((row) => (
            <tr key={nameOf(visit, row)}>
              <th scope="row">{nameOf(visit, row)}</th>
              {row.cells.map((cell, rank) => (
                <td key={chosen[rank]?.slug} data-label={chosen[rank]?.title[lang]}>
                  <Value visit={visit} cell={cell} />
                </td>
              ))}
              <td data-label={w.like}>
                <span class="badge" data-tone={row.unlike.length === 0 ? 'success' : 'warning'}>
                  {row.unlike.length === 0 ? w.alike : w.notAlike}
                </span>
                {row.unlike.length > 0 && <p class="muted">{row.unlike.map((one) => w[one]).join(', ')}</p>}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function nameOf({ lang }: Visit, { what }: ComparedRow): string {
  const w = inLang(networkWords, lang);
  return typeof what === 'string' ? w[what] : w.filedAs(what.figure[lang]);
}

function Value({ visit, cell }: { visit: Visit; cell: ComparedCell }) {
  const { lang } = visit;
  if (cell.value === null) return <span class="unknown">{lang === 'fr' ? 'non connu' : 'not known'}</span>;
  const isFigure = !['epci', 'label'].includes(cell.perimeter);
  return (
    <>
      <span>
        {formatNumber(cell.value, lang)} {cell.unit}
      </span>
      {isFigure && (
        <p class="muted">
          {cell.perimeter}, {formatPartialDate(cell.asOf, lang)}
        </p>
      )}
    </>
  );
}
