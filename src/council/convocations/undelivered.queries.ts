import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { messageStates } from '#people/public.ts';
import { isLatestSending, isStillMember } from '../sittings/unconvened.queries.ts';

interface Sitting {
  readonly slug: string;
  readonly titleFr: string;
  readonly titleEn: string | null;
}

/**
 * The council's sittings still to come, each with how many of its e-mails failed and were not made up for by a handover. Once a
 * sitting is cancelled, only the notices of cancellation count.
 */
export async function undeliveredBySitting(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationId: string,
): Promise<(Sitting & { readonly count: number })[]> {
  const { rows } = await sql<Sitting & { messageId: string }>`
    select sitting.slug, sitting.title_fr as "titleFr", sitting.title_en as "titleEn", mail.message_id as "messageId"
    from council.sitting as sitting
    join council.assembly as assembly on assembly.id = sitting.assembly_id
    join council.convocation as convocation on convocation.sitting_id = sitting.id
    join lateral (
      select 'convened' as state, message_id from council.convocation_sending as sending
      where convocation_id = convocation.id and ${isLatestSending} and ${isStillMember}
        and not exists (select from council.convocation_handover where sending_id = sending.id)
      union all
      select 'convened', message_id from council.substitute_sending where convocation_id = convocation.id
      union all
      select 'cancelled', notice.message_id from council.cancellation_notice as notice
      join council.convocation_sending as sending on sending.id = notice.sending_id
      where convocation_id = convocation.id
        and not exists (select from council.cancellation_handover where sending_id = sending.id)
      union all
      select 'cancelled', message_id from council.substitute_notice where convocation_id = convocation.id
    ) as mail on mail.state = sitting.state and mail.message_id is not null
    where assembly.organisation_id = ${organisationId} and sitting.planned_at > ${ctx.now()}
    order by sitting.planned_at`.execute(ctx.db);
  const states = await messageStates(
    ctx,
    rows.map((row) => row.messageId),
  );
  const failed = rows.filter((row) => states.get(row.messageId)?.failed);
  return [...Map.groupBy(failed, (row) => row.slug).values()].flatMap(([first, ...others]) =>
    first ? [{ ...first, count: others.length + 1 }] : [],
  );
}
