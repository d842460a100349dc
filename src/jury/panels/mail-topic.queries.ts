import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { jurorTopicName } from './mail.rules.ts';

/** The juror is still on the jury. With a version, which is the number of reviews then awaited, they have not given them since. */
export const jurorTopic: MailTopic = {
  name: jurorTopicName,
  holds: async ({ db }, { id, version, queuedAt }) => {
    const { rows } = await sql`select 1 from jury.juror as j join jury.panel as p on p.id = j.panel_id
      where j.id = ${id} and j.removed_at is null and (${version === null} or p.closed_at is null and (
        select count(*) from jury.assignment
        where juror_id = j.id and greatest(given_at, ended_at) > ${queuedAt}) < ${Number(version)})`.execute(
      db,
    );
    return rows.length > 0;
  },
};
