import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

export async function isMorningMailOff({ db }: Reader, personId: string | null): Promise<boolean> {
  const { rows } =
    await sql`select from register.follow_up_mail where person_id = ${personId}::uuid and is_off`.execute(db);
  return rows.length > 0;
}

export async function territoriesWithDueFollowUps({ db }: Reader, today: string): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select distinct a.territory_id as id from register.note as r join register.actor as a on a.id = r.actor_id
    where r.due_on <= ${today}::date and r.done_on is null and r.deleted_at is null order by 1`.execute(db);
  return rows.map((row) => row.id);
}

/** What a form needs of the follow-up that it names, which may have been ticked off since the page was drawn. */
export interface NamedFollowUp {
  readonly id: string;
  readonly actorId: string;
  readonly contactId: string | null;
  readonly dueOn: string;
}

export async function findFollowUp(ctx: Reader, id: string): Promise<NamedFollowUp | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<NamedFollowUp>`
    select r.id, r.actor_id as "actorId", coalesce(r.due_on, r.noted_on)::text as "dueOn",
      (select id from register.contact where id = r.contact_id and deleted_at is null) as "contactId"
    from register.note as r join register.actor as a on a.id = r.actor_id
    where r.id = ${id} and ${owned(ctx, 'a')}`.execute(ctx.db);
  return rows[0] ?? null;
}

/** What a change did to its first note. */
export interface NoteChange {
  readonly actorName: string;
  readonly isAdded: boolean;
  readonly dueOn: string | null;
  readonly isDone: boolean;
  readonly isUndone: boolean;
  /** The undo left something that had changed again. */
  readonly hasSkipped: boolean;
}

export async function findNoteChange(ctx: Reader, id: string): Promise<NoteChange | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<NoteChange>`
    select a.name as "actorName", cell ->> 'key' = 'noteAdded' as "isAdded",
      (cell ->> 'value')::jsonb ->> 'due_on' as "dueOn", (cell ->> 'value')::jsonb ->> 'done_on' is not null as "isDone",
      c.undone_at is not null as "isUndone", jsonb_array_length(c.skipped) > 0 as "hasSkipped"
    from register.change as c cross join lateral (select c.cells -> 0 as cell) as first
    join register.actor as a on a.id = register.survivor((cell ->> 'actorId')::uuid)
    where c.id = ${id} and ${owned(ctx, 'c')} and cell ->> 'key' in ('noteAdded', 'noteEdited')`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
}

/** By note, the mandate that ticked it off. It is known for as long as the history of changes is kept. */
export async function closingMandates(
  { db }: Pick<Reader, 'db'>,
  notes: readonly { readonly id: string; readonly actorId: string }[],
): Promise<Map<string, string>> {
  if (notes.length === 0) return new Map();
  const ids = notes.map((note) => note.id);
  const { rows } = await sql<{ id: string; mandateId: string }>`
    select distinct on (1) cell ->> 'recordId' as id, c.mandate_id as "mandateId"
    from register.actor_change as own join register.change as c on c.id = own.change_id
    cross join jsonb_array_elements(own.cells) as cell
    where own.actor_id = any(${notes.map((note) => note.actorId)}::uuid[]
        || array(select actor_id from register.note where id = any(${ids}::uuid[])))
      and c.undone_at is null and cell ->> 'recordId' = any(${ids}::text[])
      and case when cell ->> 'key' = 'noteEdited' then (cell ->> 'value')::jsonb ->> 'done_on' is not null
        and (cell ->> 'before')::jsonb ->> 'done_on' is null end
    order by 1, c.rank desc`.execute(db);
  return new Map(rows.map((row) => [row.id, row.mandateId]));
}
