import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { slugWords } from '#kit/base/slug-of.ts';
import type { Tx } from '#kit/db/database.ts';

/** Other pages are under `/agenda/inscription` and `/agenda/invitation`. */
const reserved = ['inscription', 'invitation'];

export function addressWords(title: string): string {
  return slugWords(title).slice(0, 80).replace(/-$/, '') || 'evenement';
}

/** The address for this title, numbered if another event of the territory has it or had it. */
export async function freeSlug(tx: Tx, territoryId: string, id: string, title: string): Promise<string> {
  // The constraint covers present addresses only, and two events of one title must both be saved.
  await sql`select pg_advisory_xact_lock(hashtext(${`events/slug/${territoryId}`}))`.execute(tx);
  const { rows } = await sql<{ slug: string }>`select unnest(former_slugs || slug) as slug
    from events.event where territory_id = ${territoryId} and id <> ${id}`.execute(tx);
  const taken = new Set([...reserved, ...rows.map(({ slug }) => slug)]);
  const words = addressWords(title);
  let slug = words;
  for (let rank = 2; taken.has(slug) || isId(slug); rank += 1) slug = `${words}-${rank}`;
  return slug;
}

/** Gives a renamed event its new address, and keeps the present one. */
export async function moveAddress(tx: Tx, territoryId: string, id: string, title: string): Promise<string> {
  const slug = await freeSlug(tx, territoryId, id, title);
  await sql`update events.event set slug = ${slug}, former_slugs = array_remove(former_slugs || slug, ${slug})
    where id = ${id}`.execute(tx);
  return slug;
}
