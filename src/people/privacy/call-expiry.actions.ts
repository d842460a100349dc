import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { eraseSubject } from './actions.ts';
import { privacyPermissions } from './permissions.ts';
import { removeRows } from './removal.writes.ts';
import { findRetention } from './retention.queries.ts';
import { expiredBefore } from './retention.rules.ts';
import { groundsForName } from './subject.queries.ts';

/** The accounts that only ever applied, have done nothing since, and whose organisations no feature still needs. */
async function formerApplicants(tx: Tx, { data }: Ctx, before: Date): Promise<string[]> {
  const active = data.flatMap(({ activeApplicants }) => activeApplicants?.(before) ?? []);
  const { rows } = await sql<{ id: string }>`
    select p.id from people.person as p join people.mandate as m on m.person_id = p.id
    where p.erased_at is null and p.standing = 'user' and p.created_at < ${before}
      and not exists (select from journal.entry where author_kind = 'person' and author_id = p.id::text and at >= ${before})
    group by p.id having bool_and(m.role = 'beneficiary' and m.starts_on < ${civilDay(before)}::date
      and (m.organisation_id in (${sql.join(active, sql` union all `)})) is not true)`.execute(tx);
  return rows.map((row) => row.id);
}

/** Erases the names and addresses of past calls' jurors and applicants. Applications and scores stay. Answers how many records. */
export async function eraseAfterCalls(ctx: Ctx): Promise<number> {
  const retention = await findRetention(ctx);
  const before = expiredBefore(retention, 'callDays', ctx.now());
  if (before === null) return 0;
  const callEnds = sql.raw(ctx.data.flatMap((one) => one.callEnds ?? []).join(' union all '));
  const done = await runAction<{ count: number; events: JournalEvent[] }, never>(ctx, {
    allowed: those(privacyPermissions, 'personal_data.manage'),
    once: null,
    events: ({ count, events }) =>
      count === 0
        ? []
        : [
            ...events,
            {
              event: 'records.expired',
              subject: 'people/retention',
              data: { count, days: retention.callDays },
            },
          ],
    work: async (tx) => {
      const events: JournalEvent[] = [];
      let count = 0;
      for (const { table, expiresAfterCall: expiry } of declaredTables(ctx.data))
        if (expiry)
          count += await removeRows(
            tx,
            table,
            expiry.erase,
            sql`(with call_end (subject, at) as (${callEnds}) select ${sql.raw(expiry.from)}) < ${before}::timestamptz`,
          );
      for (const id of await formerApplicants(tx, ctx, before)) {
        if ((await groundsForName({ ...ctx, db: readOnly(tx) }, id)).length > 0) continue;
        // Only the account: a contact or a membership with the same address has its own period.
        const account = { id, personId: id, name: null, email: null, erasedAt: null };
        events.push(...(await eraseSubject(tx, ctx, account, ctx.now())));
        count += 1;
      }
      return ok({ count, events });
    },
  });
  return done.ok ? done.value.count : 0;
}
