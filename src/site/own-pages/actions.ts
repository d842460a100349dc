import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { addressFrom, freeAddress, isMadeOf } from '../core/address.rules.ts';
import { requireEditor } from '../core/editor.actions.ts';
import type { Placement } from '../core/menu.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { settingsTopic } from '../core/settings.rules.ts';
import { ownedBySite } from '../core/site.queries.ts';
import type { SiteTables } from '../core/tables.ts';
import { ownSlug, type PostDraft, storeDraftMark, storeVersion } from '../posts/actions.ts';
import type { Post } from '../posts/queries.ts';

interface PageDraft extends Pick<PostDraft, 'titleFr' | 'titleEn' | 'once'> {
  readonly address: string;
  readonly placement: Placement;
}

type Refusal = Fault<'ADDRESS_TAKEN' | 'CHANGED_MEANWHILE' | 'ALREADY_DONE'>;
type Outcome = Promise<Result<null, Refusal>>;

const addressTaken: Refusal = { field: 'address', code: 'ADDRESS_TAKEN' };
const alreadyDone: Refusal = { field: null, code: 'ALREADY_DONE' };
const lastPlace: RawBuilder<number> = sql`(select coalesce(max(sort_order), 0) + 1 from site.post)`;

interface PageAction {
  readonly id: string;
  readonly event: string;
  readonly once: string | null;
  /** `ofSite` selects the rows of the site being edited. */
  readonly work: (tx: Tx, ofSite: RawBuilder<boolean>) => Outcome;
}

async function runPageAction(ctx: Ctx, { id, event, once, work }: PageAction): Outcome {
  const ofSite = await ownedBySite(ctx);
  return runAction<null, Refusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once,
    // The menu and the footer are kept in memory until this topic is published.
    events: { event, subject: `site/post/${id}`, topic: settingsTopic },
    work: (tx) => work(tx, ofSite),
    constraints: {
      page_address_once: addressTaken,
      post_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
      post_withdrawal_pkey: alreadyDone,
    },
  });
}

/** Adds an empty draft of a page to the site of `ctx.territory`, after its other pages. Answers its id. */
export async function createPage(
  ctx: Ctx,
  viewer: Viewer,
  draft: PageDraft,
): Promise<Result<string, Refusal>> {
  await requireEditor(ctx, viewer, 'post.write');
  const at = ctx.now();
  const id = newId(at);
  const created = await runPageAction(ctx, {
    id,
    event: 'own_page.drafted',
    once: draft.once,
    work: async (tx, ofSite) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.post')
        .values({
          id,
          slug: id,
          kind: 'page',
          territory_id: ctx.territory?.id ?? null,
          published_at: at,
          author_id: viewer.personId,
          address: draft.address,
          placement: draft.placement,
          sort_order: lastPlace,
        })
        .execute();
      await storeVersion(tx, id, 1, { ...draft, bodyFr: '', bodyEn: '', source: null }, at);
      await storeDraftMark(tx, id, at);
      return addAddress(tx, ofSite, id, draft.address);
    },
  });
  return created.ok ? ok(id) : created;
}

/** Sets a page's address and placement. A page that was ever public keeps its earlier addresses. */
export async function placePage(
  ctx: Ctx,
  viewer: Viewer,
  { id, placement: former }: Post,
  { address, placement, once }: Pick<PageDraft, 'address' | 'placement' | 'once'>,
): Outcome {
  await ownSlug(ctx, viewer, id);
  return runPageAction(ctx, {
    id,
    event: 'own_page.corrected',
    once,
    work: async (tx, ofSite) => {
      const { rows } = await sql`update site.post set address = ${address}, placement = ${placement},
          sort_order = case when placement = ${placement} then sort_order else ${lastPlace} end
        where id = ${id} and kind = 'page' returning id`.execute(tx);
      found(rows[0]);
      if (placement !== former) await forgetShownChoice(tx, ofSite, id);
      await sql`delete from site.page_address
        where post_id = ${id} and post_id in (select post_id from site.post_draft)`.execute(tx);
      return addAddress(tx, ofSite, id, address);
    },
  });
}

