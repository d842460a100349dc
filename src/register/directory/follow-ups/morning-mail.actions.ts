// The morning mail: one a day for each person who has a follow-up due, whatever the number of their territories.
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import { type MailText, translatedMail } from '#kit/base/mail-text.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Tx } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import { addMessages } from '#people/writes.ts';
import { readFollowUps, readTeam } from '#register/community/contacts/follow-up.queries.ts';
import { type FollowUp, isFor } from '#register/community/contacts/follow-up.rules.ts';
import { morningWords } from './messages.ts';
import { territoriesWithDueFollowUps } from './queries.ts';
import { excerpt, homePath } from './rules.ts';

export const morningHour = '07:00';
const listedMax = 20;

/** Answers false while it is too early in the day, in the instance's time zone. */
export async function sendMorningMail(ctx: Ctx, publicUrl: string): Promise<boolean> {
  const at = ctx.now();
  const today = civilDay(at);
  if (at < (momentOf(today, morningHour) ?? at)) return false;
  const due = await dueByPerson(ctx, today);
  if (due.size === 0) return true;
  const usefulUntil = momentOf(today, '23:59') ?? at;
  await record<null, never>(ctx, [], async (tx) => {
    const messages = (await claimDay(tx, [...due.keys()], today)).map(({ id, email }) => ({
      ...translatedMail((lang) => mailText(due.get(id) ?? [], { lang, today, publicUrl })),
      recipient: email,
      from: 'site' as const,
      usefulUntil,
      at,
    }));
    await addMessages(tx, messages);
    return ok(null);
  });
  return true;
}

async function dueByPerson(ctx: Ctx, today: string): Promise<Map<string, FollowUp[]>> {
  const byPerson = new Map<string, FollowUp[]>();
  for (const id of await territoriesWithDueFollowUps(ctx, today)) {
    const territory = await findScope(ctx, 'territory', id);
    if (!territory) continue;
    const reader = { ...ctx, territory };
    const due = (await readFollowUps(reader)).filter((one) => one.dueOn <= today);
    for (const person of await readTeam(reader)) {
      const own = due.filter((one) => isFor(one, person.id));
      if (own.length > 0) byPerson.set(person.id, [...(byPerson.get(person.id) ?? []), ...own]);
    }
  }
  return byPerson;
}

/** Answers those who want the mail, and to whom no process has sent today's. */
async function claimDay(
  tx: Tx,
  personIds: readonly string[],
  today: string,
): Promise<{ id: string; email: string }[]> {
  const { rows } = await sql<{ id: string; email: string }>`
    with claimed as (
      insert into register.follow_up_mail as mail (person_id, sent_on)
      select id, ${today}::date from unnest(${personIds}::uuid[]) as due (id) order by id
      on conflict (person_id) do update set sent_on = excluded.sent_on
        where not mail.is_off and (mail.sent_on is null or mail.sent_on < excluded.sent_on)
      returning person_id)
    select id, email from people.person join claimed on person_id = id where email is not null`.execute(tx);
  return rows;
}

interface Writing {
  readonly lang: Lang;
  readonly today: string;
  readonly publicUrl: string;
}

function mailText(due: readonly FollowUp[], { lang, today, publicUrl }: Writing): MailText {
  const w = inLang(morningWords, lang);
  const lines = due.slice(0, listedMax).map(({ actorName, dueOn, body, contactId }) => {
    const late = dueOn < today ? ` (${w.since(formatPartialDate(dueOn, lang))})` : '';
    // A note about a contact is deleted with that contact, and a copy in the outbox would outlive it.
    return `- ${actorName}${late}${contactId === null ? `\n  ${excerpt(body, 200)}` : ''}`;
  });
  if (due.length > listedMax) lines.push(w.more(due.length - listedMax));
  return {
    subject: w.subject(due.length),
    body: [w.lead, lines.join('\n'), `${w.open}\n${publicUrl}${addressIn(lang, homePath)}`].join('\n\n'),
  };
}
