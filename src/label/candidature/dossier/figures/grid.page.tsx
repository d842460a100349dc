// All the figures of a dossier in one form, so that saving one row never loses what was typed in another.
import {
  privateFigureFields,
  privateFigureOf,
  privateFigureRefusals,
  privateFigureValues,
} from '#evidence/parts.tsx';
import { percentageFault } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { readValues } from '#kit/fields/submitted.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { formOf } from '#kit/http/form.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { dossierNavWords, dossierWords } from '../../../core/dossier.messages.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import { ownDossier } from '../../candidatures/access.page.ts';
import { dossierFrame } from '../../candidatures/navigation.component.tsx';
import type { Candidature } from '../../candidatures/queries.ts';
import { reasonMax } from '../answers/rules.ts';
import { requestsAbout } from '../awaited-requests.component.tsx';
import { citedIndicator, figureOf } from './actions.ts';
import { type FigureChange, saveFigures } from './grid.actions.ts';
import { type Cell, cellName, countOption, rowQuestion, savedCells } from './grid.component.tsx';
import { type FigureRow, readFigureRows } from './grid.queries.ts';
import { gridWords } from './messages.ts';

interface Grid {
  readonly candidature: Candidature;
  readonly path: string;
  readonly rows: readonly FigureRow[];
}

/** Null for a row that stays as it is. */
type RowReading = Result<FigureChange | null, FormRefusal<string>>;

type Cells = Readonly<Record<Cell, string>>;

/** Gives a row's texts unchecked: which of them count depends on its list. */
function rowField(visit: Visit, path: string, row: FigureRow): FormField<Cells> {
  const text = (cell: Cell): FormField<string> => ask.hidden().named(cellName(row, cell));
  return ask
    .group<Cells>({
      figure: text('figure'),
      value: text('value'),
      date: text('date'),
      source: text('source'),
      reason: text('reason'),
    })
    .askedAs({ parts: { questions: () => [rowQuestion(visit, path, row)] } });
}

async function load(visit: Visit): Promise<Grid> {
  const candidature = await ownDossier(visit);
  const path = `/candidatures/${candidature.slug}/dossier/chiffres`;
  return { candidature, path, rows: await readFigureRows(visit.ctx, candidature) };
}

function readChosen(
  { ctx, site }: Visit,
  row: FigureRow,
  { figure: chosen, reason: blankReason }: Cells,
): RowReading {
  const { indicator, offered, others, otherCounts, saved } = row;
  const { key } = indicator;
  const fault = (cell: Cell, code: string): RowReading => refuse({ field: cellName(row, cell), code });
  if (chosen === 'none') {
    if (blankReason === '') return fault('reason', 'REASON_REQUIRED');
    if (blankReason.length > reasonMax) return fault('reason', 'REASON_TOO_LONG');
    return ok(blankReason === saved?.blankReason ? null : { key, kind: 'chosen', choice: { blankReason } });
  }
  if (chosen.startsWith('count:')) {
    const count = [row.count, ...otherCounts].find((one) => one && countOption(one) === chosen);
    if (!count) return fault('figure', 'COUNT_CHANGED');
    const cited = citedIndicator(indicator, ctx.now());
    const figure = figureOf(count, cited, ctx.now(), site.publicUrl);
    return ok({ key, kind: 'counted', cited: { indicator: cited, figure } });
  }
  if (chosen === saved?.figureId) return ok(null);
  const figure = [...offered, ...others].find(({ id }) => id === chosen);
  if (!figure) return fault('figure', 'FIGURE_NOT_OFFERED');
  if (figure.value !== null && percentageFault(indicator, figure.value, figure.unit) === 'SHARE_OUT_OF_RANGE')
    return fault('figure', 'SHARE_OUT_OF_RANGE');
  return ok({ key, kind: 'chosen', choice: { figureId: chosen } });
}

/** By field of the whole figure form, the cell that fills it. */
const typedCells: Readonly<Record<string, Cell>> = { value: 'value', asOf: 'date', sourceTitleFr: 'source' };

