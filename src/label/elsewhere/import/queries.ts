import type { Selectable } from 'kysely';
import { type Piece, piecesOf } from '#evidence/public.ts';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type DossierFile, dossierFileName } from '../../candidature/downloads/dossier-file.rules.ts';
import { readSignedFile } from './signed-file.rules.ts';
import type { ImportTables } from './tables.ts';

export type DossierImport = Selectable<ImportTables['label.dossier_import']>;

type Reader = Pick<Ctx, 'db'>;

export function uploadSubject(importId: string): string {
  return `label/import/${importId}`;
}

export async function findImport({ db }: Reader, id: string): Promise<DossierImport | undefined> {
  if (!isId(id)) return undefined;
  return db
    .withTables<ImportTables>()
    .selectFrom('label.dossier_import')
    .selectAll()
    .where('id', '=', id)
    .executeTakeFirst();
}

/** Latest first. */
export function appliedImports(
  { db }: Reader,
  column: 'organisation_id' | 'candidature_id',
  id: string,
): Promise<DossierImport[]> {
  return db
    .withTables<ImportTables>()
    .selectFrom('label.dossier_import')
    .selectAll()
    .where(column, '=', id)
    .where('state', '=', 'applied')
    .orderBy('applied_at', 'desc')
    .orderBy('id', 'desc')
    .execute();
}

export interface Upload {
  readonly record: DossierImport;
  readonly file: DossierFile;
  /** By `attachmentKey`. */
  readonly stored: ReadonlyMap<string, Piece>;
}

/** Well before its files are deleted. */
const previewMs = 86_400_000;

/** Null once the preview has expired, or if the office has since pinned another key. */
export async function readUpload(
  ctx: Ctx,
  record: DossierImport,
  pinned: string | null,
): Promise<Upload | null> {
  if (ctx.now().getTime() - record.at.getTime() > previewMs) return null;
  const stored = new Map((await piecesOf(ctx, uploadSubject(record.id))).map((one) => [one.slot, one]));
  const json = stored.get(dossierFileName);
  const bytes = json && (await ctx.files.get(json.sha256));
  if (!bytes) return null;
  const read = readSignedFile(new Uint8Array(await new Response(bytes).arrayBuffer()), pinned);
  return read.ok && read.value.isTrusted ? { record, file: read.value.file, stored } : null;
}
