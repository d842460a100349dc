// A post's address. It keeps the earlier ones, which lead to it.
import { type RawBuilder, sql } from 'kysely';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Tx } from '#kit/db/database.ts';
import { freeAddress } from '../core/address.rules.ts';

/** `/actualites/nouvelle` is the form. */
function slugFor(title: string): string {
  return slugOf(title).replace(/^nouvelle$/, 'une-nouvelle');
}

/** The posts of a site, but for one. */
interface Others {
  readonly ofSite: RawBuilder<boolean>;
  readonly id: string;
}

/** The title of the post that has this address, or had it. */
async function holderOf(tx: Tx, { ofSite, id }: Others, slug: string): Promise<string | undefined> {
  // The constraint covers present addresses only.
  await sql`select pg_advisory_xact_lock(hashtext('site/post/slug'))`.execute(tx);
  const { rows } = await sql<{ title: string }>`
    select (select title_fr from site.post_version where post_id = post.id order by number desc limit 1) as title
    from site.post where ${ofSite} and id <> ${id} and deleted_at is null and (slug = ${slug} or ${slug} = any(former_slugs))`.execute(
    tx,
  );
  return rows[0]?.title;
}

function freeSlug(tx: Tx, others: Others, title: string): Promise<string> {
  return freeAddress(slugFor(title), async (slug) => (await holderOf(tx, others, slug)) !== undefined);
}

/** For a new post. Null if the post at that address still has this title. */
export async function newSlug(tx: Tx, others: Others, title: string): Promise<string | null> {
  const holder = await holderOf(tx, others, slugFor(title));
  return holder !== undefined && slugFor(holder) === slugFor(title) ? null : freeSlug(tx, others, title);
}

/** False if the address is another post's. */
export async function moveSlug(tx: Tx, others: Others, slug: string): Promise<boolean> {
  if (slug === 'nouvelle' || (await holderOf(tx, others, slug)) !== undefined) return false;
  await sql`update site.post set slug = ${slug}, former_slugs = array_remove(former_slugs || slug, ${slug})
    where id = ${others.id}`.execute(tx);
  return true;
}

/** Gives a news item that was never published the address of its last title. Answers that address. */
export async function followTitle(tx: Tx, id: string): Promise<string | undefined> {
  const { rows } = await sql<{ slug: string; owner: string | null; title: string }>`
    select slug, territory_id as owner, title_fr as title
    from site.post join site.post_version on post_id = id
    where id = ${id} and kind = 'news' and id in (select post_id from site.post_draft) order by number desc limit 1`.execute(
    tx,
  );
  const [post] = rows;
  if (!post) return undefined;
  // The instance's own posts are also on the site at `/`.
  const ofSite = sql<boolean>`(territory_id is null or territory_id = ${post.owner}::uuid)`;
  const slug = await freeSlug(tx, { ofSite, id }, post.title);
  if (slug !== post.slug) await moveSlug(tx, { ofSite, id }, slug);
  return slug;
}
