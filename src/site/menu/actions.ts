import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { those } from '#kit/http/route-line.ts';
import { requireEditor } from '../core/editor.actions.ts';
import type { Identity } from '../core/identity.rules.ts';
import {
  addedLinksMax,
  arranged,
  type MenuChange,
  type MenuName,
  withChange,
} from '../core/menu-choices.rules.ts';
import { sitePermissions } from '../core/permissions.ts';
import { settingsTopic } from '../core/settings.rules.ts';
import { identityOf, offeredEntries, siteState } from '../core/site.queries.ts';

type Refusal = 'MENU_FULL' | 'ENTRY_GONE';

/** Applies one change to the menu as it is stored now, so that two people who arrange it lose nothing. */
export async function changeMenu(
  ctx: Ctx,
  viewer: Viewer,
  { menu, change }: { readonly menu: MenuName; readonly change: MenuChange },
  once: string,
): Promise<Result<null, Refusal | Repeated>> {
  await requireEditor(ctx, viewer, 'page.edit');
  const state = await siteState(ctx);
  const { palette, ...identity } = identityOf(state, ctx.territory);
  const offered = offeredEntries(state, ctx.territory, menu, []);
  const owner = ctx.territory?.id ?? null;
  return runAction<null, Refusal>(ctx, {
    allowed: those(sitePermissions, 'page.edit'),
    once,
    events: { event: 'menu.saved', subject: `site/identity/${owner ?? 'instance'}`, topic: settingsTopic },
    work: async (tx) => {
      // The update changes nothing: it locks the row, and returns it.
      const { rows } = await sql<{ content: Identity }>`
        insert into site.identity as stored (territory_id, content) values (${owner}, ${JSON.stringify(identity)}::jsonb)
        on conflict on constraint identity_once do update set content = stored.content returning content`.execute(
        tx,
      );
      const menus = rows[0]?.content.menus;
      const stored = menus?.[menu] ?? [];
      const entries = arranged(offered, stored);
      if (change.act !== 'add' && !entries.some((one) => one.key === change.key)) return refuse('ENTRY_GONE');
      const choices = withChange(entries, change);
      if (choices.filter((one) => one.address).length > addedLinksMax) return refuse('MENU_FULL');
      // A page that is unpublished, or an area that is off, finds its choice again when it comes back.
      const absent = stored.filter(({ key }) => !entries.some((one) => one.key === key));
      const changed = JSON.stringify({ menus: { ...menus, [menu]: [...choices, ...absent] } });
      await sql`update site.identity set content = content || ${changed}::jsonb
        where territory_id is not distinct from ${owner}::uuid`.execute(tx);
      return ok(null);
    },
  });
}
