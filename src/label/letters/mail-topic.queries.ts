import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { mayStillChange } from '../model/support-window.rules.ts';

/** The letter is neither signed nor called off, and its candidature can still take it. */
export const letterTopic: MailTopic = {
  name: 'label.letter_awaited',
  holds: async ({ db }, { id }) => {
    const { rows } = await sql<{ state: Parameters<typeof mayStillChange>[0] }>`
      select c.state from label.letter_invitation as i join label.candidature as c on c.id = i.candidature_id
      where i.id = ${id} and not exists (select from label.letter_revocation where invitation_id = i.id)
        and not exists (select from label.letter where invitation_id = i.id)`.execute(db);
    return rows.some(({ state }) => mayStillChange(state));
  },
};
