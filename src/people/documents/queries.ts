import { type RawBuilder, sql } from 'kysely';
import { languages } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { issuedBefore09 } from '#kit/context/releases.ts';
import { type AskedFile, type FileKey, replacementSuffix } from './rules.ts';

type Db = Pick<Ctx, 'db'>;
export type StoredKind = Pick<IssuedKind, 'name' | 'stillNamed'>;

function issuedRows({ issued }: IssuedKind): RawBuilder<unknown> {
  return sql`(${sql.raw(issued)}) as issued (record, variant, at)`;
}

/** SQL condition on the row `file`: it prints a name that has been erased since. */
export function printsErasedName({ stillNamed }: StoredKind): RawBuilder<boolean> {
  if (!stillNamed) return sql`false`;
  return sql`exists (select from unnest(file.name_ids) as name_id
    where not exists (select from (${sql.raw(stillNamed)}) as named (id) where named.id = name_id))`;
}

/** Null if the record has no such document. */
export async function currentKey({ db }: Db, kind: IssuedKind, asked: AskedFile): Promise<FileKey | null> {
  const { record, variant, lang = 'fr', format } = asked;
  const { rows } = await sql<{ variant: string }>`select variant from ${issuedRows(kind)}
    where record = ${record} and ${variant === undefined ? sql`true` : sql`variant = ${variant}`}`.execute(
    db,
  );
  const [row] = rows;
  return row ? { record, variant: row.variant, lang: kind.hasOwnLanguage ? '' : lang, format } : null;
}

export interface FileRow {
  readonly sha256: string;
  readonly size: number;
  readonly printsErasedName: boolean;
}

export async function findFile({ db }: Db, kind: StoredKind, key: FileKey): Promise<FileRow | null> {
  const { rows } = await sql<FileRow>`
    select sha256, bytes as size, ${printsErasedName(kind)} as "printsErasedName" from people.issued_document as file
    where kind = ${kind.name} and record = ${key.record} and variant = ${key.variant} and lang = ${key.lang}
      and format = ${key.format} and discarded_at is null`.execute(db);
  return rows[0] ?? null;
}

/** When an erasure last discarded a file of this document, in any language or format. */
export async function lastDiscard({ db }: Db, kind: IssuedKind, key: FileKey): Promise<Date | null> {
  const { rows } = await sql<{ at: Date | null }>`select max(discarded_at) as at from people.issued_document
    where kind = ${kind.name} and record = ${key.record} and variant = ${key.variant}
      and discarded_at is not null`.execute(db);
  return rows[0]?.at ?? null;
}

export interface Issue {
  readonly at: Date | null;
  /** The record changed after one of its files was stored. */
  readonly followsStoredFile: boolean;
}

export async function findIssue({ db }: Db, kind: IssuedKind, key: FileKey): Promise<Issue | undefined> {
  const { rows } =
    await sql<Issue>`with own as (select * from ${issuedRows(kind)} where record = ${key.record})
    select at, exists (select from people.issued_document as file
      where kind = ${kind.name} and file.record = ${key.record}
        and replace(file.variant, ${replacementSuffix}, '') not in (select variant from own)) as "followsStoredFile"
    from own where variant = ${key.variant}`.execute(db);
  return rows[0];
}

export type MissingFile = FileKey & { readonly at: Date | null };

/** The files of this kind that are not stored yet, the latest document first. */
export async function missingFiles({ db }: Db, kind: IssuedKind, limit: number): Promise<MissingFile[]> {
  const { rows } = await sql<MissingFile>`
    select record, variant, wanted_lang as lang, wanted_format as format, at
    from ${issuedRows(kind)}, unnest(${kind.hasOwnLanguage ? [''] : [...languages]}::text[]) as wanted_lang,
      unnest(${[...kind.formats]}::text[]) as wanted_format
    where not exists (select from people.issued_document as file
      where file.kind = ${kind.name} and file.record = issued.record and file.variant = issued.variant
        and file.lang = wanted_lang and file.format = wanted_format and file.discarded_at is null)
    order by at desc nulls last, record, variant, wanted_lang desc, wanted_format desc limit ${limit}`.execute(
    db,
  );
  if (!kind.isNewIn09) return rows;
  for (const [rank, { at }] of rows.entries())
    if (at && (await issuedBefore09({ db }, at))) return rows.slice(0, rank);
  return rows;
}

export async function filesWithErasedNames({ db }: Db, kind: IssuedKind): Promise<string[]> {
  if (!kind.stillNamed) return [];
  const { rows } = await sql<{ id: string }>`select id from people.issued_document as file
    where kind = ${kind.name} and name_ids <> '{}' and ${printsErasedName(kind)}`.execute(db);
  return rows.map((row) => row.id);
}

/** The hashes of the discarded files that are still in the store, and whether another issued document has the same bytes. */
export async function discardedFiles({ db }: Db): Promise<{ hash: string; isShared: boolean }[]> {
  const { rows } = await sql<{ hash: string; isShared: boolean }>`
    select distinct sha256 as hash,
      sha256 in (select sha256 from people.issued_document where discarded_at is null) as "isShared"
    from people.issued_document where discarded_at is not null and sha256 is not null`.execute(db);
  return rows;
}
