import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { scopedPath } from '#kit/context/scope.ts';
import type { Mission } from '../core/model.rules.ts';

/** The published calls that give a seat in this mission. They have the mission's owner. */
export async function callsOfMission(
  { db }: Pick<Ctx, 'db'>,
  { slug, owner }: Mission,
): Promise<{ slug: string; path: string; title: Said }[]> {
  const { rows } = await sql<{ slug: string; title: Said }>`
    select slug, title from outreach.call where mission = ${slug} and state = 'published' order by id`.execute(
    db,
  );
  return rows.map((call) => {
    const path = `/places/${call.slug}`;
    return { ...call, path: owner ? scopedPath('territory', owner, path) : path };
  });
}
