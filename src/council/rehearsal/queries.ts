import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';

export interface BegunRehearsal {
  readonly slug: string;
  readonly title: Said;
  readonly isOpened: boolean;
}

/** The undated rehearsals in which attendance was recorded, until they are closed. */
export async function begunRehearsals(
  { db }: Pick<Ctx, 'db'>,
  assemblyId: string,
): Promise<BegunRehearsal[]> {
  const { rows } = await sql<BegunRehearsal>`
    select s.slug, s.state <> 'convened' as "isOpened",
      jsonb_build_object('fr', s.title_fr, 'en', coalesce(s.title_en, s.title_fr)) as title
    from council.sitting s
    where s.assembly_id = ${assemblyId} and s.standing = 'rehearsal' and s.state not in ('closed', 'cancelled')
      and not exists (select from council.sitting_plan where sitting_id = s.id)
      and exists (select from council.presence_event where sitting_id = s.id)
    order by s.slug`.execute(db);
  return rows;
}
