import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';

interface NearEvent {
  readonly id: string;
  readonly organiser: string;
}

/** In every territory, the events whose reminder may be due. */
export async function nearEvents({ db, now }: Pick<Ctx, 'db' | 'now'>): Promise<NearEvent[]> {
  const { rows } = await sql<NearEvent>`
    select e.id, o.name as organiser from events.event as e join people.organisation as o on o.id = e.territory_id
    where e.sends_reminder and e.state = 'published'
      and e.starts_at - ${now()}::timestamptz between interval '-2 days' and interval '2 days'`.execute(db);
  return rows;
}
