import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';

/** SQL: what the messages of one mailing share. A survey's, and those of earlier releases, have only their subject. */
export const mailingKey = sql<string>`coalesce(mailing_id::text, md5(subject))`;

/** SQL condition: this person wrote the message to a selection, and it waits. A notice that an action owes to somebody cannot be stopped. */
export function canBeStoppedBy({ mandates }: Viewer): RawBuilder<boolean> {
  return sql`state = 'waiting' and erased_at is null and (bulk or mailing_id is not null)
    and mandate_id = any(${mandates.map((one) => one.id)}::uuid[])`;
}

export interface WaitingMailing {
  readonly key: string;
  readonly subject: string;
  readonly writtenAt: Date;
  readonly count: number;
}

export async function listWaitingMailings(
  { db }: Pick<Ctx, 'db'>,
  viewer: Viewer,
): Promise<WaitingMailing[]> {
  const { rows } = await sql<WaitingMailing>`
    select ${mailingKey} as key, min(subject) as subject, max(created_at) as "writtenAt", count(*)::int as count
    from people.outbox_message where ${canBeStoppedBy(viewer)} group by 1 order by "writtenAt" desc, key limit 100`.execute(
    db,
  );
  return rows;
}
