import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { keptDuringEdits } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { ownFields } from '#register/actors/fields/queries.ts';
import { everyActor, facets, withoutValues } from '#register/actors/model/filters.rules.ts';
import { withColumnsOnly } from '#register/actors/model/own-filters.rules.ts';
import type { Picture } from '#register/actors/model/pictures.rules.ts';
import type { RegisterTables } from '#register/actors/model/tables.ts';
import { matchedActors } from '#register/actors/search/filters.queries.ts';
import { appliedOwnFilters } from '#register/actors/search/own-filters.queries.ts';
import { readFilters } from '#register/actors/search/read-filters.rules.ts';

/** A column that is private or removed; choices that are all gone; towns where nobody is listed. */
export type LostFilter = 'column' | 'choice' | 'commune';

export interface SavedView {
  readonly id: string;
  readonly slug: string;
  readonly name: Said;
  readonly picture: Picture;
  readonly query: string;
  /** Without that filter `query` would take in more actors, so the view holds none. */
  readonly lostFilter: LostFilter | null;
  readonly savedAt: Date;
  readonly withdrawnAt: Date | null;
}

const standingRows = keptDuringEdits(
  (ctx): Promise<Row[]> =>
    views(ctx).where('w.at', 'is', null).orderBy('v.saved_at', 'desc').orderBy('v.id').execute(),
);

/** The views that stand, the last saved first. */
export async function listSavedViews(ctx: Reader): Promise<SavedView[]> {
  return readViews(ctx, await standingRows(ctx));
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
  const views: SavedView[] = [];
  for (const row of rows) {
    const query = withColumnsOnly(row.query, keys);
    views.push(readView(row, query, query === row.query ? await lostValues(ctx, query) : 'column'));
  }
  return views;
}

/** A filter that keeps one of its values still applies. */
async function lostValues(ctx: Reader, query: string): Promise<LostFilter | null> {
  const saved = new URLSearchParams(query);
  const { filters } = readFilters(saved).request;
  const { own = [], commune, domain } = filters;
  const applied = new Set((await appliedOwnFilters(ctx, own)).map(([name]) => name));
  if (own.some(([name]) => !applied.has(name))) return 'choice';
  const { ignored } = await matchedActors(ctx, { ...everyActor, commune, domain });
  const kept = withoutValues(filters, ignored);
  const lost = facets.find((facet) => saved.has(facet) && kept[facet].length === 0);
  if (lost === undefined) return null;
  return lost === 'commune' ? 'commune' : 'choice';
}

function readView(
  { id, slug, name_fr, name_en, picture, saved_at, at }: Row,
  query: string,
  lostFilter: LostFilter | null,
): SavedView {
  return {
    id,
    slug,
    name: { fr: name_fr, en: name_en },
    picture,
    query,
    lostFilter,
    savedAt: saved_at,
    withdrawnAt: at,
  };
}
