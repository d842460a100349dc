import { sql } from 'kysely';
import { authorOf } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { SentMailing } from '#people/public.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { namedDuesYear, viewWithFilters } from './sent-mail.rules.ts';

/** Records which organisation each message was about, in the transaction that queues it. */
export async function recordSentMail(
  tx: Tx,
  ctx: Ctx,
  { address, isReminder = false, messages }: SentMailing,
): Promise<void> {
  if (messages.length === 0) return;
  const at = ctx.now();
  const [path = '', search] = address.split('?');
  const query = new URLSearchParams(search);
  const views = await sql<{ id: string; query: string }>`select id, query from register.saved_view
    where picture = 'table' and coalesce(list_path, '/territoire/acteurs') = ${path} and ${owned(ctx)}
      and id not in (select view_id from register.saved_view_withdrawal) order by saved_at desc`.execute(tx);
  // A list that names no year shows the latest one that has begun and has members.
  const duesYear = sql`coalesce(${namedDuesYear({ path, query })}::int, (select max(year) from register.membership
    where ${owned(ctx)} and deleted_at is null and year <= ${Number(civilDay(at).slice(0, 4))}))`;
  const rows = messages.map((one) => ({ ...one, id: newId(at) }));
  await sql`insert into register.sent_mail (id, actor_id, message_id, at, mandate_id, list, view_id, is_reminder, dues_year)
    select given.id, a.id, "messageId", ${at}::timestamptz, ${authorOf(tx)?.mandateId}::uuid, ${path},
      ${viewWithFilters(views.rows, query)?.id ?? null}::uuid, ${isReminder}, ${isReminder ? duesYear : sql`null::int`}
    from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb) as given (id uuid, "actorId" uuid, "messageId" uuid)
    join register.actor as a on a.id = given."actorId" and ${owned(ctx, 'a')}`.execute(tx);
}
