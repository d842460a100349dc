import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { inBatches } from '#kit/formats/csv-stream.ts';
import {
  dropMentioning,
  eraseMailingsOnlyTo,
  eraseSharedText,
  storeErasedMailing,
} from '../outbox/mailings/writes.ts';
import { eraseMessages } from '../outbox/writes.ts';
import { mailingsNaming, mayMention } from './mail.queries.ts';
import { mentionFinder } from './mentions.rules.ts';

interface Candidate {
  readonly id: string;
  readonly recipient: string;
  readonly sender: string | null;
  readonly subject: string;
  readonly text: string;
  readonly keptText: string;
  /** `mailing`: it has not left, and belongs to a stored mailing. */
  readonly stage: 'sent' | 'mailing' | 'unsent';
}

/** How many texts are in memory at once. */
const batchSize = 200;

/**
 * Cancels the mail to others that holds this person's address or full name, and clears such a subject or kept text on mail that has left.
 * A stored mailing loses the lines that name them.
 * The text is searched, so it does not matter which feature or which release wrote it. Call it before their records are erased.
 */
export async function eraseMailAbout(
  tx: Tx,
  ctx: Pick<Ctx, 'data'>,
  person: ErasedPerson,
  at: Date,
): Promise<void> {
  await eraseMailingsOnlyTo(
    tx,
    person.addresses.map((address) => address.toLowerCase()),
  );
  const required = declaredTables(ctx.data).flatMap(({ table, requiredMail }) =>
    requiredMail ? sql`select ${sql.ref(requiredMail)} as message_id from ${sql.table(table)}` : [],
  );
  const { rows } = await sql<{
    id: string;
  }>`select id from people.outbox_message as message where ${mayMention(person)}
    and not exists (select from (${sql.join(required, sql` union all `)}) as notice where notice.message_id = message.id)`.execute(
    tx,
  );
  for (const batch of inBatches(rows, batchSize))
    await eraseMentions(
      tx,
      batch.map((one) => one.id),
      person,
      at,
    );
  for (const { mailing, erased, passages } of await mailingsNaming({ db: readOnly(tx) }, person)) {
    if (erased) await storeErasedMailing(tx, erased);
    for (const index of passages) await eraseSharedText(tx, mailing.id, index);
  }
}

async function eraseMentions(
  tx: Tx,
  ids: readonly string[],
  { addresses, names, namesakes }: ErasedPerson,
  at: Date,
): Promise<void> {
  const holdsName = mentionFinder(names);
  const holdsAddress = mentionFinder(addresses);
  const holdsNamesake = mentionFinder(namesakes);
  const { rows } = await sql<Candidate>`
    select id, lower(recipient) as recipient, subject, concat_ws(' ', subject, people.whole_text(body, mailing_id), reply_to) as text,
      coalesce(people.whole_text(kept_text, mailing_id), '') as "keptText",
      case when state = 'sent' then 'sent' when text_rank is not null then 'mailing' else 'unsent' end as stage,
      (select email from people.mandate join people.person on person.id = person_id where mandate.id = message.mandate_id) as sender
    from people.outbox_message as message where id = any(${ids}::uuid[])`.execute(tx);
  // A message to a namesake, from one, or with the address of one is not about this person.
  const mentions = (one: Candidate, text: string): boolean =>
    holdsAddress(text) ||
    (holdsName(text) && !holdsNamesake([one.recipient, one.sender, one.text, one.keptText].join(' ')));
  const among = (found: readonly Candidate[]): RawBuilder<unknown> =>
    sql`id = any(${found.map((one) => one.id)}::uuid[])`;
  const about = rows.filter((one) => mentions(one, one.text));
  await eraseMessages(tx, among(about.filter((one) => one.stage === 'unsent')), at);
  // These keep their recipient, so that the mailing shows who did not get it.
  await dropMentioning(tx, among(about.filter((one) => one.stage === 'mailing')));
  await sql`update people.outbox_message set subject = ''
    where ${among(about.filter((one) => mentions(one, one.subject)))}`.execute(tx);
  await sql`update people.outbox_message set kept_text = null
    where ${among(rows.filter((one) => mentions(one, one.keptText)))}`.execute(tx);
}
