// A file between its upload and its import: reading it, planning it, and applying the plan that was previewed.

import type { Lang } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import { requireRoom } from '../base/memory-room.ts';
import { ok, present, refuse } from '../base/result.ts';
import { plainWords } from '../base/text.ts';
import { type ActionContext, actionContextOf } from '../context/action-context.ts';
import type { Ctx } from '../context/ctx.ts';
import { readOnly, type Tx } from '../db/database.ts';
import type { Form } from '../http/form.ts';
import type { Visit } from '../http/visit.ts';
import { reportProgress } from '../jobs/progress.ts';
import { isSummaryRow } from '../tables/layout.ts';
import { type SheetsSeen, storeSheets } from '../tables/read-sheets.ts';
import type { TextFormat } from '../tables/text-format.ts';
import { changesSeparator, isAboutHeader, sentColumns } from './answers.ts';
import { importRows, whyUnread } from './cells.ts';
import { settledRefusals } from './mail-refusals/consent.ts';
import { refusalWords } from './mail-refusals/messages.ts';
import type { MailRefusal } from './mail-refusals/rows.ts';
import { rememberChoices, rememberedChoices } from './memory.ts';
import { unreadRowWords } from './messages.ts';
import type { PreviewRow } from './preview-rows.tsx';
import { headerOf, headingsOf, likeness, proposeColumns, sheetOf } from './propose.ts';
import { hasColumns, openFaults, type Review, reviewChoices } from './review.ts';
import { type ChosenRow, type ChosenRows, readRows } from './rows.ts';
import type { ImportFile, ImportPlan, ImportResult, ImportSpec } from './spec.ts';
import { type Choices, noHeader } from './target.ts';
import { firstRowField } from './unclear-columns/first-row.ts';
import { textsAround } from './units.ts';

export interface Draft<Open> {
  /** The id that the import has, or will have. */
  readonly id: string;
  readonly open: Open;
  readonly bytes: Uint8Array;
  readonly format: TextFormat;
  /** What was stored for this file. */
  readonly made: Choices | null;
}

export interface ReadDraft {
  readonly review: Review;
  readonly seen: SheetsSeen;
}

const likenessMin = 0.6;

/** The sheet and the header's line that the form or the address asks for. The line belongs to the sheet on which it was chosen. */
export function askedReading(
  visit: Visit,
  made: Choices | null,
  form?: Form,
): { sheet?: string; line?: number } {
  const asked = (name: string): string | undefined =>
    form ? form.values[name] : (visit.url.searchParams.get(name) ?? undefined);
  const sheet = asked('feuille') ?? made?.sheet;
  if (form && changesSeparator(form)) return { sheet };
  if (asked(firstRowField) === 'data') return { sheet, line: noHeader };
  const line = (asked('depuis') || sheet) === sheet ? Number(asked('entete')) : 0;
  return { sheet, line: line || (made && made.sheet === sheet ? made.headerLine : undefined) };
}

/** The columns as sent, as stored or as suggested, with what is left to ask. Throws a `SheetFault`. */
export async function readDraft<Place, Open extends { readonly place: Place }, Item, Event>(
  spec: ImportSpec<Place, Open, Item, Event>,
  visit: Visit,
  { open: { place }, bytes, format, made }: Draft<Open>,
  form?: Form,
): Promise<ReadDraft> {
  const hand = actionContextOf(visit);
  const target = await spec.target(hand, place);
  const earlier = await rememberedChoices(visit.ctx.db, target.name, spec.owner(hand, place));
  reportProgress(visit.ctx, 'reading');
  const file = await storeSheets(bytes, format);
  const { sheets } = file.seen;
  const asked = askedReading(visit, made, form);
  const sheet = present(sheetOf(target, sheets, asked.sheet), 'a file that was read has a sheet');
  const headerLine = headerOf(target, sheet, asked.line);
  const headings = headingsOf(sheet, headerLine);
  const isSent = hasColumns(form) && isAboutHeader(form, sheet, headerLine);
  const stored = made?.sheet === sheet.name && made.headerLine === headerLine ? made : null;
  const follows =
    earlier.find((one) => likeness(headings, one) === 1) ??
    earlier.find((one) => likeness(headings, one) >= likenessMin);
  const columns = isSent
    ? sentColumns(target, sheet, headerLine, form)
    : (stored?.columns ?? proposeColumns(target, sheet, headerLine, follows));
  const choices = { target: target.name, sheet: sheet.name, headerLine, columns, answers: {} };
  const read = (): Promise<ChosenRows> => readRows(file, target, sheet, headerLine);
  return {
    seen: file.seen,
    review: await reviewChoices({ target, sheet, choices }, read, { form, made: stored, earlier }),
  };
}

/** Why a row is not given to the plan, if it is not. */
function whySetAside(row: ChosenRow, { columns }: Choices): keyof typeof unreadRowWords | null {
  const unread = whyUnread(row, columns);
  if (unread !== null) return unread;
  const isHeader = columns.every(
    ({ index, heading }) => plainWords(row.cells[index] ?? '') === plainWords(heading),
  );
  if (isHeader) return 'HEADER';
  if (row.isTitle) return 'TITLE';
  return isSummaryRow(row.cells) ? 'SUMMARY' : null;
}

