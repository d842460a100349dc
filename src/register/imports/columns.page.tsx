import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ErrorSummary, SelectField, type Sentences, TextField } from '#kit/forms/fields.tsx';
import { formWords } from '#kit/forms/messages.ts';
import { redirect } from '#kit/http/answers.ts';
import { type FormState, untouched } from '#kit/http/form.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { SheetHead } from '#kit/tables/read-sheets.ts';
import { columnLetters } from '#kit/tables/sheet.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { page } from '#kit/ui/page.tsx';
import { importFieldNames } from '../actors/fields.messages.ts';
import { inclusionWords } from '../core/profile.messages.ts';
import { inAMoment } from '../core/progress.page.ts';
import { codesOf, type Kind, kinds } from '../core/vocabulary.rules.ts';
import { readIndicators } from '../figures/indicators.queries.ts';
import { importFields, type MappedColumn } from '../model/import-fields.rules.ts';
import { mayImport } from '../model/import-row.rules.ts';
import { inclusionContent, inclusionReasons, readContent } from '../model/inclusion.rules.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import { importWords } from '../sources/messages.ts';
import { ColumnChoices } from './column-choices.component.tsx';
import { aroundHeading, figureChosen, headerLine, likeliestSheet, proposedColumns } from './columns.rules.ts';
import { FileNotes } from './file-notes.component.tsx';
import { importCrumbs, importsPath, ownImport } from './layout.page.tsx';
import { type JudgeRefusal, judgeImport } from './preview.actions.ts';
import { type ImportNow, type Remembered, rememberedColumns } from './queries.ts';
import { importStepsWords } from './steps.messages.ts';

/** One reason for a whole list: a directory’s rows are members, a file of laureates’ are laureates. */
export function ListInclusion({ visit, kept }: { visit: Visit; kept: string | null }) {
  const { lang } = visit;
  const w = inLang(inclusionWords, lang);
  const field = { state: untouched, sentences: {} };
  const read = kept === null ? null : readContent(kept);
  return (
    <>
      <SelectField
        {...field}
        name="reason"
        label={w.listReason}
        hint={w.listReasonHint}
        value={read?.reason ?? ''}
        choices={[
          { value: '', label: w.noListReason },
          ...codesOf(inclusionReasons).map((reason) => ({
            value: reason,
            label: inclusionReasons[reason][lang],
          })),
        ]}
      />
      <TextField
        {...field}
        name="reasonOf"
        label={w.listReasonOf}
        hint={w.listReasonOfHint}
        value={read?.detail ?? ''}
        maxlength={300}
        width="medium"
      />
    </>
  );
}

export interface ColumnsShown {
  readonly id: string;
  readonly sheet: SheetHead;
  readonly headerLine: number;
  readonly columns: readonly MappedColumn[];
  readonly defaultKind: Kind | null;
  readonly defaultInclusion: string | null;
  /** What the territory counts: a column may hold one, of the year of its heading. */
  readonly indicators: readonly Indicator[];
}

type Props = { visit: Visit; shown: ColumnsShown; state: FormState; sentences: Sentences };

/** Another sheet, another header: read again from there. A form of its own, since the columns depend on it. */
export function ReadingForm({
  visit,
  shown,
  sheets,
}: Pick<Props, 'visit' | 'shown'> & { sheets: readonly SheetHead[] }) {
  const w = inLang(importStepsWords, visit.lang);
  const said = (cells: readonly string[]) =>
    cells
      .filter((cell) => cell !== '')
      .join(', ')
      .slice(0, 80);
  return (
    <form class="form" method="get" action={visit.href(`/acteurs/imports/${shown.id}/colonnes`)}>
      {sheets.length > 1 && (
        <div class="field">
          <label for="f-feuille">{w.sheet}</label>
          <select id="f-feuille" name="feuille">
            {sheets.map(({ name, hidden }) => (
              <option key={name} value={name} selected={name === shown.sheet.name}>
                {hidden ? w.hiddenSheet(name) : name}
              </option>
            ))}
          </select>
        </div>
      )}
      <div class="field">
        <label for="f-entete">{w.headerLine}</label>
        <p class="field-hint" id="f-entete-hint">
          {w.headerLineHint}
        </p>
        <select id="f-entete" name="entete" aria-describedby="f-entete-hint">
          {shown.sheet.head.map(({ line, cells }) => (
            <option key={line} value={line} selected={line === shown.headerLine}>
              {w.headerChoice(String(line), said(cells))}
            </option>
          ))}
        </select>
      </div>
      <div class="form-actions">
        <button class="button" data-kind="secondary" type="submit">
          {w.readSo}
        </button>
      </div>
    </form>
  );
}

