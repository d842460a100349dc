import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { isFictitiousName, withoutFictitiousMark } from '#kit/formats/fictitious.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Column, DataTable } from '#kit/ui/data-table.tsx';
import { FictitiousKey, listedName } from '#kit/ui/fictitious-name.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { FranceMap } from '#network/parts.tsx';
import { outlinesCredit } from '#register/public.ts';
import { RecordLink, ShareBar, SplitFigures } from '../core/cards.component.tsx';
import { isInForce, type LabelStatus, labelStatus } from '../core/label.rules.ts';
import { resultWords } from '../core/messages.ts';
import { labelText, valueText } from '../core/wording.component.ts';
import { type ComparedFigure, compareTerritories } from './comparison.rules.ts';
import { programmeWords } from './messages.ts';
import type { ProgrammeResults } from './rules.ts';
import { type Cell, closingRows, tableColumns } from './table.component.ts';
import type { TerritoryRow } from './territories.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly results: ProgrammeResults;
}

function FigureCell({ visit, cell }: { readonly visit: Visit; readonly cell: Cell }): VNode {
  return (
    <>
      <RecordLink visit={visit} href={cell.href?.endsWith('#territoires') ? null : cell.href}>
        {cell.text}
      </RecordLink>{' '}
      {typeof cell.share === 'number' && <ShareBar share={cell.share} />}
      {cell.note && <small>{cell.note}</small>}
    </>
  );
}

function labelsText({ state, since }: LabelStatus, years: readonly string[], lang: Lang): string {
  if (years.length < 2) return labelText({ state, since: since?.slice(0, 4) ?? null }, lang);
  const text = programmeWords.labels[lang](years.join(', '));
  return state === 'held' ? text : `${text} (${resultWords.labelStates[lang][state]})`;
}

function TerritoryName({ visit, row }: { readonly visit: Visit; readonly row: TerritoryRow }): VNode {
  const { lang } = visit;
  const { key, name, label, href, labelYears = [] } = row;
  return (
    <>
      <RecordLink visit={visit} href={href}>
        {listedName(name[lang])}
      </RecordLink>{' '}
      {key !== '' && (
        <small>{label ? labelsText(label, labelYears, lang) : programmeWords.noLabel[lang]}</small>
      )}
    </>
  );
}

function TerritoryTable({ visit, results, rows }: Props & { readonly rows: readonly TerritoryRow[] }): VNode {
  const { lang } = visit;
  const w = inLang(programmeWords, lang);
  const { elsewhere, total } = closingRows(results);
  const columns = tableColumns(results, lang).map(
    ({ head, key, cell }): Column<TerritoryRow> => ({
      head,
      num: key !== 'jobsPresent',
      cell: ({ figures }) => {
        const known = cell(figures);
        if (known) return <FigureCell visit={visit} cell={known} />;
        return (
          figures.some((one) => one.key === key) && <span class="muted">{resultWords.unknown[lang]}</span>
        );
      },
    }),
  );
  return (
    <div class="result-table stack" data-gap="small">
      <DataTable<TerritoryRow>
        caption={w.byTerritory}
        hideCaption
        dense
        rows={[...rows, ...elsewhere]}
        {...(total.figures.length > 0 && { total })}
        columns={[
          { head: w.territory, cell: (row) => <TerritoryName visit={visit} row={row} /> },
          ...columns,
        ]}
      />
      {results.covered > 0 && <small>{w.tableNote(results.covered)}</small>}
    </div>
  );
}

interface BarProps {
  readonly lang: Lang;
  readonly name: string;
  readonly compared: ComparedFigure | null;
}

function ComparedBar({ lang, name, compared }: BarProps): VNode {
  return (
    <p>
      <span class="visually-hidden">{name} </span>
      {compared ? (
        <>
          <b>{valueText(compared.figure, lang)}</b> <ShareBar share={compared.share} />
        </>
      ) : (
        <span class="muted">{resultWords.unknown[lang]}</span>
      )}
    </p>
  );
}

const size = 20;

/** Jobs and money as bars. The territories that have neither are named under the others. */
function Comparison({ visit, results }: Props): VNode {
  const { lang } = visit;
  const w = inLang(programmeWords, lang);
  const { rows, links } = paged(visit, results.territories, {
    label: w.territories,
    anchor: 'territoires',
    size,
  });
  const compared = compareTerritories(rows, results.territories);
  const names = { jobs: w.jobs, paid: results.isRehearsal ? w.paidFictitious : w.paid };
  const measures = (['jobs', 'paid'] as const).filter((key) => compared.some((one) => one[key]));
  const unmeasured = compared.filter((one) => measures.length > 0 && !one.jobs && !one.paid);
  return (
    <div class="stack" data-gap="small">
      <h2 id="territoires">{w.territories}</h2>
      <FictitiousKey names={rows.map(({ name }) => name[lang])} lang={lang} />
      <ul class="result-places">
        <li aria-hidden="true">
          <div>{w.territory}</div>
          {measures.map((key) => (
            <p key={key}>{names[key]}</p>
          ))}
        </li>
        {compared
          .filter((one) => !unmeasured.includes(one))
          .map((one) => (
            <li key={one.row.key}>
              <div>
                <TerritoryName visit={visit} row={one.row} />
              </div>
              {measures.map((key) => (
                <ComparedBar key={key} lang={lang} name={names[key]} compared={one[key]} />
              ))}
            </li>
          ))}
      </ul>
      {unmeasured.length > 0 && (
        <small>{w.unmeasured(unmeasured.map(({ row }) => row.name[lang]).join(' · '))}</small>
      )}
      {links}
    </div>
  );
}

export function Territories({ visit, results }: Props): VNode {
  if (results.territories.length === 0)
    return <p id="territoires">{programmeWords.noTerritory[visit.lang]}</p>;
  return (
    <section class="panel" aria-labelledby="territoires">
      <Comparison visit={visit} results={results} />
    </section>
  );
}

export function TerritoryMap({ visit: { lang }, results: { network } }: Props): VNode | null {
  const placed = network.territories.filter((one) => one.departments.length > 0);
  if (placed.length === 0) return null;
  const held = placed.filter(({ label }) => label && isInForce(labelStatus(label)));
  const names = network.territories.map(({ name }) => name[lang]);
  const isSaidOnce = names.every(isFictitiousName);
  const territories = network.territories.map((one) =>
    isSaidOnce ? { ...one, name: { ...one.name, [lang]: withoutFictitiousMark(one.name[lang]) } } : one,
  );
  return (
    <div class="result-map panel" data-fictitious={isSaidOnce || undefined}>
      <FranceMap lang={lang} network={{ ...network, territories }} />
      <p>
        <a href="#territoires">{programmeWords.onMap[lang](placed.length, held.length)}</a>
      </p>
      {isSaidOnce && <FictitiousKey names={names} lang={lang} />}
      <small lang="fr">{outlinesCredit}</small>
    </div>
  );
}

export function TerritoryResults({ visit, results }: Props): VNode | null {
  if (results.territories.length === 0) return null;
  const label = programmeWords.byTerritory[visit.lang];
  const { rows, links } = paged(visit, results.territories, { label, anchor: 'par-territoire', size });
  return (
    <section class="stack">
      <h2 id="par-territoire">{label}</h2>
      <TerritoryTable visit={visit} results={results} rows={rows} />
      {links}
      <SplitFigures visit={visit} figures={results.total} />
    </section>
  );
}
