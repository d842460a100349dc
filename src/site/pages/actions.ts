import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { requireEditor, type SaveRefusal } from '../core/editor.actions.ts';
import { type PageContent, type PageName, pages } from '../core/page.rules.ts';
import { pageVerbs, sitePermissions } from '../core/permissions.ts';
import type { SiteTables } from '../core/tables.ts';

/** Publishes the version of a page that follows `page.number`. `once` is the idempotency key. Answers the page's path. */
export async function savePage(
  ctx: Ctx,
  viewer: Viewer,
  page: { readonly name: PageName; readonly number: number },
  content: PageContent,
  once: string,
): Promise<Result<string, SaveRefusal>> {
  await requireEditor(ctx, viewer, pageVerbs[page.name]);
  const [at, number, owner] = [ctx.now(), page.number + 1, ctx.territory?.id ?? null];
  return runAction<string, SaveRefusal>(ctx, {
    allowed: those(sitePermissions, pageVerbs[page.name]),
    once,
    events: {
      event: 'page.saved',
      subject: `site/page/${owner ?? 'instance'}`,
      data: { page: page.name, number },
    },
    work: async (tx) => {
      await tx
        .withTables<SiteTables>()
        .insertInto('site.page_version')
        .values({ territory_id: owner, page: page.name, number, at, content: JSON.stringify(content) })
        .execute();
      return ok(pages[page.name].path);
    },
    constraints: {
      page_version_once: { field: null, code: 'CHANGED_MEANWHILE' },
    },
  });
}