/** What each column holds, beside its first values; then the check, which writes nothing in the register. */
export function ColumnsForm({ visit, shown, state, sentences }: Props) {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  return (
    <form class="stack" method="post" action={visit.href(`/acteurs/imports/${shown.id}/colonnes`)}>
      <ErrorSummary lang={lang} state={state} sentences={sentences} />
      <input type="hidden" name="feuille" value={shown.sheet.name} />
      <input type="hidden" name="entete" value={shown.headerLine} />
      <DataTable
        id="columns"
        caption={w.tableCaption}
        dense
        rows={shown.columns}
        columns={[
          {
            head: w.column,
            cell: (column) => {
              const letters = columnLetters(column.index + 1);
              return (
                <>
                  {letters} <bdi>{column.heading || <span class="unknown">{w.noHeading}</span>}</bdi>
                </>
              );
            },
          },
          {
            head: w.samples,
            cell: (column) => {
              const samples = shown.sheet.head
                .filter((row) => row.line > shown.headerLine && (row.cells[column.index] ?? '') !== '')
                .slice(0, samplesMax)
                .map((row) => (row.cells[column.index] ?? '').slice(0, 60));
              return samples.length === 0 ? (
                <span class="unknown">{w.noSample}</span>
              ) : (
                samples.map((sample, rank) => (
                  <div key={`${rank} ${sample}`}>
                    <bdi>{sample}</bdi>
                  </div>
                ))
              );
            },
          },
          {
            head: w.holds,
            cell: (column) => {
              const letters = columnLetters(column.index + 1);
              const name = `${letters} ${column.heading || w.noHeading}`;
              return (
                <>
                  <label class="visually-hidden" for={`f-c${column.index}`}>
                    {w.holdsOf(name)}
                  </label>
                  <select name={`c${column.index}`} id={`f-c${column.index}`} aria-label={w.holdsOf(name)}>
                    <option value="">{w.ignored}</option>
                    {importFields.map((field) => (
                      <option key={field} value={field} selected={field === column.field}>
                        {importFieldNames[field][lang]}
                      </option>
                    ))}
                    {shown.indicators.map(({ code, name }) => (
                      <option key={code} value={`figure:${code}`} selected={code === column.figure?.code}>
                        {w.figure(name[lang])}
                      </option>
                    ))}
                  </select>
                </>
              );
            },
          },
        ]}
      />
      <ColumnChoices
        visit={visit}
        columns={shown.columns}
        rows={shown.sheet.head.filter((row) => row.line > shown.headerLine)}
      />
      <div class="field">
        <label for="f-kind">{w.defaultKind}</label>
        <p class="field-hint" id="f-kind-hint">
          {w.defaultKindHint}
        </p>
        <select id="f-kind" name="kind" aria-describedby="f-kind-hint">
          <option value="">{w.noKind}</option>
          {codesOf(kinds).map((kind) => (
            <option key={kind} value={kind} selected={kind === shown.defaultKind}>
              {kinds[kind][lang]}
            </option>
          ))}
        </select>
      </div>
      <ListInclusion visit={visit} kept={shown.defaultInclusion} />
      <RowFilter visit={visit} shown={shown} state={state} sentences={sentences} />
      <div class="form-actions">
        <button class="button" type="submit">
          {w.check}
        </button>
      </div>
    </form>
  );
}

