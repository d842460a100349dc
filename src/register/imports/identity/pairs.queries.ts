// The rows of a preview that are, or may be, another organisation, with what tells the two apart.

import { sql } from 'kysely';
import { readWebsite } from '#kit/base/web-address.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { ActorField } from '#register/actors/model/actor-fields.rules.ts';
import type { MatchReason } from '#register/actors/model/identity.rules.ts';
import type { ImportField, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowCode, RowRemark } from '#register/actors/model/import-row.rules.ts';
import type { ImportNow } from '../queries.ts';
import { lineOfActor } from './remarks.rules.ts';

export interface PairSide {
  /** Of a stored organisation. */
  readonly id?: string;
  readonly name: string;
  readonly website: string | null;
  readonly town: string | null;
  readonly summary: string | null;
}

export interface RowPair {
  readonly line: number;
  /** Absent in a draft of an earlier release. */
  readonly reason: MatchReason | undefined;
  readonly row: PairSide;
  readonly other: PairSide;
  /** Set if the other is a row above. */
  readonly otherLine: number | null;
  readonly cells: readonly string[];
  /** Of saying that they are the same. */
  readonly effects?: {
    readonly replacesName: boolean;
    readonly replacesWebsite: boolean;
    readonly clearedFields: readonly ActorField[];
    /** Their headings. */
    readonly clearedFigures: readonly string[];
  };
}

export interface RowPairs {
  readonly pairs: readonly RowPair[];
  /** With those that are not listed. */
  readonly total: number;
}

const pairsMax = 500;

interface Remarked {
  readonly line: number;
  readonly cells: readonly string[];
  readonly remark: RowRemark;
  readonly total: number;
}

/** The first rows with one of these remarks, by reason. Those that both a website and a name settle come last. */
export async function rowPairs(
  ctx: Reader,
  { id, judged }: ImportNow,
  codes: readonly RowCode[],
): Promise<RowPairs> {
  const { rows } = await sql<Remarked>`
    select line, remark, total, (select cells from register.import_row where import_id = ${id}::uuid and line = r.line) as cells
    from (select line, remark, count(*) over ()::int as total
      from register.import_row, jsonb_array_elements(remarks) as remark
      where import_id = ${id}::uuid and remark ->> 'code' = any(${codes}::text[])
        and exists (select from register.import_count where import_id = ${id}::uuid and code = any(${codes}::text[]))
      order by remark ->> 'reason' = 'WEBSITE', remark ->> 'reason' desc, line limit ${pairsMax}) as r`.execute(
    ctx.db,
  );
  if (rows.length === 0) return { pairs: [], total: 0 };
  const columns = judged?.columns ?? [];
  const others = await sidesOf(
    ctx,
    id,
    columns,
    rows.map(({ remark }) => remark.slug ?? ''),
  );
  const pairs = rows.flatMap(({ line, cells, remark: { slug = '', reason } }) => {
    const other = others.get(slug);
    return other
      ? { line, cells, reason, row: sideOfCells(cells, columns), other, otherLine: lineOfActor(slug) }
      : [];
  });
  return { pairs, total: rows[0]?.total ?? 0 };
}

async function sidesOf(
  ctx: Reader,
  importId: string,
  columns: readonly MappedColumn[],
  slugs: readonly string[],
): Promise<Map<string, PairSide>> {
  const stored = await sql<PairSide & { slug: string }>`
    select id, slug, name, website, coalesce(commune, city, country) as town, coalesce(summary_fr, summary_en) as summary
    from register.actor where slug = any(${slugs}::text[]) and ${owned(ctx)}`.execute(ctx.db);
  const lines = slugs.flatMap((slug) => lineOfActor(slug) ?? []);
  const above = await sql<Pick<Remarked, 'line' | 'cells'>>`select line, cells from register.import_row
    where import_id = ${importId}::uuid and line = any(${lines}::int[])`.execute(ctx.db);
  return new Map<string, PairSide>([
    ...stored.rows.map((side) => [side.slug, side] as const),
    ...above.rows.map(({ line, cells }) => [`line:${line}`, sideOfCells(cells, columns)] as const),
  ]);
}

function sideOfCells(cells: readonly string[], columns: readonly MappedColumn[]): PairSide {
  const cell = (wanted: ImportField): string | null =>
    cells[columns.find(({ field }) => field === wanted)?.index ?? -1] || null;
  const fallback = columns.find(({ placeRole }) => placeRole === 'fallback');
  return {
    name: cell('name') ?? '',
    website: readWebsite(cell('website') ?? ''),
    town: cell('commune') ?? cell('address') ?? cell('postcode') ?? (cells[fallback?.index ?? -1] || null),
    summary: cell('summary_fr') ?? cell('summary_en'),
  };
}
