import { sql } from 'kysely';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { readRecipients } from './recipient.queries.ts';
import { teamLetters } from './requests/queries.ts';
import { isAwaited, isUnsigned, requestTopicName } from './requests/rules.ts';

/** No answer has come since, its candidature can still take a letter, and the mail goes to whoever is asked. */
export const letterTopic: MailTopic = {
  name: requestTopicName,
  holds: async ({ db, now }, { id, recipient, queuedAt }) => {
    const { rows } = await sql<{ id: string; state: Parameters<typeof mayStillChange>[0] }>`
      select c.id, c.state from label.letter_invitation as i join label.candidature as c on c.id = i.candidature_id
      where i.id = ${id} and i.declined_at is null`.execute(db);
    const [candidature] = rows;
    if (!candidature || !mayStillChange(candidature.state)) return false;
    const request = (await teamLetters({ db, now }, candidature.id, id)).find(
      (one) => one.invitationId === id,
    );
    // The team may knowingly ask a second person in an organisation that has answered.
    if (!request || !(isAwaited(request) || (isUnsigned(request) && request.since < queuedAt))) return false;
    const asked = (await readRecipients({ db, now }, [id])).get(id);
    // The outbox stops a mailing to somebody who refuses them. An invitation that the team typed for them is not one.
    return asked?.email === recipient || asked?.obstacle === 'NO_MAILINGS';
  },
};

/**
 * The letter of which it carries a copy is not withdrawn, and its signatory is not erased. One that the team added still has the same
 * file, and this address is still its signatory's.
 */
export const copyTopic: MailTopic = {
  name: 'label.letter_copy',
  holds: async ({ db }, { id, recipient }) => {
    const { rows } = await sql`select from label.letter as sent join label.letter_signatory on letter_id = id
      where id = ${id} and name is not null and invitation_id not in (select invitation_id from label.letter_revocation)
        and (added_by is null or (
          select email = ${recipient} and file_sha256 is not distinct from sent.file_sha256
          from label.letter join label.letter_signatory on letter_id = id
          where invitation_id = sent.invitation_id order by version desc limit 1))`.execute(db);
    return rows.length > 0;
  },
};
