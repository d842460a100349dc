import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { unsubscribedAmong } from '#people/public.ts';

/** The need was neither extended nor removed, and the recipient still takes mailings. */
export const needEndingTopic: MailTopic = {
  name: 'need.ending',
  holds: async ({ db }, { id, recipient }) => {
    const { rows } = await sql<{ id: string }>`select a.territory_id as id
      from register.need as n join register.actor as a on a.id = n.actor_id
      where n.id = ${id} and n.asked_for = n.ends_on`.execute(db);
    const [territory] = rows;
    return territory !== undefined && (await unsubscribedAmong({ db, territory }, [recipient])).size === 0;
  },
};
