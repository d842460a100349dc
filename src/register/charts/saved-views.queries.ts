import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { ownFields } from '../fields/queries.ts';
import { withColumnsOnly } from '../model/own-filters.rules.ts';
import type { Picture } from '../model/pictures.rules.ts';
import type { RegisterTables } from '../model/tables.ts';

export interface SavedView {
  readonly id: string;
  readonly slug: string;
  readonly name: Said;
  readonly picture: Picture;
  readonly query: string;
  /** It was saved with a filter on a column that is now private or removed. */
  readonly hasLostFilter: boolean;
  readonly savedAt: Date;
  readonly withdrawnAt: Date | null;
}

/** The views that stand, the last saved first. */
export async function listSavedViews(ctx: Reader): Promise<SavedView[]> {
  const rows = await views(ctx)
    .where('w.at', 'is', null)
    .orderBy('v.saved_at', 'desc')
    .orderBy('v.id')
    .execute();
  return readViews(ctx, rows);
}

/** A view by the word of its address, withdrawn or not; null when none bears it. */
export async function findSavedView(ctx: Reader, slug: string): Promise<SavedView | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const row = await views(ctx).where('v.slug', '=', slug).executeTakeFirst();
  return (await readViews(ctx, row ? [row] : []))[0] ?? null;
}

function views(ctx: Reader) {
  return ctx.db
    .withTables<RegisterTables>()
    .selectFrom('register.saved_view as v')
    .leftJoin('register.saved_view_withdrawal as w', 'w.view_id', 'v.id')
    .where(owned(ctx, 'v'))
    .where(sql<boolean>`v.picture <> 'table'`)
    .select(['v.id', 'v.slug', 'v.name_fr', 'v.name_en', 'v.picture', 'v.query', 'v.saved_at', 'w.at']);
}

type Row = Awaited<ReturnType<ReturnType<typeof views>['execute']>>[number];

/** A filter on a column that is private or removed is left out: its words may be private too. */
async function readViews(ctx: Reader, rows: readonly Row[]): Promise<SavedView[]> {
  const fields = rows.some((row) => row.query.includes('col_')) ? await ownFields(ctx) : [];
  const keys = fields.filter((field) => field.public).map((field) => field.key);
  return rows.map((row) => readView(row, withColumnsOnly(row.query, keys)));
}

function readView(
  { id, slug, name_fr, name_en, picture, query: saved, saved_at, at }: Row,
  query: string,
): SavedView {
  return {
    id,
    slug,
    name: { fr: name_fr, en: name_en },
    picture,
    query,
    hasLostFilter: query !== saved,
    savedAt: saved_at,
    withdrawnAt: at,
  };
}
