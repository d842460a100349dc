import { sql } from 'kysely';
import { namedInRecords } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';

type Reader = Pick<Ctx, 'db' | 'data'>;

/** Stored bytes, and the documents that hold them. */
export interface StoredFile {
  readonly sha256: string;
  readonly mediaType: string;
  readonly pieceIds: readonly string[];
}

/** The files of which every document was withdrawn before this moment, and which no other record names. */
export async function unusedFiles(ctx: Reader, withdrawnBefore: Date): Promise<StoredFile[]> {
  const { rows } = await sql<StoredFile>`
    select piece.sha256, min(piece.media_type) as "mediaType", jsonb_agg(piece.id order by piece.id) as "pieceIds"
    from evidence.piece as piece left join evidence.piece_withdrawal as withdrawal on withdrawal.piece_id = piece.id
    where not exists (select from evidence.piece_deletion where piece_id = piece.id)
    group by piece.sha256
    having bool_and(coalesce(withdrawal.withdrawn_at < ${withdrawnBefore}, false))
    order by piece.sha256`.execute(ctx.db);
  if (rows.length === 0) return [];
  const named = await namedInRecords(
    ctx,
    rows.flatMap((file) => [file.sha256, ...file.pieceIds]),
    declaredTables(ctx.data).flatMap((one) => (one.onlyDescribesFiles ? one.table : [])),
  );
  return rows.filter((file) => ![file.sha256, ...file.pieceIds].some((key) => named.has(key)));
}
