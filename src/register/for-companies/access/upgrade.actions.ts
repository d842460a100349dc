import { sql } from 'kysely';
import { type JournalEvent, record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { endRolesIn } from '#people/writes.ts';

/** Ends the roles that an earlier release's merge extended to another company without asking. The team can give each one back. */
export async function suspendMergeAccess(ctx: Ctx): Promise<void> {
  const at = ctx.now();
  const unreviewed = sql`gained.state = 'to_review' and m.id = gained.mandate_id and p.id = m.person_id and p.email is not null
    and (m.ends_on is null or m.ends_on > ${civilDay(at)}::date)`;
  const roles = sql`people.mandate as m, people.person as p`;
  const waiting =
    await sql`select from register.merge_access as gained, ${roles} where ${unreviewed} limit 1`.execute(
      ctx.db,
    );
  if (waiting.rows.length === 0) return;
  await record<JournalEvent[], 'ALREADY_DONE'>(
    { ...ctx, author: { kind: 'system', id: 'upgrade', mandateId: null } },
    (ended) => ended,
    async (tx) => {
      const { rows } = await sql<{
        email: string;
        companyId: string;
      }>`update register.merge_access as gained set state = 'suspended'
        from ${roles} where ${unreviewed} returning p.email, m.organisation_id as "companyId"`.execute(tx);
      const ended: JournalEvent[] = [];
      for (const { email, companyId } of rows) ended.push(...(await endRolesIn(tx, email, [companyId], at)));
      return ended.length === 0 ? refuse('ALREADY_DONE') : ok(ended);
    },
  );
}