/** The whole figure form reads the row, with its proposed values for what the row does not ask. */
async function readTyped(
  { ctx, lang }: Visit,
  carrier: string,
  row: FigureRow,
  cells: Cells,
): Promise<RowReading> {
  const typed = Object.entries(typedCells).map(([name, cell]) => {
    const field = cellName(row, cell);
    return { name, field, text: cells[cell] };
  });
  const blanks = typed.filter(({ text }) => text === '');
  if (blanks.length === typed.length) return ok(null);
  if (blanks.length > 0) return refuse(...blanks.map(({ field }) => ({ field, code: 'REQUIRED' })));
  const target = { indicator: citedIndicator(row.indicator, ctx.now()), sources: [], corrected: undefined };
  const fields = privateFigureFields(target);
  const texts = new URLSearchParams(
    asTexts(formContent(fields, { values: privateFigureValues(target, carrier) }, lang).values),
  );
  for (const { name, text } of typed) texts.set(name, text);
  const read = await readValues(fields, { form: formOf(texts, lang), lang, today: civilDay(ctx.now()) });
  if (!read.ok)
    return refuse(
      ...read.refusals.map((one) => ({
        ...one,
        field: cellName(row, typedCells[one.field ?? ''] ?? 'source'),
      })),
    );
  const { indicator } = target;
  const figure = privateFigureOf(read.value, {
    id: newId(ctx.now()),
    indicatorId: indicator.id,
    replaces: null,
  });
  return ok({ key: row.indicator.key, kind: 'entered', cited: { indicator, figure } });
}

const { COUNT_CHANGED, DRAFT_CLOSED, FIGURE_NOT_OFFERED, REASON_REQUIRED, REASON_TOO_LONG } = dossierWords;
const refusals: Readonly<Record<string, Said>> = {
  ...privateFigureRefusals,
  COUNT_CHANGED,
  DRAFT_CLOSED,
  FIGURE_NOT_OFFERED,
  REASON_REQUIRED,
  REASON_TOO_LONG,
};

const gridForm = fieldForm({
  load,
  fields: (visit, { path, rows }) => ask.each(rows, (row) => rowField(visit, path, row)),
  form: ({ lang }, { path, rows }) => ({
    path,
    texts: { saved: Object.assign({}, ...rows.map(savedCells)) },
    button: gridWords.save[lang],
  }),
  act: async (
    visit,
    { candidature, rows },
    { values, key },
  ): Promise<Result<unknown, FormRefusal<string>>> => {
    const readings: RowReading[] = [];
    for (const [rank, row] of rows.entries()) {
      const cells = present(values[rank], 'each row has its cells');
      readings.push(
        cells.figure === ''
          ? await readTyped(visit, candidature.carrier, row, cells)
          : readChosen(visit, row, cells),
      );
    }
    const faults = readings.flatMap((one) => (one.ok ? [] : one.refusals));
    if (faults.length > 0) return refuse(...faults);
    const changes = readings.flatMap((one) => (one.ok && one.value) || []);
    if (changes.length === 0) return ok(null);
    return saveFigures(visit.ctx, visit.viewer, candidature.id, changes, key);
  },
  refusals,
  back: (_, { path }) => path,
});

async function draw(visit: Visit, grid: Grid): Promise<Response> {
  const { lang } = visit;
  const { candidature, rows } = grid;
  return page(visit, {
    title: dossierNavWords.figures[lang],
    ...dossierFrame(lang, candidature),
    heading: { kicker: candidature.title[lang], lead: gridWords.lead[lang](candidature.carrier) },
    body: mayStillChange(candidature.state) ? (
      <>
        {
          await requestsAbout(
            visit,
            candidature,
            rows.map((row) => row.indicator.key),
          )
        }
        <div class="panel figure-grid">
          <gridForm.Form visit={visit} thing={grid} />
        </div>
      </>
    ) : (
      <Notice kind="info" text={dossierWords.closed[lang]} />
    ),
  });
}

/** GET /candidatures/:slug/dossier/chiffres */
export const showFigureGrid: Screen = async (visit) => draw(visit, await load(visit));

export const postFigureGrid: Screen = gridForm.postOn(draw);
