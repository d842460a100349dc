// What the grid's script reads and sends.
import { z } from 'zod';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { idempotencyKey } from '#kit/forms/idempotency-key.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { isFromProgram, Questions } from '#kit/imports/questions.ts';
import { isShown, offeredColumns } from '#kit/lists/query.ts';
import { addedActors, effectOf } from '../fields/change.rules.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';
import { saveCells } from './cells.actions.ts';
import { namesOf, readChanges } from './changes.queries.ts';
import { cellText } from './columns.rules.ts';
import type { GridAnswer, GridBlock, GridQuestion, GridRow, TypedRow } from './grid.rules.ts';
import { type GridWords, gridWords } from './grid-words.rules.ts';
import { skippedText, undoAddress } from './history.page.tsx';
import { actorTable } from './list.page.tsx';
import { countsText, tableWords } from './messages.ts';
import { readActors, readTableFields } from './rows.queries.ts';
import { undoChange } from './undo.actions.ts';

const blockSize = 250;

function privateJson(body: GridAnswer | GridBlock<GridWords>): Response {
  return Response.json(body, { headers: { 'cache-control': 'private, no-store' } });
}

function gridRow(
  visit: Visit,
  { id, slug, rank }: Omit<StoredActor, 'values'>,
  cells: Iterable<readonly [string, string]>,
): GridRow {
  return { id, key: String(rank), href: visit.href(`/acteurs/${slug}`), cells: Object.fromEntries(cells) };
}

function rowWith(visit: Visit, actor: StoredActor, fields: readonly Field[]): GridRow {
  const cells = fields.map((field) => [field.key, cellText(field, actor, visit.lang)] as const);
  return gridRow(visit, actor, cells);
}

/** GET /territoire/acteurs/lignes.json: the rows from `debut` on, under the list's own parameters. */
export const readGridRows: Screen = async (visit) => {
  const { lang, url } = visit;
  const table = await actorTable(visit);
  const shown = offeredColumns(table).filter((column) => isShown(column, table.query));
  const fields = table.fields.filter((field) => shown.some((column) => column.id === field.key));
  const offset = Number(/^\d{1,9}$/.exec(url.searchParams.get('debut') ?? '')?.[0] ?? 0);
  const { rows, total } = await table.rows({ offset, limit: blockSize });
  return privateJson({
    total,
    rows: rows.map((actor) => rowWith(visit, actor, fields)),
    columns: fields.map((field) => ({
      id: field.key,
      head: field.label[lang],
      isEditable: field.editable,
      isNumber: field.type === 'number',
      isPrivate: !field.public,
      choices: field.choices.length > 0 ? field.choices.map((one) => one.label[lang]) : null,
      isMultiple: field.type === 'choices',
    })),
    words: inLang(gridWords, lang),
  });
};

const typedCell = z.object({
  column: z.string().max(60),
  text: z.string().transform((text) => unguarded(text.replaceAll('\u0000', '').toWellFormed())),
  seen: z.string().optional(),
});
const typedRows = z.array(z.object({ id: z.string().nullable(), cells: z.array(typedCell) }));

function readRows(json: string): TypedRow[] {
  try {
    return typedRows.parse(JSON.parse(json));
  } catch {
    throw new Stop('BODY_UNREADABLE');
  }
}

function openQuestions({ asked }: Questions, lang: Lang): GridQuestion[] {
  return asked
    .filter((one) => one.answer === undefined)
    .map(({ name, label, options }) => ({
      name,
      label: label[lang],
      options: options.map((one) => ({ value: one.value, label: one.label[lang] })),
    }));
}

/** POST /territoire/acteurs/cellules.json: the field `rows` holds the typed rows as JSON. A paste also sends `asks`, and any answers. */
export const saveGridCells: Screen = async (visit) => {
  const { lang } = visit;
  const form = await visit.form();
  const once = idempotencyKey(visit, form.text('once'), 100);
  const questions = new Questions(form);
  const ask = isFromProgram(form) ? undefined : questions.ask;
  const done = await saveCells(visit, { rows: readRows(form.text('rows')), lang, once, ask });
  if (!done.ok) return privateJson({ message: countsText({}, lang), undo: null, rows: [] });
  const { changeId, counts, detail: rows } = done.value;
  const wrong = rows.reduce((sum, row) => sum + row.faults.size, 0);
  const sentences = [
    (changeId !== null || wrong === 0) && countsText(counts, lang),
    wrong > 0 && tableWords.notSaved[lang](wrong),
  ];
  return privateJson({
    message: sentences.filter(Boolean).join(' '),
    undo: changeId && undoAddress(visit, changeId),
    rows: rows.map(({ actor, shown, faults }) => ({
      row: actor && gridRow(visit, actor, shown),
      faults: Object.fromEntries(faults),
    })),
    ...(ask && { questions: openQuestions(questions, lang) }),
  });
};

/** POST /territoire/acteurs/annulation.json?modification=<id> */
export const undoInGrid: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const id = visit.url.searchParams.get('modification') ?? '';
  const done = await undoChange(visit, id);
  const cells = done.ok ? done.value : [];
  const change = found((await readChanges(ctx, id))[0]);
  const fields = await readTableFields(ctx);
  const edited = Map.groupBy(
    cells.filter((cell) => effectOf(cell) === 'edited'),
    (cell) => cell.actorId,
  );
  const keys = cells.map((cell) => cell.key);
  const actors = await readActors(ctx, { ids: [...edited.keys()] }, keys);
  const skipped = skippedText(change, { lang, fields, names: await namesOf(ctx, [change]) });
  return privateJson({
    message: `${tableWords.undone[lang]} ${skipped}`.trim(),
    undo: null,
    rows: actors.map((actor) => {
      const own = fields.filter((field) => edited.get(actor.id)?.some((cell) => cell.key === field.key));
      return { row: rowWith(visit, actor, own), faults: {} };
    }),
    removed: [...addedActors(cells)],
    needsReload: keys.includes('archived'),
  });
};
