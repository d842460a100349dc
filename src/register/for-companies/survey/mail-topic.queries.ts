import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { civilDay } from '#kit/dates/instant.ts';

/** The survey is open, and the invited organisation is listed and has not answered since the message was written. */
export const surveyTopic: MailTopic = {
  name: 'survey.awaited',
  holds: async ({ db, now }, { id, queuedAt }) => {
    const { rows } = await sql`select 1 from register.survey_invitation as i
      join register.campaign as c on c.id = i.campaign_id
      join register.actor as a on a.id = register.survivor(i.actor_id)
      where i.id = ${id} and i.revoked_at is null and a.state = 'listed' and c.closes_on >= ${civilDay(now())}
        and not exists (select from register.survey_invitation as sibling
          join register.survey_answer as answer on answer.invitation_id = sibling.id
          where sibling.campaign_id = c.id and sibling.actor_id = i.actor_id
            and answer.state <> 'refused' and answer.at >= ${queuedAt})`.execute(db);
    return rows.length > 0;
  },
};
