import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { addressesOf } from '../core/persons.queries.ts';
import { everyMailing } from '../outbox/mailings/queries.ts';
import { withoutMentions } from '../outbox/mailings/rules.ts';
import { eraseMailingsOnlyTo, storeErasedMailing } from '../outbox/mailings/writes.ts';
import { eraseMessages } from '../outbox/writes.ts';
import { mentionFinder } from './mentions.rules.ts';

interface Candidate {
  readonly id: string;
  readonly recipient: string;
  readonly sender: string | null;
  readonly text: string;
  readonly keptText: string;
  readonly isSent: boolean;
}

/**
 * Cancels the mail to others that holds this person's address or full name, and clears such a subject or kept text on mail that has left.
 * A stored mailing loses the lines that name them.
 * The text is searched, so it does not matter which feature or which release wrote it. Call it before their records are erased.
 */
export async function eraseMailAbout(
  tx: Tx,
  ctx: Pick<Ctx, 'data'>,
  { addresses, names, namesakes }: ErasedPerson,
  at: Date,
): Promise<void> {
  await eraseMailingsOnlyTo(
    tx,
    addresses.map((address) => address.toLowerCase()),
  );
  const required = declaredTables(ctx.data).flatMap(({ table, requiredMail }) =>
    requiredMail ? sql`select ${sql.ref(requiredMail)} as message_id from ${sql.table(table)}` : [],
  );
  const holdsName = mentionFinder(names);
  const holdsAddress = mentionFinder(addresses);
  const holdsNamesake = mentionFinder(namesakes);
  const { rows } = await sql<Candidate>`
    select id, lower(recipient) as recipient, concat_ws(' ', subject, body, reply_to) as text, state = 'sent' as "isSent",
      coalesce(kept_text, '') as "keptText",
      (select email from people.mandate join people.person on person.id = person_id where mandate.id = message.mandate_id) as sender
    from people.outbox_message as message where erased_at is null
      and not exists (select from (${sql.join(required, sql` union all `)}) as notice where notice.message_id = message.id)`.execute(
    tx,
  );
  // A message to a namesake, from one, or with the address of one is not about this person.
  const named = rows
    .filter((one) => holdsName(one.text) || holdsName(one.keptText))
    .filter((one) => !holdsNamesake([one.recipient, one.sender, one.text, one.keptText].join(' ')));
  const mentioning = (part: 'text' | 'keptText'): Candidate[] => [
    ...rows.filter((one) => holdsAddress(one[part])),
    ...named.filter((one) => holdsName(one[part])),
  ];
  const about = mentioning('text');
  const ids = (isSent: boolean): string[] =>
    about.filter((one) => one.isSent === isSent).map((one) => one.id);
  await eraseMessages(tx, sql`id = any(${ids(false)}::uuid[])`, at);
  await sql`update people.outbox_message set subject = '' where id = any(${ids(true)}::uuid[])`.execute(tx);
  const kept = mentioning('keptText').map((one) => one.id);
  await sql`update people.outbox_message set kept_text = null where id = any(${kept}::uuid[])`.execute(tx);
  const reader = { db: readOnly(tx) };
  const mailings = await everyMailing(reader);
  const authors = await addressesOf(reader, [...new Set(mailings.map((one) => one.authorId))]);
  for (const mailing of mailings) {
    const before = JSON.stringify(mailing);
    const isNamesakes = holdsNamesake(
      `${authors.get(mailing.authorId)} ${mailing.subject} ${mailing.content?.text} ${mailing.content?.otherText}`,
    );
    const erased = withoutMentions(
      mailing,
      (text) => holdsAddress(text) || (!isNamesakes && holdsName(text)),
    );
    if (JSON.stringify(erased) !== before) await storeErasedMailing(tx, erased);
  }
}
