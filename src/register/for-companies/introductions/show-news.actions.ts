// Tells those who asked for a meeting at a show that it has changed.
import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MeetingNews } from '#kit/context/trade-show.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import { type LinkMail, sendMails, toVisitor } from './mail.actions.ts';
import { showNewsMail } from './mail.messages.ts';
import { introductionsWhere, type Recipients, recipientsOf } from './queries.ts';
import { hasSender, type WithSender } from './rules.ts';
import { plannedAt } from './shows.queries.ts';

/** Whoever accepted for a company, if the mission's own mail does not reach them. */
function companyMails(rows: readonly WithSender[], recipients: Recipients, news: MeetingNews): LinkMail[] {
  return rows.flatMap((row) => {
    const contact = recipients.get(row.actorId)?.find(({ email }) => email === row.contactEmail);
    if (!contact || news.except.has(contact.email)) return [];
    return { row, side: 'company', recipient: contact.email, write: showNewsMail(news, [row], 'company') };
  });
}

/** A visitor gets one mail for each request, with a new link to it. */
export async function tellMeetings(tx: Tx, caller: Ctx, news: MeetingNews): Promise<void> {
  const which = plannedAt(news.mission, news.companies);
  const db = readOnly(tx);
  const territories = await sql<{ id: string }>`
    select distinct territory_id as id from register.introduction as i where ${which}`.execute(tx);
  for (const { id } of territories.rows) {
    const territory = present(await findScope({ db }, 'territory', id), 'an introduction has a territory');
    const reader = { db, territory };
    const rows = (await introductionsWhere(reader, which)).filter(hasSender);
    const visitors = [...Map.groupBy(rows, (row) => row.requestId).values()].map((own) =>
      toVisitor(present(own[0], 'a group has a row'), showNewsMail(news, own, 'visitor'), own),
    );
    const companies = news.companies ? [] : companyMails(rows, await recipientsOf(reader, rows), news);
    const site = { publicUrl: news.publicUrl, mail: 'smtp' } as const;
    await sendMails(tx, { ...caller, territory }, site, [...visitors, ...companies]);
  }
}
