import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { siteMay, siteMaySendUnasked, siteMaySql } from '#kit/context/site-mode.ts';
import { companyRoles } from '#kit/context/viewer.ts';
import { frameWords } from '#kit/http/messages.ts';

/** Marks the link that somebody asked for on the sign-in page. */
export const signInRequestTopic: MailTopic = { name: 'signInRequest', holds: async () => true };

/** Read once for a statement. As a join, it made PostgreSQL sort all the waiting mail to find the next message. */
const heldSince = sql`(select held_since from totem.site_state)`;

/**
 * A condition on `people.outbox_message`. A paused mailing waits. Until a restored site is confirmed, only the mail that people cause on it leaves. A copy sends
 * nothing but the sign-in links that its staff ask for.
 */
export const isNotHeld: RawBuilder<boolean> = sql`(not paused and case when ${heldSince} is null then true else exempt_from_hold = ${heldSince} end
  and (${siteMaySql('send')}
  or about @> ${JSON.stringify([{ topic: signInRequestTopic.name }])}::jsonb and lower(recipient) in (
    select person.email from people.person join people.mandate on mandate.person_id = person.id
    where mandate.role not in (${sql.join(['beneficiary', ...companyRoles])}))))`;

/** What to tell the team while mail is held. */
export async function heldMailNotice(ctx: Pick<Ctx, 'db'>): Promise<Said | null> {
  if (await siteMaySendUnasked(ctx)) return null;
  return (await siteMay(ctx, 'send')) ? frameWords.automaticMailHeld : frameWords.mailHeld;
}
