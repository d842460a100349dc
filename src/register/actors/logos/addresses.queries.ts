// The web addresses that the territory's own columns hold for organisations without a logo.
import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { plainWords } from '#kit/base/text.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { ownFields } from '../fields/queries.ts';
import { shownLogo } from './queries.ts';

export interface AddressColumn {
  readonly key: string;
  readonly label: Said;
  /** The organisations that have an address there, and no logo. */
  readonly count: number;
  /** By its name, or by the endings of its addresses. */
  readonly holdsLogos: boolean;
}

export interface LogoAddresses {
  readonly actorId: string;
  /** In the order of the columns. */
  readonly urls: readonly string[];
}

function addressRows(ctx: Reader, keys: readonly string[]): RawBuilder<unknown> {
  return sql`(select v.actor_id, v.field, v.value #>> '{}' as url
    from register.standing_own_value as v join register.actor as a on a.id = v.actor_id
    left ${shownLogo}
    where v.field = any(${keys}::text[]) and v.value #>> '{}' ~* '^https?://'
      and a.state = 'listed' and ${owned(ctx, 'a')} and shown.sha256 is null) as address`;
}

function namesLogos(label: Said): boolean {
  return /\b(?:logo|icon|embleme)/.test(plainWords(`${label.fr} ${label.en}`));
}

export async function addressColumns(ctx: Reader): Promise<AddressColumn[]> {
  // One faulty cell makes a text column of a list's links.
  const fields = (await ownFields(ctx)).filter(({ type }) => type === 'link' || type === 'text');
  if (fields.length === 0) return [];
  const keys = fields.map(({ key }) => key);
  const { rows } = await sql<{ field: string; count: number; images: number }>`
    select field, count(*)::int as count,
      count(*) filter (where url ~* '[.](png|jpe?g|webp|gif|svg)([?#]|$)')::int as images
    from ${addressRows(ctx, keys)} group by field`.execute(ctx.db);
  return fields.flatMap(({ key, label }) => {
    const row = rows.find(({ field }) => field === key);
    if (!row) return [];
    return { key, label, count: row.count, holdsLogos: namesLogos(label) || row.images * 2 > row.count };
  });
}

/** In a random order, so that dead addresses do not fill every download of a long list. */
export async function logoAddresses(
  ctx: Reader,
  keys: readonly string[],
  limit: number,
): Promise<LogoAddresses[]> {
  const { rows } = await sql<LogoAddresses>`
    select actor_id as "actorId", jsonb_agg(url order by array_position(${keys}::text[], field)) as urls
    from ${addressRows(ctx, keys)} group by actor_id order by random() limit ${limit}`.execute(ctx.db);
  return rows;
}
