import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Photo } from '#kit/files/stored-image.ts';
import type { Syntax } from '#kit/formats/rich-text.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import { postVerb, sitePermissions } from '../core/permissions.ts';
import { ownedBySite } from '../core/site.queries.ts';
import type { PostSource, SiteTables } from '../core/tables.ts';
import { followTitle, moveSlug, newSlug } from './address.actions.ts';
import type { Post } from './queries.ts';
import { hasTableOrPicture } from './text.rules.ts';

export interface PostDraft {
  readonly titleFr: string;
  /** Empty English falls back to French. */
  readonly titleEn: string;
  readonly bodyFr: string;
  readonly bodyEn: string;
  /** Of both bodies; 1 by default. */
  readonly syntax?: Syntax;
  readonly source: PostSource | null;
  readonly happenedOn?: PartialDate | undefined;
  /** Keeps a new post for the team until they publish it. */
  readonly keepAsDraft?: boolean;
  /** Keeps it as a draft until then. */
  readonly publishAt?: Date | null;
  /** For a new post that announces this call's labels. */
  readonly labelCall?: string | undefined;
  /** The first image of a new post. */
  readonly photo?: Photo | null;
  /** Key of this submission: sent twice, it publishes once. */
  readonly once: string;
}

export type PostRefusal = Fault<'SLUG_TAKEN' | 'ALREADY_DONE'>;

/** Publishes a post on the site of `ctx.territory`, signed and dated. Answers its slug. */
export async function publishPost(
  ctx: Ctx,
  viewer: Viewer,
  draft: PostDraft,
  given?: { readonly id: string; readonly slug: string },
): Promise<Result<string, PostRefusal>> {
  await requireEditor(ctx, viewer, postVerb(draft.labelCall));
  const at = ctx.now();
  const [id, ofSite] = [given?.id ?? newId(at), await ownedBySite(ctx)];
  const taken = { field: 'titleFr', code: 'SLUG_TAKEN' } as const;
  const { publishAt = null, keepAsDraft } = draft;
  const event = publishAt ? 'post.scheduled' : keepAsDraft ? 'post.drafted' : 'post.published';
  return runAction<string, PostRefusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once: draft.once,
    events: { event, subject: `site/post/${id}` },
    work: async (tx) => {
      const slug = given?.slug ?? (await newSlug(tx, { ofSite, id }, draft.titleFr));
      if (slug === null) return refuse(taken);
      await tx
        .withTables<SiteTables>()
        .insertInto('site.post')
        .values({
          id,
          slug,
          kind: 'news',
          territory_id: ctx.territory?.id ?? null,
          published_at: at,
          publish_at: publishAt,
          label_call: draft.labelCall ?? null,
          author_id: viewer.personId,
        })
        .execute();
      await storeVersion(tx, id, 1, draft, at);
      if (draft.photo) await insertPostImage(tx, { id: newId(at), postId: id, at }, draft.photo);
      if (keepAsDraft || publishAt) await storeDraftMark(tx, id, at);
      return ok(slug);
    },
    constraints: { post_slug_once: taken },
  });
}

export const postImageSize = { width: 1600, height: 1600 } as const;

export async function insertPostImage(
  tx: Tx,
  { id, postId, at }: { readonly id: string; readonly postId: string; readonly at: Date },
  { sha256, width, height, alt, credit }: Photo,
): Promise<void> {
  await tx
    .withTables<SiteTables>()
    .insertInto('site.post_image')
    .values({
      id,
      post_id: postId,
      sha256,
      width,
      height,
      alt_fr: alt.fr,
      alt_en: alt.en,
      credit,
      added_at: at,
    })
    .execute();
}

/** Hides a new post until it is published. */
export async function storeDraftMark(tx: Tx, id: string, at: Date): Promise<void> {
  const db = tx.withTables<SiteTables>();
  await db.insertInto('site.post_withdrawal').values({ post_id: id, at, reason: '' }).execute();
  await db.insertInto('site.post_draft').values({ post_id: id }).execute();
}

