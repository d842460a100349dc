import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { prepared } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { PeopleTables } from './core/tables.ts';

export { postponeHolders, replaceHolders } from './mandates/holders.writes.ts';
export {
  endMandates,
  enterOrganisation,
  enterPerson,
  entrustMandate,
  openMandate,
  renameOrganisation,
} from './mandates/writes.ts';
export { countMailboxRequest } from './outbox/writes.ts';
export { correctPerson } from './privacy/correction.writes.ts';
export { discardUploadsWith, removeDiscardedUploads } from './privacy/uploads.writes.ts';
export { openSession } from './sign-in/writes.ts';

/** A message to send, in its reader's language. `usefulUntil`: after it, better nothing than a message too late. */
export interface Message {
  readonly recipient: string;
  readonly subject: string;
  readonly body: string;
  readonly usefulUntil?: Date;
  /** Kept out of the demo's visible outbox, whoever the recipient is. */
  readonly confidential?: boolean;
}

/** Puts a message in the outbox, inside the act that causes it: no act without its message, and the reverse. Answers its id. */
export async function addMessage(tx: Tx, message: Message, at: Date): Promise<string> {
  return present((await addMessages(tx, [{ ...message, at }]))[0], 'a message has an id');
}

/** Several in one statement, each with its moment. */
export async function addMessages(
  tx: Tx,
  messages: readonly (Message & { readonly at: Date })[],
): Promise<string[]> {
  if (messages.length === 0) return [];
  const rows = messages.map((one) => ({ ...one, id: newId(one.at) }));
  await sql`
    ${prepared} insert into people.outbox_message (id, recipient, subject, body, state, created_at, next_attempt_at, useful_until, attempts, confidential)
    select id, recipient, subject, body, 'waiting', at, at, "usefulUntil", 0, confidential is true from jsonb_to_recordset(${rowsAsJson(rows)}::jsonb)
      as given (id uuid, recipient text, subject text, body text, at timestamptz, "usefulUntil" timestamptz, confidential boolean)`.execute(
    tx,
  );
  return rows.map((one) => one.id);
}

/**
 * Takes the address and the words off these messages, once they left or were given up: who asked for them is forgotten. Answers
 * those that are over.
 */
export async function forgetRecipients(tx: Tx, messageIds: readonly string[]): Promise<string[]> {
  if (messageIds.length === 0) return [];
  const over = await tx
    .withTables<PeopleTables>()
    .updateTable('people.outbox_message')
    .set({ recipient: '', body: '', last_error: null })
    .where('id', 'in', messageIds)
    .where('state', 'in', ['sent', 'given_up'])
    .returning('id')
    .execute();
  return over.map((row) => row.id);
}
