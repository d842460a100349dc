import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { idList } from '#kit/db/parameters.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { readListViews, type ViewPlace } from './list-views.queries.ts';

interface ViewChange extends ViewPlace {
  readonly name: string;
  readonly query: string;
  /** The view that is renamed or updated. */
  readonly replaces?: string | undefined;
}

/**
 * Saves a view for the team, in the place of the one that it replaces or that has its name. Its name and filters may be private:
 * the journal has neither. Answers its id.
 */
export function saveListView(
  { ctx, viewer }: { readonly ctx: Ctx; readonly viewer: Viewer },
  change: ViewChange,
  once: string,
): Promise<Result<string, Repeated>> {
  const { teamId, path, name, query, replaces } = change;
  const at = ctx.now();
  const id = newId(at);
  return runAction<string>(ctx, {
    allowed: those(registerPermissions, 'list_view.save'),
    once,
    events: { event: 'view.saved', subject: `register/view/${id}`, data: { picture: 'table' } },
    work: async (tx) => {
      await sql`select pg_advisory_xact_lock(hashtext(${`list views ${teamId}`}))`.execute(tx);
      const views = await readListViews({ db: tx }, change);
      const replaced = idList(
        views.filter((one) => one.id === replaces || one.name === name).map((one) => one.id),
      );
      await sql`insert into register.saved_view_withdrawal (view_id, at)
        select unnest(${replaced}), ${at}::timestamptz on conflict do nothing`.execute(tx);
      await sql`insert into register.saved_view
          (id, slug, name_fr, name_en, picture, query, saved_at, author_id, territory_id, list_path, first_saved_at)
        values (${id}, ${`table-${id}`}, ${name}, ${name}, 'table', ${query}, ${at}, ${found(viewer.personId)}, ${teamId}, ${path},
          (select min(coalesce(first_saved_at, saved_at)) from register.saved_view where id = any(${replaced})))`.execute(
        tx,
      );
      return ok(id);
    },
  });
}
