import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import type { Mission } from '../core/model.rules.ts';

/** The published calls that give a seat in this mission. Each is on its owner's site, which may not be the mission's. */
export async function callsOfMission(
  { db }: Pick<Ctx, 'db'>,
  { slug }: Mission,
): Promise<{ slug: string; path: string; title: Said }[]> {
  const { rows } = await sql<{ slug: string; title: Said; owner: Scope }>`
    select c.slug, c.title, jsonb_build_object('id', o.id, 'slug', o.slug,
      'main', o.kind <> 'territory' or o.id = (select register.main_territory())) as owner
    from outreach.call as c join people.organisation as o on o.id = c.owner_id
    where c.mission = ${slug} and c.state = 'published' order by c.id`.execute(db);
  return rows.map(({ owner, ...call }) => ({
    ...call,
    path: scopedPath('territory', owner, `/places/${call.slug}`),
  }));
}
