// The task that reminds a company once of an unanswered introduction, then closes it and tells the visitor.
import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mailAbout } from '#kit/context/mail-topic.ts';
import type { Tx } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { requestMails, sendMails, toVisitor } from './mail.actions.ts';
import { closingMail, reminderMail } from './mail.messages.ts';
import { addresseesOf, introductionsWhere, lockIntroductions, recipientsOf } from './queries.ts';
import { hasSender, isForCompany, type MailSite } from './rules.ts';
import { unansweredTopic } from './unanswered.queries.ts';

const reminderDays = 14;
const closingDays = 30;
/** A reminder that leaves late still gives the company this long. */
const noticeDays = closingDays - reminderDays;
/** An older request is closed without a reminder. */
const staleDays = 90;

function daysAfter(at: Date, days: number): Date {
  return new Date(at.getTime() + days * 86_400_000);
}

function unansweredFor(days: number, at: Date): RawBuilder<boolean> {
  return sql`i.state = 'forwarded' and i.answer is null and i.closed_at is null and i.email is not null
    and i.decided_at <= ${daysAfter(at, -days)}`;
}

async function remind(tx: Tx, reader: Reader, site: MailSite, ctx: Ctx): Promise<number> {
  const at = ctx.now();
  const isDue = sql`${unansweredFor(reminderDays, at)} and i.reminded_at is null and i.decided_at > ${daysAfter(at, -staleDays)}`;
  const rows = (await introductionsWhere(reader, isDue)).filter(isForCompany);
  const recipients = await recipientsOf(reader, rows);
  const closesAt = daysAfter(at, noticeDays);
  const mails = rows
    .flatMap((row) => requestMails(row, addresseesOf(row, recipients)))
    .map((mail) => ({ ...mail, write: reminderMail(mail.row, closesAt), usefulUntil: closesAt }));
  const ids = [...new Set(mails.map((mail) => mail.row.id))];
  await sql`update register.introduction set reminded_at = ${at} where id = any(${ids}::uuid[])`.execute(tx);
  await sendMails(tx, ctx, site, mails);
  return ids.length;
}

/** A visitor gets one mail for the companies of a request that close together, unless their address was never confirmed. */
async function close(tx: Tx, reader: Reader, site: MailSite, ctx: Ctx): Promise<number> {
  const at = ctx.now();
  const isDue = sql`${unansweredFor(closingDays, at)} and (i.reminded_at is null or i.reminded_at <= ${daysAfter(at, -noticeDays)})`;
  const rows = (await introductionsWhere(reader, isDue)).filter(hasSender);
  await sql`update register.introduction set closed_at = ${at}
    where id = any(${rows.map((row) => row.id)}::uuid[])`.execute(tx);
  const confirmed = rows.filter((row) => row.isConfirmed);
  const mails = [...Map.groupBy(confirmed, (row) => row.requestId).values()].map((own) => ({
    ...toVisitor(present(own[0], 'a group has a row'), closingMail(own), own),
    about: own.map((row) => mailAbout(unansweredTopic, row.id)),
  }));
  await sendMails(tx, ctx, site, mails);
  return rows.length;
}

/** Without a mail server, or where the team has not turned these mails on, requests are closed all the same. */
export async function followUnanswered(job: Ctx, publicUrl: string, canMail: boolean): Promise<void> {
  const at = job.now();
  const territories = await sql<{ id: string }>`select distinct territory_id as id
    from register.introduction as i where ${unansweredFor(reminderDays, at)}`.execute(job.db);
  for (const { id } of territories.rows) {
    const ctx: Ctx = {
      ...job,
      territory: present(await findScope(job, 'territory', id), 'an introduction has a territory'),
    };
    const mails = canMail && (await readCompanySettings(ctx)).remindsIntroductions;
    const site: MailSite = { publicUrl, mail: mails ? 'smtp' : 'none' };
    await runAction<{ reminded: number; closed: number }>(ctx, {
      allowed: editors,
      once: null,
      events: (data) =>
        data.reminded + data.closed === 0
          ? []
          : { event: 'introductions.followed_up', subject: 'register/introduction', data },
      work: async (tx) => {
        const reader = await lockIntroductions(tx, ctx);
        const reminded = mails ? await remind(tx, reader, site, ctx) : 0;
        return ok({ reminded, closed: await close(tx, reader, site, ctx) });
      },
    });
  }
}