/**
 * The address of a page that was never published follows its title, unless somebody chose it. `before` is the title that
 * this one replaces. The post keeps its first title until the page is published.
 */
export async function followPageTitle(
  tx: Tx,
  ofSite: RawBuilder<boolean>,
  { id, slug, title: first }: Post,
  { before, title }: { readonly before: string; readonly title: string },
): Promise<void> {
  const words = addressFrom(title);
  if (words === '' || isMadeOf(slug, words)) return;
  if (!isMadeOf(slug, addressFrom(before))) {
    const placed = sql`select from journal.entry where subject = ${`site/post/${id}`} and event = 'own_page.corrected'`;
    if (!isMadeOf(slug, addressFrom(first.fr)) || (await placed.execute(tx)).rows.length > 0) return;
  }
  const address = await freeAddress(words, async (one) =>
    (await holdersOf(tx, ofSite, one)).some((held) => held !== id),
  );
  await sql`update site.post set address = ${address} where id = ${id} and kind = 'page'`.execute(tx);
  await addAddress(tx, ofSite, id, address);
}

async function holdersOf(tx: Tx, ofSite: RawBuilder<boolean>, address: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select post_id as id from site.page_address where address = ${address} and ${ofSite}`.execute(tx);
  return rows.map(({ id }) => id);
}

/** What the menus' editor showed or hid would otherwise outrank the page's new placement. Its name and its rank stay. */
async function forgetShownChoice(tx: Tx, ofSite: RawBuilder<boolean>, id: string): Promise<void> {
  for (const menu of ['header', 'footer'])
    await sql`update site.identity set content = jsonb_set(content, array['menus', ${menu}::text], (
        select jsonb_agg(case when choice ->> 'key' = ${id} then choice - 'isShown' else choice end order by rank)
        from jsonb_array_elements(content -> 'menus' -> ${menu}::text) with ordinality as choices (choice, rank)))
      where ${ofSite} and content -> 'menus' -> ${menu}::text @> ${JSON.stringify([{ key: id }])}::jsonb`.execute(
      tx,
    );
}

/** The constraint holds within one owner. The site at `/` also has the instance's pages, which the look-up covers. */
async function addAddress(tx: Tx, ofSite: RawBuilder<boolean>, id: string, address: string): Outcome {
  // A draft's earlier address was never public, so another page may take it.
  await sql`delete from site.page_address as held where address = ${address} and ${ofSite}
    and post_id in (select post_id from site.post_draft)
    and address <> (select address from site.post where id = held.post_id)`.execute(tx);
  const holders = await holdersOf(tx, ofSite, address);
  if (holders.length > 0) return holders.includes(id) ? ok(null) : refuse(addressTaken);
  await sql`insert into site.page_address (post_id, address, territory_id)
    select id, address, territory_id from site.post where id = ${id} and kind = 'page'`.execute(tx);
  return ok(null);
}

export async function unpublishPage(ctx: Ctx, viewer: Viewer, { id }: Post): Outcome {
  await ownSlug(ctx, viewer, id);
  return runPageAction(ctx, {
    id,
    event: 'own_page.withdrawn',
    once: null,
    work: async (tx) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.post_withdrawal')
        .values({ post_id: id, at: ctx.now(), reason: '' })
        .execute();
      return ok(null);
    },
  });
}

/** Frees its addresses and removes its images. Its versions stay in the database, where no page reads them. */
export async function deletePage(ctx: Ctx, viewer: Viewer, { id }: Post): Outcome {
  await ownSlug(ctx, viewer, id);
  return runPageAction(ctx, {
    id,
    event: 'own_page.deleted',
    once: null,
    work: async (tx) => {
      const { rows } = await sql`update site.post
        set kind = 'deleted_page', address = null, placement = null, sort_order = null, documents = null
        where id = ${id} and kind = 'page' returning id`.execute(tx);
      if (rows.length === 0) return refuse(alreadyDone);
      await sql`delete from site.page_address where post_id = ${id}`.execute(tx);
      await sql`delete from site.post_image where post_id = ${id}`.execute(tx);
      return ok(null);
    },
  });
}