/** What the import would do with every row. The plan's own questions join the review's. */
export async function planDraft<Place, Open extends { readonly place: Place }, Item, Event>(
  spec: ImportSpec<Place, Open, Item, Event>,
  { hand, lang }: { readonly hand: ActionContext; readonly lang: Lang },
  open: Open,
  review: Review,
): Promise<ImportPlan<Item>> {
  reportProgress(hand.ctx, 'checking');
  const plan = await planRows(review, lang, (file) => spec.plan(hand, open, file));
  const refusals = await refusalsOfFile(spec.mailRefusals, hand.ctx, review);
  const mailRefusals = (await spec.mailRefusals?.unrecorded(hand.ctx, refusals)) ?? [];
  if (mailRefusals.length === 0 || plan.blocked) return plan;
  const note = refusalWords.note[lang](new Set(mailRefusals.map((one) => one.email)).size);
  return { ...plan, mailRefusals, notes: [...(plan.notes ?? []), note] };
}

/** A row that the plan leaves out still says that its address refuses mail. */
async function refusalsOfFile(
  store: ImportSpec<never, never, never, never>['mailRefusals'],
  ctx: Ctx,
  { rows, choices, questions }: Review,
): Promise<MailRefusal[]> {
  if (!store) return [];
  const cells = [...rows].flatMap((row) => (row.ragged ? [] : [row.cells]));
  return settledRefusals(cells, { choices, ask: questions.ask }, (emails) => store.subscribed(ctx, emails));
}

interface RowsToPlan extends Pick<Review, 'target' | 'sheet' | 'choices'> {
  readonly rows: Iterable<ChosenRow>;
  readonly questions: Pick<Review['questions'], 'ask'>;
}

/** About what a plan holds for each row, besides its cells. */
const plannedRowBytes = 4_000;

/** Gives the readable rows to `planFile`, and accounts for the others. */
export async function planRows<Item>(
  { target, sheet, choices, rows: stored, questions }: RowsToPlan,
  lang: Lang,
  planFile: (file: ImportFile) => ImportPlan<Item> | Promise<ImportPlan<Item>>,
): Promise<ImportPlan<Item>> {
  const rows: ChosenRow[] = [];
  for (const row of stored) requireRoom(rows.push(row), plannedRowBytes);
  const causes = new Map(rows.map((row) => [row, whySetAside(row, choices)]));
  const readable = rows.filter((row) => causes.get(row) === null);
  const unread = rows.filter((row) => causes.get(row) && whyUnread(row, choices.columns));
  const plan = await planFile({
    rows: importRows(readable, target, choices),
    unreadRows: importRows(unread, target, choices),
    choices,
    titles: textsAround(sheet, choices.headerLine),
    lang,
    ask: questions.ask,
    has: (field) => choices.columns.some((one) => one.field === field),
  });
  const planned = new Set(plan.rows.map((row) => row.line));
  const others = rows
    .filter((row) => !planned.has(row.line))
    .map(
      (row): PreviewRow => ({
        line: row.line,
        name: row.cells.find(Boolean) ?? '',
        outcome: 'skipped',
        detail: unreadRowWords[causes.get(row) ?? 'NOTHING'][lang],
      }),
    );
  return {
    ...plan,
    items: plan.blocked ? [] : plan.items,
    rows: [...plan.rows, ...others].sort((a, b) => a.line - b.line),
  };
}

/** Sent with the button, so that what is imported is what was previewed. */
export function planHash({ items, mailRefusals = [] }: ImportPlan<unknown>): string {
  const written = [...items, ...mailRefusals];
  return sha256(JSON.stringify(written, (_, value) => (typeof value === 'bigint' ? `${value}` : value)));
}

/** Plans again under the lock, and applies the plan if it is the one that was `seen`. */
export async function applyDraft<Place, Open extends { readonly place: Place }, Item, Event>(
  spec: ImportSpec<Place, Open, Item, Event>,
  { tx, visit, seen }: { readonly tx: Tx; readonly visit: Visit; readonly seen: string },
  { id, open }: Draft<Open>,
  review: Review,
): ImportResult<{
  readonly added: readonly string[];
  readonly events: readonly Event[];
  readonly isOnlyRefusals?: true;
}> {
  const hand = actionContextOf(visit);
  await spec.lock?.(tx, open.place, hand);
  const reader = { hand: { ...hand, ctx: { ...hand.ctx, db: readOnly(tx) } }, lang: visit.lang };
  const plan = await planDraft(spec, reader, open, review);
  const isEmpty = plan.items.length === 0 && !plan.mailRefusals;
  if (isEmpty || openFaults(review).length > 0 || planHash(plan) !== seen) return refuse('IMPORT_CHANGED');
  await rememberChoices(tx, id, spec.owner(hand, open.place), review);
  reportProgress(visit.ctx, 'writing');
  const refusals = await refusalsOfFile(spec.mailRefusals, reader.hand.ctx, review);
  await spec.mailRefusals?.store(tx, hand.ctx, refusals, id);
  return plan.items.length === 0
    ? ok({ added: [], events: [], isOnlyRefusals: true })
    : spec.apply(tx, hand, open, plan.items, plan.repeated ?? []);
}
