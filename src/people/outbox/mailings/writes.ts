import { type RawBuilder, sql } from 'kysely';
import { authorOf } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import { dropMessages } from '../../waiting-mail/writes.ts';
import { isUnsent, type StoredMailing, type StoredState, type WrittenMailing } from './rules.ts';
import { passageMark } from './shared-text.rules.ts';

/** The draft that a form continues. */
export interface OpenDraft {
  readonly id: string;
  readonly version: number;
}

/** Locks the draft, and says why it cannot be replaced. */
export async function draftObstacle(
  tx: Tx,
  draft: OpenDraft | null,
): Promise<'DRAFT_GONE' | 'DRAFT_CHANGED' | null> {
  if (!draft) return null;
  const { rows } = await sql<Pick<StoredMailing, 'state' | 'version'>>`
    select state, version from people.mailing where id = ${draft.id} for update`.execute(tx);
  const [stored] = rows;
  if (!stored || !isUnsent(stored)) return 'DRAFT_GONE';
  return draft.version === stored.version ? null : 'DRAFT_CHANGED';
}

interface Storing {
  readonly id: string;
  readonly state: StoredState;
  readonly sendAt: Date | null;
  readonly at: Date;
}

/** Whoever signs the transaction becomes its author. */
export async function storeMailing(
  tx: Tx,
  { path, query, listTitle, lang, subject, content }: WrittenMailing,
  { id, state, sendAt, at }: Storing,
): Promise<void> {
  await sql`
    insert into people.mailing as m (id, mandate_id, state, path, query, list_title, lang, subject, content, send_at, saved_at)
    values (${id}, ${authorOf(tx)?.mandateId}, ${state}, ${path}, ${query}, ${listTitle}, ${lang}, ${subject},
      ${JSON.stringify(content)}::jsonb, ${sendAt}, ${at})
    on conflict (id) do update set mandate_id = excluded.mandate_id, state = excluded.state, hold = null, query = excluded.query,
      list_title = excluded.list_title, lang = excluded.lang, subject = excluded.subject, content = excluded.content,
      send_at = excluded.send_at, saved_at = excluded.saved_at, version = m.version + 1`.execute(tx);
}

/** After an erasure has changed its text or its selection. If it was scheduled, somebody must read it again. */
export async function storeErasedMailing(
  tx: Tx,
  { id, subject, query, content }: StoredMailing,
): Promise<void> {
  await sql`update people.mailing set subject = ${subject}, query = ${query}, version = version + 1,
      content = ${content && JSON.stringify(content)}::jsonb,
      state = case state when 'scheduled' then 'held' else state end, hold = case state when 'scheduled' then 'erasure' else hold end
    where id = ${id}`.execute(tx);
}

/** Cancels those of these messages that could still leave, because they name somebody who is erased. */
export async function dropMentioning(tx: Tx, which: RawBuilder<unknown>): Promise<void> {
  await dropMessages(tx, sql`body <> '' and ${which}`, 'mention');
}

/** The texts that are kept of its messages cannot be read without the passage, and those that wait are cancelled. */
export async function eraseSharedText(tx: Tx, id: string, index: number): Promise<void> {
  await sql`update people.mailing set shared_texts[${index + 1}::int] = null where id = ${id}`.execute(tx);
  await dropMentioning(tx, sql`mailing_id = ${id} and strpos(body, ${passageMark(index)}) > 0`);
}

/** A mailing that went to these addresses and to nobody else was written for their owner, so it loses its words. */
export async function eraseMailingsOnlyTo(tx: Tx, addresses: readonly string[]): Promise<void> {
  await sql`update people.mailing set subject = '', query = '', content = null, shared_texts = null, version = version + 1
    where id in (select mailing_id from people.outbox_message where erased_at is null and lower(recipient) = any(${addresses}::text[]))
      and (select id from people.outbox_message
        where mailing_id = mailing.id and erased_at is null and lower(recipient) <> all(${addresses}::text[]) limit 1) is null`.execute(
    tx,
  );
}

/** A mailing that has left keeps its date and its counts. A draft that nobody saved since is deleted. */
export async function eraseMailingsBefore(tx: Tx, before: Date): Promise<void> {
  await sql`delete from people.mailing
    where state in ('draft', 'held') and greatest(saved_at, send_at) < ${before}`.execute(tx);
  await sql`update people.mailing set subject = '', query = '', content = null, shared_texts = null
    where state in ('queued', 'paused') and send_at < ${before} and (subject <> '' or content is not null or shared_texts is not null)`.execute(
    tx,
  );
}
