import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate } from '#kit/context/viewer.ts';
import { dropReasons } from '../../waiting-mail/rules.ts';
import { type Failure, interruptedBefore } from '../delivery.rules.ts';
import { isDelayed } from '../failures.queries.ts';
import type { CountedMailing, StoredMailing } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'now'>;

const mailings = sql`people.mailing as m join people.mandate as held on held.id = m.mandate_id
  join people.person as author on author.id = held.person_id`;

const columns = sql`m.id, m.state, m.hold, m.path, m.query, m.list_title as "listTitle", m.lang, m.subject,
  m.send_at as "sendAt", m.saved_at as "savedAt", m.version, m.mandate_id as "mandateId", author.id as "authorId", author.name as author`;

/** SQL condition: its author had the same role in the same organisation. A territory's team shares the mailings to its contacts. */
function readableBy(mandates: readonly Mandate[]): RawBuilder<boolean> {
  const each = mandates.map(({ organisationId, role }) => {
    const isTeam = role === 'territory_lead' || role === 'territory_editor';
    return sql`held.organisation_id = ${organisationId} and (held.role = ${role} or ${isTeam} and m.path like '/territoire/%')`;
  });
  return sql`(${sql.join([sql`false`, ...each], sql` or `)})`;
}

export interface MailingWithPassages extends StoredMailing {
  readonly sharedTexts: readonly (string | null)[] | null;
}

async function readMailings(
  { db }: Pick<Ctx, 'db'>,
  which: RawBuilder<unknown>,
): Promise<MailingWithPassages[]> {
  const { rows } = await sql<MailingWithPassages>`
    select ${columns}, m.content, m.shared_texts as "sharedTexts" from ${mailings} where ${which} order by m.send_at, m.id`.execute(
    db,
  );
  return rows;
}

export function everyMailing(ctx: Pick<Ctx, 'db'>): Promise<MailingWithPassages[]> {
  return readMailings(ctx, sql`true`);
}

export function heldMailings(ctx: Pick<Ctx, 'db'>, mandate: Mandate): Promise<StoredMailing[]> {
  return readMailings(ctx, sql`m.state = 'held' and ${readableBy([mandate])}`);
}

/** Those that have not left, and were written from the form at this path. */
export function unsentMailings(
  ctx: Pick<Ctx, 'db'>,
  mandate: Mandate,
  path: string,
): Promise<StoredMailing[]> {
  return readMailings(
    ctx,
    sql`m.state not in ('queued', 'paused') and m.path = ${path} and ${readableBy([mandate])}`,
  );
}

export function dueMailings(ctx: Reader): Promise<StoredMailing[]> {
  return readMailings(ctx, sql`m.state = 'scheduled' and m.send_at <= ${ctx.now()}`);
}

/** The site that a backup comes from may have sent or cancelled them since. */
export function scheduledBeforeRestore(ctx: Reader): Promise<StoredMailing[]> {
  return readMailings(ctx, sql`m.state = 'scheduled' and m.saved_at <= (select since from totem.site_state)`);
}

/** SQL condition on `people.outbox_message`. */
export function ofMailing(id: string): RawBuilder<boolean> {
  return sql`mailing_id = ${id}`;
}

/** The same for those that will not leave by themselves, if they have failed. */
export function givenUpIn(id: string): RawBuilder<boolean> {
  return sql`${ofMailing(id)} and not ${isDelayed}`;
}

export async function hasMailings({ db }: Pick<Ctx, 'db'>, mandate: Mandate): Promise<boolean> {
  return (
    (await sql`select from ${mailings} where ${readableBy([mandate])} limit 1`.execute(db)).rows.length > 0
  );
}

/** SQL: which of a mailing's counts a message is in. */
function outcomeAt(now: Date): RawBuilder<string> {
  return sql`case when state in ('sent', 'waiting') then state
    when state = 'sending' then case when next_attempt_at < ${interruptedBefore(now)} then 'failed' else 'waiting' end
    when failure is null or failure = any(${dropReasons}::text[]) then 'dropped' else 'failed' end`;
}

interface Outcome {
  readonly recipient: string;
  readonly outcome: 'sent' | 'waiting' | 'failed' | 'dropped';
  readonly failure: Failure | null;
}

/** Of each message of those of these mailings that the mandate may read, unless its recipient was erased. Cancelled ones come first. */
export async function listOutcomes(
  ctx: Reader,
  mandate: Mandate | null,
  ids: readonly string[],
): Promise<Outcome[]> {
  if (!mandate || ids.length === 0) return [];
  const { rows } = await sql<Outcome>`
    select lower(recipient) as recipient, ${outcomeAt(ctx.now())} as outcome, failure from people.outbox_message
    where recipient <> '' and mailing_id in (
      select m.id from ${mailings} where m.id = any(${ids.filter(isId)}::uuid[]) and ${readableBy([mandate])})
    order by outcome, recipient`.execute(ctx.db);
  return rows;
}

async function readCounted(
  ctx: Reader,
  which: RawBuilder<unknown>,
  content: RawBuilder<unknown>,
): Promise<CountedMailing[]> {
  const { rows } = await sql<CountedMailing>`
    select ${columns}, ${content} as content, counts.* from ${mailings}, lateral (
      select count(*) filter (where outcome = 'sent')::int as sent, count(*) filter (where outcome = 'waiting')::int as waiting,
        count(*) filter (where outcome = 'failed')::int as failed, count(*) filter (where outcome = 'dropped')::int as dropped,
        case when m.list_title is not null then count(*) filter (where unsubscribed)::int end as unsubscribed,
        coalesce(array_agg(distinct failure) filter (where failure = any(${dropReasons}::text[])), '{}') as reasons
      from (select unsubscribed, failure, ${outcomeAt(ctx.now())} as outcome
        from people.outbox_message where mailing_id = m.id) as message) as counts
    where ${which} order by m.state in ('queued', 'paused'), coalesce(m.send_at, m.saved_at) desc, m.id desc`.execute(
    ctx.db,
  );
  return rows;
}

/** Without their texts. Those that have not left come first. */
export function listMailings(ctx: Reader, mandates: readonly Mandate[]): Promise<CountedMailing[]> {
  return readCounted(ctx, readableBy(mandates), sql`null`);
}

export async function findMailing(
  ctx: Reader,
  mandate: Mandate | null,
  id: string,
): Promise<CountedMailing | null> {
  if (!mandate || !isId(id)) return null;
  return (await readCounted(ctx, sql`m.id = ${id} and ${readableBy([mandate])}`, sql`m.content`))[0] ?? null;
}