function RowFilter({ visit, shown, ...field }: Props): VNode {
  const w = inLang(importStepsWords, visit.lang);
  const optional = formWords.optional[visit.lang];
  const filtered = shown.columns.find((one) => one.keep);
  const columns = shown.columns.map(({ index, heading }) => ({
    value: String(index),
    label: heading || columnLetters(index + 1),
  }));
  return (
    <fieldset class="form question-group">
      <legend>{w.filter}</legend>
      <SelectField
        {...field}
        name="filterColumn"
        label={w.filterColumn}
        optional={optional}
        value={String(filtered?.index ?? '')}
        choices={[{ value: '', label: w.filterNone }, ...columns]}
      />
      <TextField
        {...field}
        name="filterValues"
        label={w.filterValues}
        hint={w.filterHint}
        optional={optional}
        value={filtered?.keep ?? ''}
      />
    </fieldset>
  );
}

const samplesMax = 3;

/** GET /acteurs/imports/:id/colonnes?feuille=&entete=: which column holds what, as remembered or proposed. */
export const showColumns: Screen = async (visit) => {
  const draft = await ownImport(visit);
  if (!mayImport(draft.state, 'judge')) return redirect(visit, `${importsPath}/${draft.id}`);
  const memory = await rememberedColumns(visit.ctx, draft.source);
  const asked = visit.url.searchParams;
  const indicators = await readIndicators(visit.ctx.db, visit.ctx.territory);
  const shown = shownOf(draft, asked.get('feuille'), asked.get('entete'), memory, indicators);
  return draw(visit, draft, shown, memory, untouched);
};

/** POST: judges every row by these columns, writing nothing in the register, then shows the difference. */
export const postColumns: Screen = async (visit) => {
  const draft = await ownImport(visit);
  const form = await visit.form();
  const memory = await rememberedColumns(visit.ctx, draft.source);
  const indicators = await readIndicators(visit.ctx.db, visit.ctx.territory);
  const proposed = shownOf(draft, form.text('feuille'), form.text('entete'), memory, indicators);
  const chosen: ColumnsShown = {
    ...proposed,
    columns: proposed.columns.map(({ index, heading, nth }) => {
      const chosen = form.text(`c${index}`);
      const figure = figureChosen(
        { content: chosen, unit: form.text(`u${index}`) },
        heading,
        aroundHeading(proposed.sheet.head, proposed.headerLine, index),
        indicators,
      );
      const dateOrder = (['day-first', 'month-first'] as const).find((one) => one === form.text(`d${index}`));
      const field = importFields.find((one) => one === chosen) ?? null;
      const keep = form.text('filterColumn') === String(index) ? form.text('filterValues') : '';
      return { index, heading, nth, field, ...(figure && { figure }), ...(keep && { keep }), dateOrder };
    }),
    defaultKind: codesOf(kinds).find((kind) => kind === form.text('kind')) ?? null,
    defaultInclusion: inclusionOf(form.text('reason'), form.text('reasonOf')),
  };
  if ((form.text('filterColumn') || form.text('filterValues')) && !chosen.columns.some((one) => one.keep)) {
    const faults = [{ field: 'filterValues', code: 'FILTER_INCOMPLETE' }];
    return draw(
      visit,
      draft,
      chosen,
      memory,
      { values: form.values, faults },
      { FILTER_INCOMPLETE: importStepsWords.FILTER_INCOMPLETE[visit.lang] },
    );
  }
  const work = judgeImport(visit.ctx, visit.viewer, { ...chosen, sheet: chosen.sheet.name });
  const judged = await inAMoment(work);
  if (judged === 'later' || judged.ok) return redirect(visit, `${importsPath}/${draft.id}`);
  const faults = judged.refusals.map((refusal) => faultOf(visit, refusal, chosen.columns));
  const state = { values: {}, faults: faults.map(({ field, code }) => ({ field, code })) };
  const sentences = Object.fromEntries(faults.map(({ code, sentence }) => [code, sentence]));
  return draw(visit, draft, chosen, memory, state, sentences);
};

