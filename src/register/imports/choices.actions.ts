import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { memoize } from '#kit/base/memoize.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { unpackSheets } from '#kit/imports/packed-columns.ts';
import { type ChosenRows, readRows } from '#kit/imports/rows.ts';
import type { Choices, ImportTarget } from '#kit/imports/target.ts';
import { encodingNamed } from '#kit/tables/encoding.ts';
import type { SheetHead, SheetsSeen, StoredSheets } from '#kit/tables/read-sheets.ts';
import { recentSheets } from '#kit/tables/recent-files.ts';
import { characterOf, separators } from '#kit/tables/separator.ts';
import type { TextFormat } from '#kit/tables/text-format.ts';
import { importFieldNames } from '#register/actors/actors/fields.messages.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { importedIndicators } from '#register/actors/figures/built-in.rules.ts';
import { readIndicators } from '#register/actors/figures/indicators.queries.ts';
import { fieldOfHeading } from '#register/actors/model/import-fields.rules.ts';
import { actorsTarget } from './actors-target.rules.ts';
import { leftOverColumns } from './choices.queries.ts';
import type { ImportNow } from './queries.ts';

/** The sheets of a kept file, or at least the one named `only`. Throws a `SheetFault`. */
export function sheetsOfFile(
  ctx: Ctx,
  sha256: string,
  format?: TextFormat,
  only?: string,
): Promise<StoredSheets> {
  const open = async (): Promise<ReadableStream<Uint8Array>> =>
    present(await ctx.files.get(sha256), 'the file of an import is in the store');
  return recentSheets(sha256, open, format, only);
}

/** The cells of an export are compared with what is stored, so they stay as they are. */
function isExportSheet({ head }: SheetHead): boolean {
  return head[0]?.cells.some((cell) => cell === 'kind_fr' || fieldOfHeading(cell) === 'version') ?? false;
}

/** The sheets with their lists and records unpacked, kept as long as the file's rows are. */
export const unpackedSheets = memoize(
  (file: StoredSheets): Promise<StoredSheets> => unpackSheets(file, isExportSheet),
);

/** An import stored before release 0.11 may have a text of two encodings, or a zip of which only the first file was noted. */
export function formatOf({ format, notes, sheets }: SheetsSeen): TextFormat {
  if (format) return format;
  const noted = encodingNamed(notes.encoding);
  if (sheets.length > 1) return { encoding: noted && noted !== 'utf-8' ? noted : 'windows-1252' };
  // Its columns were chosen with the separator that its release detected.
  const separator = separators.find((one) => characterOf(one) === notes.separator);
  return { encoding: noted ?? 'windows-1252', separator };
}

/** The rows of an import's file below the chosen header. Throws a `SheetFault` when there are too many. */
export async function rowsOfFile(
  ctx: Ctx,
  draft: Pick<ImportNow, 'seen' | 'fileSha256'>,
  target: ImportTarget,
  { sheet, headerLine }: Choices,
): Promise<ChosenRows> {
  const head = present(
    draft.seen.sheets.find((one) => one.name === sheet),
    'the chosen sheet is in the file',
  );
  const file = await sheetsOfFile(ctx, draft.fileSha256, formatOf(draft.seen), sheet);
  return readRows(head.unpacked ? await unpackedSheets(file) : file, target, head, headerLine);
}

/** Keeps the choices of a draft, which are suggested for the territory's next files once it is applied. */
export async function storeChoices(
  tx: Tx,
  draft: Pick<ImportNow, 'id' | 'territoryId'>,
  choices: Choices,
  mandateId: string,
  at: Date,
): Promise<void> {
  await sql`insert into register.import_choice (id, import_id, territory_id, choices, at, mandate_id)
    values (${newId(at)}::uuid, ${draft.id}::uuid, ${draft.territoryId}::uuid, ${JSON.stringify(choices)}::jsonb,
      ${at}::timestamptz, ${mandateId}::uuid)`.execute(tx);
}

/** Removes a draft's previous preview, of actors or of facts. */
export async function clearPreview(tx: Tx, importId: string): Promise<void> {
  await sql`delete from register.import_row where import_id = ${importId}::uuid`.execute(tx);
  await sql`delete from register.import_count where import_id = ${importId}::uuid`.execute(tx);
  await sql`delete from register.company_fact_import where id = ${importId}::uuid and state = 'draft'`.execute(
    tx,
  );
}

export function thisYear(ctx: Ctx): number {
  return Number(civilDay(ctx.now()).slice(0, 4));
}

/** What this territory's lists of actors may hold. `published` is the date of the list's source. */
export async function actorsTargetOf(ctx: Ctx, published?: string | null): Promise<ImportTarget> {
  // Until April, a list's figures are most often last year's.
  const latest = thisYear(ctx) - Number(civilDay(ctx.now()).slice(5) < '04');
  return actorsTarget({
    names: importFieldNames,
    indicators: importedIndicators(await readIndicators(ctx.db, ctx.territory)).filter(
      ({ type }) => type !== 'round',
    ),
    fields: await actorFields(ctx),
    leftOver: await leftOverColumns(ctx),
    thisYear: thisYear(ctx),
    usualYear: Math.min(latest, Number(published?.slice(0, 4) || latest)),
  });
}
