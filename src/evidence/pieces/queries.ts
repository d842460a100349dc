import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isPhoto, servedFile } from '#kit/files/served-file.ts';
import type { EvidenceTables } from '../core/tables.ts';

/** A file put in the file of a subject. What was withdrawn stays listed, with who withdrew it and why. */
export interface Piece {
  readonly id: string;
  readonly subject: string;
  /** Which place of the dossier it fills, in the words of the module that owns the subject. */
  readonly slot: string;
  readonly filename: string;
  readonly mediaType: string;
  readonly bytes: bigint;
  readonly sha256: string;
  readonly addedAt: Date;
  readonly addedBy: string;
  readonly withdrawal: { readonly at: Date; readonly by: string; readonly reason: string | null } | null;
}

/** The pieces of one subject (`label/candidature/<id>`), oldest first, withdrawn ones included. */
export function piecesOf(ctx: Pick<Ctx, 'db'>, subject: string): Promise<Piece[]> {
  return read(ctx, 'subject', [subject]);
}

/** The same for many subjects, in one statement. */
export async function piecesBySubject(
  ctx: Pick<Ctx, 'db'>,
  subjects: readonly string[],
): Promise<Map<string, Piece[]>> {
  return Map.groupBy(await read(ctx, 'subject', subjects), (one) => one.subject);
}

/** One piece, or null. The module that owns the subject decides who may see it. */
export async function findPiece(ctx: Pick<Ctx, 'db'>, id: string): Promise<Piece | null> {
  return isId(id) ? ((await read(ctx, 'id', [id]))[0] ?? null) : null;
}

async function read(ctx: Pick<Ctx, 'db'>, by: 'subject' | 'id', values: readonly string[]): Promise<Piece[]> {
  const column = by === 'id' ? 'p.id' : 'p.subject';
  const rows = await ctx.db
    .withTables<EvidenceTables>()
    .selectFrom('evidence.piece as p')
    .leftJoin('evidence.piece_withdrawal as w', 'w.piece_id', 'p.id')
    .selectAll('p')
    .select(['w.withdrawn_at', 'w.withdrawn_by', 'w.reason'])
    .where(column, '=', values.length === 1 ? (values[0] ?? '') : sql<string>`any(${values}::text[])`)
    .orderBy('p.added_at')
    .orderBy('p.id')
    .execute();
  return rows.map((row) => ({
    id: row.id,
    subject: row.subject,
    slot: row.slot,
    filename: row.filename,
    mediaType: row.media_type,
    bytes: row.bytes,
    sha256: row.sha256,
    addedAt: row.added_at,
    addedBy: row.added_by,
    withdrawal:
      row.withdrawn_at && row.withdrawn_by
        ? { at: row.withdrawn_at, by: row.withdrawn_by, reason: row.reason }
        : null,
  }));
}

/**
 * The bytes of a piece as a download; null when the store has lost them. It checks no right: the module that owns the
 * subject asks first, and there is no open address for pieces. Never shown inline, whatever the type: a dossier's file
 * must not run in the site's own origin.
 */
export async function pieceStream(ctx: Pick<Ctx, 'files'>, piece: Piece): Promise<Response | null> {
  const bytes = await servedFile(ctx.files, piece);
  if (!bytes) return null;
  const plain = piece.filename.replace(/[^\w.-]+/g, '_');
  return new Response(bytes, {
    headers: {
      'content-type': piece.mediaType,
      ...(!isPhoto(piece.mediaType) && { 'content-length': String(piece.bytes) }),
      'content-disposition': `attachment; filename="${plain}"; filename*=UTF-8''${encodeURIComponent(piece.filename)}`,
      'x-content-type-options': 'nosniff',
    },
  });
}
