// The job that asks both sides what came of an introduction, once, a month after its acceptance and not before its show is over.

import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { readOnly } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import { generalAddressees } from '#register/community/companies/people.rules.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { type LinkMail, sendMails, toVisitor } from './mail.actions.ts';
import { outcomeMail, senderText } from './mail.messages.ts';
import { introductionsWhere, lockIntroductions, type Recipients, recipientsOf } from './queries.ts';
import { hasSender, type WithSender } from './rules.ts';
import { afterTheirShow, readShows, type ShowOf } from './shows.queries.ts';

/** A question that could not leave within this time is dropped. */
const usefulMs = 30 * 86_400_000;

/** To whoever accepted, or to the usual recipients once that person has left. */
function companyMails(row: WithSender, recipients: Recipients, showOf: ShowOf): LinkMail[] {
  const contacts = recipients.get(row.actorId) ?? [];
  const accepter = contacts.find((one) => one.email === row.contactEmail);
  const write = outcomeMail([senderText(row.sender)], showOf(row));
  return (accepter ? [accepter] : generalAddressees(contacts)).map(({ email }) => ({
    row,
    side: 'company',
    recipient: email,
    write,
  }));
}

/** A side that has already said is not asked. A visitor gets one mail for the companies of a request that are due together. */
function questions(rows: readonly WithSender[], recipients: Recipients, showOf: ShowOf): LinkMail[] {
  const forVisitors = rows.filter((row) => row.visitorOutcome === null && row.isPublic);
  const toVisitors = [
    ...Map.groupBy(forVisitors, (row) => `${row.requestId} ${row.mission}`).values(),
  ].flatMap((own) =>
    own[0]
      ? toVisitor(
          own[0],
          outcomeMail(
            own.map((row) => row.company),
            showOf(own[0]),
          ),
          own,
        )
      : [],
  );
  const forCompanies = rows.filter((row) => row.companyOutcome === null);
  return [...toVisitors, ...forCompanies.flatMap((row) => companyMails(row, recipients, showOf))];
}

export async function askForOutcomes(job: Ctx, publicUrl: string): Promise<void> {
  const at = job.now();
  const isDue = await afterTheirShow(
    job,
    sql`i.answer = 'accepted' and i.asked_at is null and i.confirmed_at is not null and i.email is not null
    and i.answered_at <= ${at}::timestamptz - interval '1 month'`,
  );
  const territories = await sql<{ id: string }>`
    select distinct territory_id as id from register.introduction as i where ${isDue}`.execute(job.db);
  for (const { id } of territories.rows) {
    const territory = present(await findScope(job, 'territory', id), 'an introduction has a territory');
    const ctx: Ctx = { ...job, territory, author: { kind: 'system', id: 'introductions', mandateId: null } };
    await runAction<number>(ctx, {
      allowed: editors,
      once: null,
      events: (count) =>
        count === 0
          ? []
          : { event: 'introductions.outcome_asked', subject: 'register/introduction', data: { count } },
      work: async (tx) => {
        const reader = await lockIntroductions(tx, ctx);
        const rows = (await introductionsWhere(reader, isDue)).filter(hasSender);
        await sql`update register.introduction set asked_at = ${at}
          where id = any(${rows.map((row) => row.id)}::uuid[])`.execute(tx);
        const usefulUntil = new Date(at.getTime() + usefulMs);
        const showOf = await readShows({ ...ctx, db: readOnly(tx) }, rows);
        const mails = questions(rows, await recipientsOf(reader, rows), showOf).map((mail) => ({
          ...mail,
          usefulUntil,
        }));
        await sendMails(tx, ctx, { publicUrl, mail: 'smtp' }, mails);
        return ok(rows.length);
      },
    });
  }
}
