import { runAction } from '#journal/action.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { ImageRefusal } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { sitePermissions } from '../core/permissions.ts';
import type { SiteTables } from '../core/tables.ts';
import { insertPostImage, ownSlug, postImageSize } from './actions.ts';

export interface ImageUpload {
  readonly bytes: Buffer;
  readonly alt: Said;
  readonly credit: string | null;
  readonly once: string;
}

type Refusal = Fault<ImageRefusal | 'IMAGE_ALREADY_THERE' | 'ALREADY_DONE'>;
const alreadyDone: Refusal = { field: null, code: 'ALREADY_DONE' };

export async function addPostImage(
  ctx: Ctx,
  viewer: Viewer,
  postId: string,
  { bytes, alt, credit, once }: ImageUpload,
): Promise<Result<null, Refusal>> {
  await ownSlug(ctx, viewer, postId);
  const stored = await storeImage(ctx.files, bytes, postImageSize);
  if (!stored.ok) return refuse(...stored.refusals.map((code) => ({ field: 'files', code })));
  const at = ctx.now();
  const id = newId(at);
  return runAction<null, Refusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once,
    events: { event: 'post.image_added', subject: `site/post/${postId}`, data: { image: id } },
    work: async (tx) => {
      await insertPostImage(tx, { id, postId, at }, { ...stored.value, alt, credit });
      return ok(null);
    },
    constraints: { post_image_once: { field: 'files', code: 'IMAGE_ALREADY_THERE' } },
  });
}

export async function removePostImage(
  ctx: Ctx,
  viewer: Viewer,
  postId: string,
  imageId: string,
): Promise<Result<null, Refusal>> {
  await ownSlug(ctx, viewer, postId);
  return runAction<null, Refusal>(ctx, {
    allowed: those(sitePermissions, 'post.write'),
    once: null,
    events: { event: 'post.image_removed', subject: `site/post/${postId}`, data: { image: imageId } },
    work: async (tx) => {
      const removed = await tx
        .withTables<SiteTables>()
        .deleteFrom('site.post_image')
        .where('id', '=', imageId)
        .where('post_id', '=', postId)
        .returning('id')
        .executeTakeFirst();
      return removed ? ok(null) : refuse(alreadyDone);
    },
  });
}

/** Stores a picture for a text of the site of `ctx.territory`, and answers its id. */
export async function addTextPicture(
  ctx: Ctx,
  file: IncomingFile,
): Promise<Result<string, ImageRefusal | 'ALREADY_DONE'>> {
  const stored = await storeImage(ctx.files, file, postImageSize);
  if (!stored.ok) return stored;
  const id = newId(ctx.now());
  return runAction<string, never>(ctx, {
    allowed: those(sitePermissions, 'page.edit'),
    once: null,
    events: { event: 'post.picture_sent', subject: `site/picture/${id}` },
    work: async (tx) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.post_image')
        .values({ ...stored.value, id, territory_id: ctx.territory?.id ?? null, added_at: ctx.now() })
        .execute();
      return ok(id);
    },
  });
}
