import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { ImageRefusal } from '#kit/files/images.ts';
import { storeImage } from '#kit/files/stored-image.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import { type PageContent, type PageImage, type PageName, pages } from '../core/page.rules.ts';
import { pageVerbs, sitePermissions } from '../core/permissions.ts';
import type { SiteTables } from '../core/tables.ts';

/** Adds the version of a page that follows `page.number`, public unless it is a draft. `once` is the idempotency key. Answers the page's path. */
export async function savePage(
  ctx: Ctx,
  viewer: Viewer,
  page: { readonly name: PageName; readonly number: number; readonly draft?: boolean },
  content: PageContent,
  once: string,
): Promise<Result<string, SaveRefusal>> {
  await requireEditor(ctx, viewer, pageVerbs[page.name]);
  const [at, number, owner] = [ctx.now(), page.number + 1, ctx.territory?.id ?? null];
  const { draft = false } = page;
  return runAction<string, SaveRefusal>(ctx, {
    allowed: those(sitePermissions, pageVerbs[page.name]),
    once,
    events: {
      event: draft ? 'page.drafted' : 'page.saved',
      subject: `site/page/${owner ?? 'instance'}`,
      data: { page: page.name, number },
    },
    work: async (tx) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.page_version')
        .values({ territory_id: owner, page: page.name, number, at, draft, content: JSON.stringify(content) })
        .execute();
      const files = [content.heading, ...content.sections]
        .flatMap((one) => one.images ?? [])
        .flatMap((one) => one.files);
      if (files.length > 0)
        await tx
          .withTables<SiteTables>()
          .insertInto('site.page_image')
          .values(
            files.map(({ sha256 }) => ({ id: newId(at), territory_id: owner, page: page.name, sha256 })),
          )
          .onConflict((conflict) => conflict.doNothing())
          .execute();
      return ok(pages[page.name].path);
    },
    constraints: {
      page_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
    },
  });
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
