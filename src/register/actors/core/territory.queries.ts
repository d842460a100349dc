import { type RawBuilder, sql } from 'kysely';
import { headHash } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import { findScope } from '#people/public.ts';

/** Reads the register of `territory`, or of the main territory when it is absent. */
export interface Reader {
  readonly db: Ctx['db'];
  readonly territory?: Ctx['territory'];
  /** Without a clock, a read finds no need. */
  readonly now?: Ctx['now'];
  /** Names the running program, whose index of actors a transaction can then use. */
  readonly live?: Ctx['live'];
  /** Set by `teamReader`. */
  readonly seesTeamOnly?: boolean;
  /** The codes of the places to count in, instead of the territory's perimeter. Set by `inPlaces`. */
  readonly places?: readonly string[] | undefined;
  /** Set for a read that nobody asked for yet. A long load awaits it between two batches, so that requests go first. */
  readonly giveWay?: () => Promise<void>;
}

/** For a cache that all of a territory's readers share. */
export function withoutPlaces(ctx: Reader): Reader {
  return ctx.places ? { ...ctx, places: undefined } : ctx;
}

export function readerDay(ctx: Reader): string | null {
  return ctx.now ? civilDay(ctx.now()) : null;
}

type Scoped = Pick<Reader, 'territory'>;

/** The territory's id, as an SQL expression. */
export function territoryOf({ territory }: Scoped): RawBuilder<string> {
  return territory ? sql`${territory.id}::uuid` : sql`(select register.main_territory())`;
}

/** SQL condition: the row belongs to the territory. */
export function owned(ctx: Scoped, table?: string): RawBuilder<boolean> {
  return sql`${sql.ref(table ? `${table}.territory_id` : 'territory_id')} = ${territoryOf(ctx)}`;
}

/** SQL condition: this column names an actor of the territory. */
export function ownedActor(ctx: Scoped, column: string): RawBuilder<boolean> {
  return sql`${sql.ref(column)} in (select id from register.actor where ${owned(ctx)})`;
}

/** How many territories a cache of the register holds. */
export const territoriesCached = 64;

/** The key of a cached read: the territory and the arguments. */
export function cacheKey({ territory }: Reader, ...args: readonly unknown[]): string {
  return `${!territory || territory.main ? 'main' : territory.id} ${JSON.stringify(args)}`;
}

interface Addressed {
  readonly owner: Scope | null;
  /** The slug of the listed profile that it was merged into. */
  readonly survivor: string | null;
  readonly isTeamOnly: boolean;
  /** The hash of the journal's last row, unless no actor has this slug. */
  readonly head: string | undefined;
}

async function readAddressed(ctx: Reader, slug: string): Promise<Addressed> {
  const { rows } = await sql<Omit<Addressed, 'owner'> & { id: string }>`${prepared}
    select territory_id as id, visibility = 'team' as "isTeamOnly", ${headHash} as head,
      (select slug from register.actor where id = a.survivor_id and state = 'listed') as survivor
    from register.actor as a where slug = ${slug}`.execute(ctx.db);
  const [row] = rows;
  return {
    owner: await scopeOf(ctx, row?.id),
    survivor: row?.survivor ?? null,
    isTeamOnly: row?.isTeamOnly ?? false,
    head: row?.head,
  };
}

const addressedAt = memoize((_url: URL) => new Map<string, Promise<Addressed>>());

/** What the guards of an actor's address ask, read once for each request. */
export function addressedActor(
  { ctx, url }: { readonly ctx: Reader; readonly url: URL },
  slug: string,
): Promise<Addressed> {
  const known = addressedAt(url);
  const addressed = known.get(slug) ?? readAddressed(ctx, slug);
  known.set(slug, addressed);
  return addressed;
}

/** The territory that lists this actor; null when no actor has this slug. */
export async function actorOwner(ctx: Reader, slug: string): Promise<Scope | null> {
  return (await readAddressed(ctx, slug)).owner;
}

/** The territory that has a saved view with this slug: the reader's if it has one, else the first that saved one. */
export async function viewOwner(ctx: Reader, slug: string): Promise<Scope | null> {
  const { rows } = await sql<{ id: string }>`select territory_id as id from register.saved_view
    where slug = ${slug} and picture <> 'table' order by ${owned(ctx)} desc, saved_at limit 1`.execute(
    ctx.db,
  );
  return scopeOf(ctx, rows[0]?.id);
}

async function scopeOf(ctx: Reader, id: string | undefined): Promise<Scope | null> {
  if (id === undefined) return null;
  return id === ctx.territory?.id ? ctx.territory : findScope(ctx, 'territory', id);
}

/**
 * The id of the actor with this slug, as an SQL value. Compare a view's column with it rather than join on the slug: PostgreSQL
 * cannot push a join into the register's views, and would read them whole.
 */
export function actorIdOf(slug: string): RawBuilder<string> {
  return sql`(select id from register.actor where slug = ${slug})`;
}