/** The reason stated for the whole list, as it is kept; null where none was chosen. */
function inclusionOf(reason: string, detail: string): string | null {
  const known = codesOf(inclusionReasons).find((one) => one === reason);
  return known === undefined ? null : inclusionContent(known, detail);
}

/** The sheet and the header asked for, else those that look right; the columns under them. */
function shownOf(
  draft: ImportNow,
  sheetName: string | null,
  line: string | null,
  memory: Remembered | null,
  indicators: readonly Indicator[],
): ColumnsShown {
  const { sheets } = draft.seen;
  const named = sheets.find((one) => one.name === (sheetName ?? draft.judged?.sheet));
  const sheet = found(named ?? likeliestSheet(sheets));
  const judged = draft.judged?.sheet === sheet.name ? draft.judged : null;
  const asked = Number(line ?? '');
  const header = sheet.head.some((row) => row.line === asked)
    ? asked
    : (judged?.headerLine ?? headerLine(sheet.head));
  const columns =
    judged !== null && judged.headerLine === header
      ? judged.columns
      : proposedColumns(sheet.head, header, memory?.columns ?? new Map(), indicators);
  const defaultKind = judged === null ? (memory?.defaultKind ?? null) : judged.defaultKind;
  const remembered = memory?.defaultInclusion ?? null;
  const defaultInclusion = judged === null ? remembered : judged.defaultInclusion;
  return { id: draft.id, sheet, headerLine: header, columns, defaultKind, defaultInclusion, indicators };
}

interface SaidFault {
  readonly field: string | null;
  readonly code: string;
  readonly sentence: string;
}

/** At the column it is about; two columns of one content name it. */
function faultOf(visit: Visit, refusal: JudgeRefusal, columns: readonly MappedColumn[]): SaidFault {
  const w = inLang(importStepsWords, visit.lang);
  const said = w[refusal.code];
  if (refusal.code === 'NO_ROW_KEPT') return { field: 'filterValues', code: refusal.code, sentence: said };
  if ('column' in refusal) return { field: `c${refusal.column}`, code: refusal.code, sentence: said };
  if (!('field' in refusal)) return { field: null, code: refusal.code, sentence: said };
  const twice = columns.filter((column) => column.field === refusal.field)[1];
  if (refusal.code === 'NAME_NOT_MAPPED') return { field: 'c0', code: refusal.code, sentence: said };
  return {
    field: `c${twice?.index ?? 0}`,
    code: `${refusal.code} ${refusal.field}`,
    sentence: `${said}${visit.lang === 'fr' ? ' : ' : ': '}${importFieldNames[refusal.field][visit.lang]}.`,
  };
}

function draw(
  visit: Visit,
  draft: ImportNow,
  shown: ColumnsShown,
  memory: Remembered | null,
  state: FormState,
  sentences: Readonly<Record<string, string>> = {},
): Response {
  const { lang } = visit;
  const w = inLang(importStepsWords, lang);
  const i = inLang(importWords, lang);
  return page(visit, {
    title: w.columnsTitle,
    heading: { kicker: `${i.number(draft.number)}, ${draft.source.title}`, lead: w.columnsLead },
    status: state.faults.length > 0 ? 422 : 200,
    crumbs: importCrumbs(visit, { path: `${importsPath}/${draft.id}`, label: i.number(draft.number) }),
    body: (
      <>
        <section class="stack" aria-labelledby="reading">
          <h2 id="reading">{w.howRead}</h2>
          <FileNotes visit={visit} seen={draft.seen} />
          <ReadingForm visit={visit} shown={shown} sheets={draft.seen.sheets} />
        </section>
        <p>{memory === null ? w.guessed : w.remembered(i.on(formatDay(memory.at, lang)))}</p>
        <ColumnsForm visit={visit} shown={shown} state={state} sentences={sentences} />
      </>
    ),
  });
}
