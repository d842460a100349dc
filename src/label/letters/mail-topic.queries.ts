import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { mayStillChange } from '../model/support-window.rules.ts';
import { readRecipients } from './recipient.queries.ts';

/** The letter is neither signed nor called off, its candidature can still take it, and the mail goes to whoever is asked. */
export const letterTopic: MailTopic = {
  name: 'label.letter_awaited',
  holds: async (ctx, { id, recipient }) => {
    const { rows } = await sql<{ state: Parameters<typeof mayStillChange>[0] }>`
      select c.state from label.letter_invitation as i join label.candidature as c on c.id = i.candidature_id
      where i.id = ${id} and not exists (select from label.letter_revocation where invitation_id = i.id)
        and not exists (select from label.letter where invitation_id = i.id)`.execute(ctx.db);
    if (!rows.some(({ state }) => mayStillChange(state))) return false;
    const asked = (await readRecipients(ctx, [id])).get(id);
    // The outbox stops a mailing to somebody who refuses them. An invitation that the team typed for them is not one.
    return asked?.email === recipient || asked?.obstacle === 'NO_MAILINGS';
  },
};
