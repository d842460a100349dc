import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { isStored } from '#kit/files/file-store.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Choices } from '#kit/imports/target.ts';
import type { SheetsSeen } from '#kit/tables/read-sheets.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import type { TextFormat } from '#kit/tables/text-format.ts';
import type { SheetKind } from '#kit/tables/upload.ts';
import { importPermissions } from '#register/actors/core/permissions.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import type { ImportTables } from '#register/actors/model/tables.ts';
import {
  type GivenSource,
  type SourceFault,
  sourceFaults,
  sourceOf,
  withOwnFile,
} from '#register/actors/sources/rules.ts';
import { clearPreview, sheetsOfFile, storeChoices, unpackedSheets } from './choices.actions.ts';
import { findKeptFile, type ImportNow, type KeptFile } from './queries.ts';

/**
 * Keeps a list that was received and can be read, so that a form with faults does not ask for it again. The row says who sent it:
 * its fingerprint alone opens nothing.
 */
export async function keepFile(
  ctx: Ctx,
  viewer: Viewer,
  file: IncomingFile,
  kind: SheetKind,
): Promise<KeptFile> {
  const { acting } = viewer;
  if (acting === null || !may(viewer, importPermissions, 'import.keep')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const kept = { id: newId(at), name: file.name, sha256: file.sha256, size: file.size, kind };
  await ctx.files.put(file.sha256, await file.open(), mediaTypes[kind]);
  const event = {
    event: 'import.file_kept',
    subject: `register/import-file/${kept.id}`,
    data: { bytes: file.size },
  };
  const done = await runAction<null, never>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: null,
    events: event,
    work: async (tx) => {
      await tx
        .withTables<ImportTables>()
        .insertInto('register.import_file')
        .values({
          id: kept.id,
          organisation_id: acting.organisationId,
          name: kept.name,
          sha256: kept.sha256,
          bytes: BigInt(kept.size),
          kind,
          at,
          mandate_id: acting.id,
        })
        .execute();
      return ok(null);
    },
  });
  assert(done.ok, 'keeping a file cannot be refused');
  // The same bytes may have been removed meanwhile, as those of a discarded upload.
  await ctx.files.put(file.sha256, await file.open(), mediaTypes[kind]);
  return kept;
}

/** Discards the file of an import that held contacts or was abandoned. Call `removeDiscardedUploads` after the commit. */
export async function discardFile(tx: Tx, { territoryId, fileSha256 }: ImportNow, at: Date): Promise<void> {
  await sql`select register.discard_import_file(${territoryId}, ${fileSha256}, ${at})`.execute(tx);
}

type StartRefusal =
  SourceFault | SheetFault | Repeated | { readonly field: 'file'; readonly code: 'FILE_MISSING' };

/**
 * Begins an import: the file is read once from end to end, so that what cannot be read is said now, and its first rows are kept to
 * choose the columns by. Nothing enters the register.
 */
export async function startImport(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly fileId: string;
    readonly source: Partial<GivenSource>;
    readonly once: string;
    readonly seen?: SheetsSeen;
    readonly format?: TextFormat;
    /** Of an earlier import of the same file. */
    readonly choices?: Choices | null;
  },
): Promise<Result<string, StartRefusal>> {
  const at = ctx.now();
  const file = await findKeptFile(ctx.db, viewer.acting?.organisationId ?? '', given.fileId);
  const source = withOwnFile(
    given.source,
    file?.name ?? '',
    viewer.acting?.organisationName ?? '',
    civilDay(at),
  );
  const refusals: StartRefusal[] = sourceFaults(source, civilDay(at));
  const looked = given.seen ? ok(given.seen) : await lookAt(ctx, file, given.format);
  if (!looked.ok) refusals.push(...looked.refusals);
  if (!looked.ok || file === null || refusals.length > 0) return { ok: false, refusals };
  const id = newId(at);
  const event = {
    event: 'import.started',
    subject: `register/import/${id}`,
    data: { sha256: file.sha256, bytes: file.size },
  };
  return runAction<string, StartRefusal>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: given.once,
    events: event,
    work: async (tx) => {
      await tx
        .withTables<ImportTables>()
        .insertInto('register.import')
        .values(draftOf(id, viewer, file, looked.value, sourceOf(source), at))
        .execute();
      const { id: mandateId, organisationId: territoryId } = present(viewer.acting, 'it was allowed');
      if (given.choices) await storeChoices(tx, { id, territoryId }, given.choices, mandateId, at);
      return ok(id);
    },
  });
}

/** Replaces a draft's source. Its preview must then be made again. */
export function citeSource(
  ctx: Ctx,
  { id }: ImportNow,
  { title, publisher, url, published, licence }: ImportSource,
): Promise<Result<null, 'NOT_A_DRAFT'>> {
  return runAction<null, 'NOT_A_DRAFT'>(ctx, {
    allowed: those(importPermissions, 'import.keep'),
    once: null,
    events: { event: 'import.cited', subject: `register/import/${id}` },
    work: async (tx) => {
      const { numAffectedRows } = await sql`update register.import set source_title = ${title},
          source_publisher = ${publisher}, source_url = ${url}, source_published = ${published}, licence = ${licence},
          sheet = null, header_line = null, columns = null, counts = null, difference = null
        where id = ${id}::uuid and state = 'draft'`.execute(tx);
      if (!numAffectedRows) return refuse('NOT_A_DRAFT');
      await clearPreview(tx, id);
      return ok(null);
    },
  });
}

async function lookAt(
  ctx: Ctx,
  file: KeptFile | null,
  format?: TextFormat,
): Promise<Result<SheetsSeen, StartRefusal>> {
  if (file === null || !(await isStored(ctx.files, file.sha256)))
    return { ok: false, refusals: [{ field: 'file', code: 'FILE_MISSING' }] };
  try {
    return ok((await unpackedSheets(await sheetsOfFile(ctx, file.sha256, format))).seen);
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return { ok: false, refusals: [error] };
  }
}

function draftOf(
  id: string,
  viewer: Viewer,
  file: KeptFile,
  seen: SheetsSeen,
  source: ImportSource,
  at: Date,
) {
  const mandate = present(viewer.acting, 'who may import acts under a mandate');
  return {
    id,
    organisation_id: mandate.organisationId,
    state: 'draft' as const,
    file_name: file.name,
    file_sha256: file.sha256,
    file_bytes: BigInt(file.size),
    file_kind: file.kind,
    seen: JSON.stringify(seen),
    source_title: source.title,
    source_publisher: source.publisher,
    source_url: source.url,
    source_published: source.published,
    read_on: source.readOn,
    licence: source.licence,
    mark: source.mark,
    sheet: null,
    header_line: null,
    columns: null,
    default_kind: null,
    default_inclusion: null,
    counts: null,
    difference: null,
    source_id: null,
    started_at: at,
    started_by: mandate.id,
    applied_at: null,
    applied_by: null,
    undone_at: null,
    undone_by: null,
  };
}
