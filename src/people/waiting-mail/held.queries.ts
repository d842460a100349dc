import { type RawBuilder, sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { siteMaySql } from '#kit/context/site-mode.ts';
import { companyRoles } from '#kit/context/viewer.ts';

/** Marks the link that somebody asked for on the sign-in page. */
export const signInRequestTopic: MailTopic = { name: 'signInRequest', holds: async () => true };

/** A condition on `people.outbox_message`. A copy sends nothing but the sign-in links that its staff ask for. */
export const isNotHeld: RawBuilder<boolean> = sql`(${siteMaySql('send')}
  or about @> ${JSON.stringify([{ topic: signInRequestTopic.name }])}::jsonb and lower(recipient) in (
    select person.email from people.person join people.mandate on mandate.person_id = person.id
    where mandate.role not in (${sql.join(['beneficiary', ...companyRoles])})))`;
