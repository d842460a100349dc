import { readFile } from 'node:fs/promises';
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { ImageRefusal } from '#kit/files/images.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import {
  type PageContent,
  type PageImage,
  type PostParts,
  placeOf,
  type SectionKind,
} from '../core/page.rules.ts';
import { pageVerbs, sitePermissions } from '../core/permissions.ts';
import { settingsTopic } from '../core/settings.rules.ts';
import { ownedBySite } from '../core/site.queries.ts';
import type { SiteTables } from '../core/tables.ts';
import { followPageTitle } from '../own-pages/actions.ts';
import { liftWithdrawal, storeVersion } from '../posts/actions.ts';
import type { Post } from '../posts/queries.ts';
import { partsOf, publishedPost } from './added.rules.ts';
import type { Page } from './queries.ts';
import { nameOfFile } from './uploads.rules.ts';

interface SavedPage extends Pick<Page, 'name' | 'post' | 'number'> {
  /** What it held before. */
  readonly content?: PageContent;
  readonly draft?: boolean | undefined;
  /** Also makes an added page public. */
  readonly reveals?: boolean;
}

/** Adds the version of a page that follows `page.number`, public unless it is a draft. `once` is the idempotency key. Answers the page's path. */
export async function savePage(
  ctx: Ctx,
  viewer: Viewer,
  page: SavedPage,
  content: PageContent,
  once: string,
): Promise<Result<string, SaveRefusal>> {
  await requireEditor(ctx, viewer, pageVerbs[page.name]);
  const [at, number, owner] = [ctx.now(), page.number + 1, ctx.territory?.id ?? null];
  const { draft = false, post, reveals } = page;
  const { key, path } = placeOf(page);
  const ofSite = await ownedBySite(ctx);
  const saved = {
    event: draft ? 'page.drafted' : 'page.saved',
    subject: `site/page/${owner ?? 'instance'}`,
    data: { page: key, number },
  };
  // The menu has an added page's title, and is kept in memory until this topic is published.
  const ofPost = { event: reveals ? 'own_page.published' : 'own_page.corrected', topic: settingsTopic };
  const changedMeanwhile = { field: null, code: 'CHANGED_MEANWHILE' } as const;
  return runAction<string, SaveRefusal>(ctx, {
    allowed: those(sitePermissions, pageVerbs[page.name]),
    once,
    events: post && !draft ? () => [saved, { ...ofPost, subject: `site/post/${post.id}` }] : saved,
    work: async (tx) => {
      if (post?.draft) {
        const titleIn = (one: PageContent | undefined): string => (one?.heading.title ?? post.title).fr;
        await followPageTitle(tx, ofSite, post, { before: titleIn(page.content), title: titleIn(content) });
      }
      const stored = post && !draft ? { ...content, post: await updatePost(tx, post, content, at) } : content;
      if (post && reveals) await liftWithdrawal(tx, post, at);
      await tx
        .withTables<SiteTables>()
        .insertInto('site.page_version')
        .values({ territory_id: owner, page: key, number, at, draft, content: JSON.stringify(stored) })
        .execute();
      const files = [content.heading, ...content.sections]
        .flatMap((one) => one.images ?? [])
        .flatMap((one) => (one.path ? [] : one.files))
        .concat(content.sections.flatMap((one) => one.pictures ?? []));
      if (files.length > 0)
        await tx
          .withTables<SiteTables>()
          .insertInto('site.page_image')
          .values(files.map(({ sha256 }) => ({ id: newId(at), territory_id: owner, page: key, sha256 })))
          .onConflict((conflict) => conflict.doNothing())
          .execute();
      return ok(path);
    },
    constraints: { page_version_once: changedMeanwhile, post_version_once: changedMeanwhile },
  });
}

/** Gives an added page's post the published title and text, and takes from it the pictures that were removed. */
async function updatePost(tx: Tx, post: Post, content: PageContent, at: Date): Promise<PostParts> {
  const published = publishedPost(content, post);
  const { title, body, images } = published;
  const texts = { titleFr: title.fr, titleEn: title.en, bodyFr: body.fr, bodyEn: body.en };
  await storeVersion(tx, post.id, post.number + 1, { ...texts, source: null, once: '' }, at);
  const removed = post.images.filter((one) => !images.includes(one)).map((one) => one.id);
  await sql`delete from site.post_image where id = any(${removed}::uuid[])`.execute(tx);
  return partsOf(published);
}

const imageSizes = {
  logos: { width: 360, height: 160, trim: true },
  portraits: { width: 400, height: 400 },
  photo: { width: 1600, height: 1600 },
  images: { width: 1600, height: 1600 },
} as const;

/** Stores a logo without its margins, or a picture with a smaller copy for phones. */
export async function storePageImage(
  ctx: Ctx,
  bytes: Buffer,
  shape: keyof typeof imageSizes,
): Promise<Result<PageImage['files'], Fault<ImageRefusal>>> {
  const onFile = (code: ImageRefusal): Fault<ImageRefusal> => ({ field: 'files', code });
  const large = await storeImage(ctx.files, bytes, imageSizes[shape]);
  if (!large.ok) return refuse(...large.refusals.map(onFile));
  if (large.value.width <= 800) return ok([large.value]);
  const small = await storeImage(ctx.files, bytes, { width: 800, height: 1600 });
  return small.ok ? ok([large.value, small.value]) : refuse(...small.refusals.map(onFile));
}

/** Stores the pictures that were sent with a section. Each is described by its file's name. */
export async function storeUploads(
  ctx: Ctx,
  uploads: readonly IncomingFile[],
  kind: SectionKind,
): Promise<Result<PageImage[], Fault<'UPLOAD_UNREADABLE'>>> {
  const shape = kind === 'partners' ? 'logos' : kind === 'people' ? 'portraits' : 'images';
  const images: PageImage[] = [];
  for (const upload of uploads) {
    const files = await storePageImage(ctx, await readFile(upload.path), shape);
    if (!files.ok) return refuse({ field: 'files', code: 'UPLOAD_UNREADABLE', text: upload.name });
    const name = nameOfFile(upload.name);
    images.push({ id: newId(ctx.now()), files: files.value, alt: { fr: name, en: name } });
  }
  return ok(images);
}