export async function storeVersion(
  tx: Tx,
  id: string,
  number: number,
  draft: PostDraft,
  at: Date,
): Promise<void> {
  const db = tx.withTables<SiteTables>();
  await db
    .insertInto('site.post_version')
    .values({
      post_id: id,
      number,
      at,
      title_fr: draft.titleFr,
      title_en: draft.titleEn || draft.titleFr,
      body_fr: draft.bodyFr,
      body_en: draft.bodyEn || draft.bodyFr,
      syntax: draft.syntax === 2 && [draft.bodyFr, draft.bodyEn].some(hasTableOrPicture) ? 2 : 1,
    })
    .execute();
  await db
    .updateTable('site.post')
    .set({
      happened_on: draft.happenedOn ?? null,
      source: sql`${draft.source && JSON.stringify(draft.source)}::jsonb`,
    })
    .where('id', '=', id)
    .execute();
}

type Changed = Promise<Result<string, SaveRefusal>>;
const alreadyDone: SaveRefusal = { field: null, code: 'ALREADY_DONE' };

/** Adds the version that follows `number`. A draft's address follows its title; another post's changes only if one is given. */
export async function correctPost(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
  number: number,
  draft: PostDraft & { readonly address?: string },
): Promise<Result<string, SaveRefusal | Fault<'POST_ADDRESS_TAKEN'>>> {
  const [slug, ofSite] = [await ownSlug(ctx, viewer, id), await ownedBySite(ctx)];
  const address = draft.address || slug;
  return runAction<string, SaveRefusal | Fault<'POST_ADDRESS_TAKEN'>>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once: draft.once,
    events: { event: 'post.corrected', subject: `site/post/${id}`, data: { number: number + 1 } },
    work: async (tx) => {
      await storeVersion(tx, id, number + 1, draft, ctx.now());
      if (address !== slug && !(await moveSlug(tx, { ofSite, id }, address)))
        return refuse({ field: 'address', code: 'POST_ADDRESS_TAKEN' });
      return ok((await followTitle(tx, id)) ?? address);
    },
    constraints: { post_version_once: { field: null, code: 'CHANGED_MEANWHILE' } },
  });
}

export async function unpublishPost(ctx: Ctx, viewer: Viewer, id: string, reason: string): Changed {
  const slug = await ownSlug(ctx, viewer, id);
  return runAction<string, SaveRefusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once: null,
    events: { event: 'post.withdrawn', subject: `site/post/${id}` },
    work: async (tx) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.post_withdrawal')
        .values({ post_id: id, at: ctx.now(), reason })
        .execute();
      return ok(slug);
    },
    constraints: { post_withdrawal_pkey: alreadyDone },
  });
}

/** Makes an unpublished post or a draft public. A draft takes today's date. */
export async function republishPost(
  ctx: Ctx,
  viewer: Viewer,
  { id, draft }: Pick<Post, 'id' | 'draft'>,
): Changed {
  const slug = await ownSlug(ctx, viewer, id);
  return runAction<string, SaveRefusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once: null,
    events: { event: draft ? 'post.published' : 'post.republished', subject: `site/post/${id}` },
    work: async (tx) =>
      (await liftWithdrawal(tx, { id, draft }, ctx.now())) ? ok(slug) : refuse(alreadyDone),
  });
}

/** False if the post was public already. */
export async function liftWithdrawal(
  tx: Tx,
  { id, draft }: Pick<Post, 'id' | 'draft'>,
  at: Date,
): Promise<boolean> {
  const db = tx.withTables<SiteTables>();
  // The post's row first, as when it is scheduled.
  await db.selectFrom('site.post').select('id').where('id', '=', id).forUpdate().execute();
  await followTitle(tx, id);
  const lifted = await db
    .deleteFrom('site.post_withdrawal')
    .where('post_id', '=', id)
    .returning('post_id')
    .executeTakeFirst();
  if (!lifted) return false;
  if (draft)
    await db
      .updateTable('site.post')
      .set({ published_at: at, publish_at: null })
      .where('id', '=', id)
      .execute();
  return true;
}

/** The slug of a post that this viewer may change; stops anybody else. */
export async function ownSlug(ctx: Ctx, viewer: Viewer, id: string): Promise<string> {
  const post = await ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.post')
    .select(['slug', 'label_call'])
    .where('id', '=', id)
    .where(await ownedBySite(ctx))
    .executeTakeFirst();
  await requireEditor(ctx, viewer, postVerb(post?.label_call));
  return found(post).slug;
}
