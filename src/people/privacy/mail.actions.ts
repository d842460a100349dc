import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { knownAddresses } from '#kit/context/declared-addresses.ts';
import { declaredTables } from '#kit/context/declared-tables.ts';
import type { Tx } from '#kit/db/database.ts';
import { eraseMessages } from '../outbox/writes.ts';
import { mentionFinder, plainName } from './mentions.rules.ts';

interface Candidate {
  readonly id: string;
  readonly recipient: string;
  readonly text: string;
  readonly keptText: string;
  readonly isSent: boolean;
}

/**
 * Cancels the mail to others that holds this person's address or full name, and clears such a subject or kept text on mail that has left.
 * The text is searched, so it does not matter which feature or which release wrote it. Call it before their records are erased.
 */
export async function eraseMailAbout(
  tx: Tx,
  ctx: Pick<Ctx, 'data'>,
  { email, names }: { readonly email: string | null; readonly names: readonly string[] },
  at: Date,
): Promise<void> {
  const required = declaredTables(ctx.data).flatMap(({ table, requiredMail }) =>
    requiredMail ? sql`select ${sql.ref(requiredMail)} as message_id from ${sql.table(table)}` : [],
  );
  const holdsName = mentionFinder(names);
  const holdsAddress = mentionFinder(email === null ? [] : [email]);
  const { rows } = await sql<Candidate>`
    select id, lower(recipient) as recipient, concat_ws(' ', subject, body, reply_to) as text, state = 'sent' as "isSent",
      coalesce(kept_text, '') as "keptText"
    from people.outbox_message as message where erased_at is null
      and not exists (select from (${sql.join(required, sql` union all `)}) as notice where notice.message_id = message.id)`.execute(
    tx,
  );
  const named = rows.filter((one) => holdsName(one.text) || holdsName(one.keptText));
  const namesakes = await namesakesAmong(tx, ctx, named, names);
  const mentioning = (part: 'text' | 'keptText'): Candidate[] => [
    ...rows.filter((one) => holdsAddress(one[part])),
    ...named.filter((one) => holdsName(one[part]) && !namesakes.has(one.recipient)),
  ];
  const about = mentioning('text');
  const ids = (isSent: boolean): string[] =>
    about.filter((one) => one.isSent === isSent).map((one) => one.id);
  await eraseMessages(tx, sql`id = any(${ids(false)}::uuid[])`, at);
  await sql`update people.outbox_message set subject = '' where id = any(${ids(true)}::uuid[])`.execute(tx);
  const kept = mentioning('keptText').map((one) => one.id);
  await sql`update people.outbox_message set kept_text = null where id = any(${kept}::uuid[])`.execute(tx);
}

/** The recipients who bear one of these names themselves: a message that greets them is not about somebody else. */
async function namesakesAmong(
  tx: Tx,
  ctx: Pick<Ctx, 'data'>,
  messages: readonly Candidate[],
  names: readonly string[],
): Promise<Set<string>> {
  if (messages.length === 0) return new Set();
  const { rows } = await sql<{ email: string; name: string }>`
    select email, name from ${knownAddresses(ctx)}
    where name is not null and email = any(${messages.map((one) => one.recipient)}::text[])`.execute(tx);
  const plainNames = names.map(plainName);
  return new Set(rows.filter((row) => plainNames.includes(plainName(row.name))).map((row) => row.email));
}
