// Reminds members of unpaid dues, where the team has asked for it. The journal names no member.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { deadAmong, findScope } from '#people/public.ts';
import { addMessages } from '#people/writes.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { companiesById } from '../companies/company.queries.ts';
import { type Addressee, duesAddressees } from '../companies/people.rules.ts';
import { readContacts } from '../contacts/queries.ts';
import { lastReminders } from '../contacts/sent-mail.queries.ts';
import { lockMemberships } from './actions.ts';
import { aboutDues } from './mail-topics.queries.ts';
import { readPaymentRequest } from './payment-request.queries.ts';
import { requestDocument, requestFileName } from './payment-request.rules.ts';
import { findMembership, readMemberships } from './queries.ts';
import { isReminderDue, reminderMail } from './reminders.rules.ts';
import { type Membership, membersPath, withoutDuplicates } from './rules.ts';

/** In one transaction, so that the job holds the lock briefly. */
const batchSize = 50;

async function dueAmong(
  ctx: Reader,
  rows: readonly Membership[],
  everyDays: number,
  today: string,
): Promise<Membership[]> {
  // A reminder that found no mailbox does not count. Another refusal does, or it would be tried every day.
  const reminded = await sql<{ id: string; days: string[] }>`select id, array(
      select day::text from unnest(reminded_on) as day where (
        select bool_and(m.failure is not distinct from 'permanent' and encode(sha256(convert_to(m.recipient, 'UTF8')), 'hex') in (
          select address_hash from people.mail_refusal where organisation_id = membership.territory_id and status = 'dead'))
        from register.sent_mail as s join people.outbox_message as m on m.id = s.message_id
        where s.actor_id = membership.actor_id and s.dues_year = membership.year and (s.at at time zone 'Europe/Paris')::date = day
      ) is not true) as days
    from register.membership where reminded_on is not null and id = any(${rows.map((row) => row.id)}::uuid[])`.execute(
    ctx.db,
  );
  const automatic = new Map(reminded.rows.map((row) => [row.id, row.days]));
  const due: Membership[] = [];
  for (const [year, ofYear] of Map.groupBy(rows, (row) => row.year)) {
    const last = await lastReminders(
      ctx,
      ofYear.flatMap((row) => row.actorId ?? []),
      year,
    );
    for (const row of ofYear) {
      const sent = { automatic: automatic.get(row.id) ?? [], last: last.get(row.actorId ?? '') };
      if (isReminderDue(row, sent, everyDays, today)) due.push(row);
    }
  }
  return due;
}

async function addresseesOf(ctx: Reader, row: Membership): Promise<Addressee[]> {
  if (row.actorId === null) return duesAddressees([], row, await deadAmong(ctx, [row]));
  const [company] = await companiesById(ctx, [row.actorId]);
  if (!company?.isActive) return [];
  const contacts = await readContacts(ctx, [row.actorId]);
  return duesAddressees(contacts, row, await deadAmong(ctx, [...contacts, row]));
}

/** False if there is nobody to write to. */
async function remind(tx: Tx, territory: Scope, row: Membership, at: Date): Promise<boolean> {
  const reader = { db: tx, territory };
  const addressees = await addresseesOf(reader, row);
  if (addressees.length === 0) return false;
  const request = await readPaymentRequest(reader, row, at);
  const attachment = {
    name: requestFileName(row),
    content: JSON.stringify(requestDocument(request)),
    issuerId: territory.id,
    at: at.toISOString(),
  };
  const messageIds = await addMessages(
    tx,
    addressees.map(({ name, email }) => ({
      ...reminderMail(request, name),
      recipient: email,
      companyId: row.actorId ?? undefined,
      keepsText: true,
      from: { role: 'territory_lead', organisationId: territory.id } as const,
      about: aboutDues(row),
      attachment,
      at,
    })),
  );
  for (const messageId of row.actorId ? messageIds : [])
    await sql`insert into register.sent_mail (id, actor_id, message_id, at, list, is_reminder, dues_year)
      values (${newId(at)}, ${row.actorId}, ${messageId}, ${at}, ${membersPath}, true, ${row.year})`.execute(
      tx,
    );
  await sql`update register.membership set reminded_on = reminded_on || ${civilDay(at)}::date where id = ${row.id}`.execute(
    tx,
  );
  return true;
}

async function remindTerritory(ctx: Ctx, territory: Scope, everyDays: number): Promise<void> {
  const today = civilDay(ctx.now());
  const unpaid = withoutDuplicates(await readMemberships(ctx)).filter((row) => !row.paid);
  const due = await dueAmong(ctx, unpaid, everyDays, today);
  for (let from = 0; from < due.length; from += batchSize)
    await runAction<number, never, unknown>(ctx, {
      allowed: those(registerPermissions, 'actor.edit'),
      once: null,
      events: (count) =>
        count === 0 ? [] : { event: 'memberships.reminded', subject: 'register/memberships' },
      lock: (tx) => lockMemberships(tx, ctx),
      work: async (tx) => {
        const reader = { db: tx, territory };
        const fresh: (Membership | null)[] = [];
        for (const { id } of due.slice(from, from + batchSize)) fresh.push(await findMembership(reader, id));
        let count = 0;
        for (const row of await dueAmong(
          reader,
          fresh.filter((one) => one !== null),
          everyDays,
          today,
        ))
          if (await remind(tx, territory, row, ctx.now())) count += 1;
        return ok(count);
      },
    });
}

export async function remindMembers(job: Ctx): Promise<void> {
  const { rows } = await sql<{
    id: string;
    days: number;
  }>`select territory_id as id, (content ->> 'reminderDays')::int as days
    from register.company_settings where content ->> 'reminderDays' is not null`.execute(job.db);
  for (const { id, days } of rows) {
    const territory = present(await findScope(job, 'territory', id), 'settings have a territory');
    await remindTerritory({ ...job, territory }, territory, days);
  }
}
