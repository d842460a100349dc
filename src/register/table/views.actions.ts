import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result } from '#kit/base/result.ts';
import { found } from '#kit/http/stop.ts';
import { owned, territoryOf } from '../core/territory.queries.ts';
import { editors, openWriter, type Requester } from './change.actions.ts';
import type { TableView } from './views.queries.ts';

/** Saves a view for the team, in place of the one with that name. Its name and filters may be private: the journal has neither. */
export function saveTableView(
  requester: Requester,
  { name, query }: Omit<TableView, 'id'>,
  once: string,
): Promise<Result<null, Repeated>> {
  const { ctx, viewer } = requester;
  const id = newId(ctx.now());
  return runAction<null>(ctx, {
    allowed: editors,
    once,
    events: { event: 'view.saved', subject: `register/view/${id}`, data: { picture: 'table' } },
    work: async (tx) => {
      const { at } = await openWriter(tx, requester);
      await sql`insert into register.saved_view_withdrawal (view_id, at)
        select id, ${at}::timestamptz from register.saved_view where picture = 'table' and name_fr = ${name} and ${owned(ctx)}
        on conflict do nothing`.execute(tx);
      await sql`insert into register.saved_view (id, slug, name_fr, name_en, picture, query, saved_at, author_id, territory_id)
        values (${id}, ${`table-${id}`}, ${name}, ${name}, 'table', ${query}, ${at}, ${found(viewer.personId)}, ${territoryOf(ctx)})`.execute(
        tx,
      );
      return ok(null);
    },
  });
}
