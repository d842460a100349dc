import type { ComponentChildren, VNode } from 'preact';
import { MethodLink } from '#evidence/parts.tsx';
import { inLang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { NoteList } from '#kit/ui/block.tsx';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { dayAsked } from '#label/parts.tsx';
import {
  type ComparedCell,
  type ComparedRow,
  compareLabels,
  examinerPermissions,
  unlikeness,
} from '#label/public.ts';
import { FindingCard } from '#register/parts.tsx';
import { noteText } from '#register/public.ts';
import { FigureLink } from '../members/figure.component.tsx';
import { lacksPerimeter, networkPath } from '../model/member.rules.ts';
import { measureName, networkWords, totalDetail } from '../model/messages.ts';
import { type Measure, measures } from '../model/summary.rules.ts';
import { comparisonBars } from './comparison-bars.component.ts';
import { comparisonWords } from './messages.ts';
import type { Territory } from './network.rules.ts';
import { readNetwork } from './queries.ts';

/** GET /labels/reseau/comparaison?avec=…&avec=…: any number of territories, by label or by id, with what makes their figures unlike. Without `avec`, the bars of all. */
export const showComparison: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(comparisonWords, lang);
  const day = dayAsked(visit) ?? civilDay(ctx.now());
  const asked = new Set(visit.url.searchParams.getAll('avec'));
  const isAsked = ({ key, member }: Territory): boolean => asked.has(key) || asked.has(member?.id ?? key);
  let network = await readNetwork(ctx, { day });
  // A label past its term is only in the view of the labels.
  if (network.territories.filter(isAsked).length < asked.size)
    network = await readNetwork(ctx, { day, scope: 'labels' });
  const chosen = network.territories.filter(isAsked);
  const isCounted = asked.size >= 2 && chosen.length === asked.size;
  const reader = mayWithAny(visit.viewer, examinerPermissions, 'deposit.read') ? 'examiner' : 'public';
  const labels = chosen.map((one) => one.label);
  const rows = isCounted && labels.some(Boolean) ? await compareLabels(ctx, labels, reader) : [];
  const today = civilDay(ctx.now());
  const drawn = asked.size === 0 ? network.territories : isCounted ? chosen : [];
  const bars = comparisonBars(drawn, network.years.raised, today);
  return page(visit, {
    title: w.comparison,
    crumbs: [{ path: networkPath, label: networkWords.network[lang] }],
    heading: { lead: w.about },
    body: (
      <>
        {bars.length > 0 && (
          <>
            <div class="block-cards">
              {bars.map((one) => (
                <FindingCard key={one.sentence.fr} finding={one} lang={lang} level={2} noteNumber={1} />
              ))}
            </div>
            <NoteList notes={bars.slice(0, 1).map((one) => noteText(one, lang))} />
          </>
        )}
        {asked.size === 0 && bars.length === 0 && <Notice kind="info" text={w.noFigures} />}
        {asked.size > 0 && !isCounted && <Notice kind="error" text={w.TOO_FEW_CHOSEN} />}
        {isCounted && (
          <>
            <h2 id="comparaison">{w.countedOn(formatPartialDate(today, lang))}</h2>
            <p>{w.comparisonLead}</p>
            <Comparison visit={visit} chosen={chosen} rows={rows} year={network.years.raised} />
            <MethodLink visit={visit} section="network" />
            {rows.length > 0 && <p class="muted">{w.source}</p>}
            {rows.length > 0 && reader === 'public' && <p class="muted">{w.filedHint}</p>}
          </>
        )}
        <p class="no-print">
          <a href={visit.href(`${networkPath}?au=${day}#liste`)}>{w.back}</a>
        </p>
      </>
    ),
  });
};

interface Line {
  readonly name: string;
  readonly cells: readonly ComponentChildren[];
  /** Null where the cells are not figures. */
  readonly unlike: ComparedRow['unlike'] | null;
}

function figureLine(visit: Visit, chosen: readonly Territory[], measure: Measure, year: number): Line {
  const compared = chosen.map(({ member, figures: { [measure]: total } }): ComparedCell => {
    const isWhole = total?.definition.startsWith('territory_') && lacksPerimeter(member);
    const asOf = total?.figureYears ? String(total.figureYears.last) : null;
    return {
      value: total?.value ?? null,
      unit: '',
      perimeter: isWhole ? 'directory' : (total?.definition ?? ''),
      asOf,
      edition: null,
    };
  });
  const cells = chosen.map(({ key, member, figures: { [measure]: total } }) => (
    <div key={key}>
      <FigureLink lang={visit.lang} url={member?.url ?? null} total={total} />
      {total?.figureYears && <p class="muted">{totalDetail(total, visit.lang)}</p>}
    </div>
  ));
  return { name: measureName(measure, year, visit.lang), cells, unlike: unlikeness(compared) };
}

interface Props {
  readonly visit: Visit;
  readonly chosen: readonly Territory[];
  readonly rows: readonly ComparedRow[];
  /** Of the funds raised. */
  readonly year: number;
}

function Comparison({ visit, chosen, rows, year }: Props): VNode {
  const { lang } = visit;
  const w = inLang(comparisonWords, lang);
  const known = measures.filter((measure) => chosen.some((one) => one.figures[measure]));
  const calls = { name: w.call, cells: chosen.map((one) => one.label?.call.name[lang]), unlike: null };
  const lines: Line[] = [
    ...known.map((measure) => figureLine(visit, chosen, measure, year)),
    ...(rows.length > 0 ? [calls] : []),
    ...rows.map((row) => ({
      name: nameOf(visit, row),
      cells: row.cells.map((cell, rank) => <Value key={rank} visit={visit} cell={cell} />),
      unlike: row.unlike,
    })),
  ];
  return (
    <DataTable
      caption={w.comparison}
      hideCaption
      rows={lines}
      columns={[
        { head: w.what, cell: (line) => line.name },
        ...chosen.map((one, rank) => ({ head: one.name[lang], cell: (line: Line) => line.cells[rank] })),
        {
          head: w.like,
          cell: ({ unlike }) =>
            unlike && (
              <>
                <span class="badge" data-tone={unlike.length === 0 ? 'success' : 'warning'}>
                  {unlike.length === 0 ? w.alike : w.notAlike}
                </span>
                {unlike.length > 0 && <p class="muted">{unlike.map((one) => w[one]).join(', ')}</p>}
              </>
            ),
        },
      ]}
    />
  );
}

function nameOf({ lang }: Visit, { what }: ComparedRow): string {
  const w = inLang(comparisonWords, lang);
  return typeof what === 'string' ? w[what] : w.filedAs(what.figure[lang]);
}

function Value({ visit, cell }: { visit: Visit; cell: ComparedCell }): VNode {
  const { lang } = visit;
  if (cell.value === null) return <span class="unknown">{networkWords.unknown[lang]}</span>;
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
