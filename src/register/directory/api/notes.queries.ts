import { type RawBuilder, sql } from 'kysely';
import type { Page, PageRequest } from '#kit/api/paging.ts';
import { isId } from '#kit/base/ids.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { contactIsKept, type Note } from '#register/community/contacts/queries.ts';

export interface NoteRow extends Omit<Note, 'slug' | 'actorName' | 'mandateId'> {
  readonly author: string | null;
  readonly owner: string | null;
}

const followUpStates = {
  none: sql`r.due_on is null`,
  open: sql`r.due_on is not null and r.done_on is null`,
  done: sql`r.done_on is not null`,
};
export type FollowUpState = keyof typeof followUpStates;

const columns = sql`r.id, a.id as "actorId", r.noted_on::text as "notedOn", r.body, r.contact_id as "contactId",
  (select p.name from people.mandate as m join people.person as p on p.id = m.person_id where m.id = r.mandate_id) as author,
  r.due_on::text as "dueOn", r.owner_id as "ownerId", (select name from people.person where id = r.owner_id) as owner,
  r.done_on::text as "doneOn"`;

function fromNotes(ctx: Reader): RawBuilder<unknown> {
  return sql`from register.note as r join register.actor as origin on origin.id = r.actor_id
    join register.actor as a on a.id = coalesce(origin.survivor_id, origin.id)
    where ${owned(ctx, 'a')} and r.deleted_at is null and ${contactIsKept}`;
}

export async function findNote(ctx: Reader, id: string): Promise<NoteRow | null> {
  const { rows } = await sql<NoteRow>`select ${columns} ${fromNotes(ctx)} and r.id = ${id}`.execute(ctx.db);
  return rows[0] ?? null;
}

interface NoteFilters {
  readonly actorIds: readonly string[] | undefined;
  readonly followUp: FollowUpState | undefined;
}

export async function notePage(
  ctx: Reader,
  { actorIds, followUp }: NoteFilters,
  { after, limit, only }: PageRequest,
): Promise<Page<NoteRow>> {
  const conditions = [
    actorIds &&
      sql`r.actor_id = any(${actorIds}::uuid[] || array(select id from register.actor where survivor_id = any(${actorIds}::uuid[])))`,
    followUp && followUpStates[followUp],
    only && sql`r.id = any(${[...only]}::uuid[])`,
  ];
  const matching = sql.join([fromNotes(ctx), ...conditions.filter((one) => one !== undefined)], sql` and `);
  const isLater = after === null ? sql`true` : sql`r.id > ${isId(after) ? after : null}::uuid`;
  const counted = await sql<{ total: number }>`select count(*)::int as total ${matching}`.execute(ctx.db);
  const { rows } = await sql<NoteRow>`
    select ${columns} ${matching} and ${isLater} order by r.id limit ${limit + 1}`.execute(ctx.db);
  const last = rows.length > limit ? (rows[limit - 1]?.id ?? null) : null;
  return { items: rows.slice(0, limit), total: counted.rows[0]?.total ?? 0, last };
}

/** The id of the one among these people who has this id or this e-mail address. */
export async function personAmong(
  { db }: Reader,
  ids: readonly string[],
  name: string,
): Promise<string | null> {
  const { rows } = await sql<{ id: string }>`select id from people.person
    where id = any(${ids}::uuid[]) and ${name.trim().toLowerCase()} in (id::text, email)`.execute(db);
  return rows[0]?.id ?? null;
}
