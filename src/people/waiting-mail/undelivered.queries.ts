// Whether a request reached its recipient. See docs/reference/extending.md#a-request-whose-mail-fails.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { dropReasons } from './rules.ts';

/**
 * SQL condition on the outbox's message `m`: it was refused or given up, or it left for an address that its sender's organisation
 * knows to be invalid, as after a bounce.
 */
export const neverArrives: RawBuilder<boolean> = sql`(m.state = 'given_up' and m.failure is distinct from 'unconfirmed'
  or m.state = 'sent' and exists (select from people.mail_refusal as refusal
    where refusal.organisation_id = coalesce((select organisation_id from people.mandate where id = m.mandate_id), m.organisation_id)
      and refusal.status = 'dead' and refusal.address_hash = encode(sha256(convert_to(lower(m.recipient), 'UTF8')), 'hex')))`;

/**
 * By record, when its last mail on this topic was queued, if that mail reaches none of its recipients. A message that Totem dropped
 * counts only if the record has no other.
 */
export async function undeliveredAbout(
  ctx: Pick<Ctx, 'db'>,
  topic: string,
  ids: readonly string[],
): Promise<Map<string, Date>> {
  if (ids.length === 0) return new Map();
  const { rows } = await sql<{ id: string; queuedAt: Date }>`
    select asked.id, last.created_at as "queuedAt" from unnest(${ids}::text[]) as asked (id)
    join lateral (select m.created_at, ${neverArrives} as has_failed from people.outbox_message as m
      where m.about @> jsonb_build_array(jsonb_build_object('topic', ${topic}::text, 'id', asked.id))
      order by (m.failure = any(${dropReasons}::text[])) is true, m.created_at desc, has_failed limit 1) as last
      on last.has_failed`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.queuedAt]));
}
