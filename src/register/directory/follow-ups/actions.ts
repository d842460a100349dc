// Each action is one line of the history of changes, and answers its id: null when nothing changed. The journal names nobody.
import { type RawBuilder, sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { those } from '#kit/http/route-line.ts';
import { holdValues } from '#register/actors/actors/values.queries.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import { ownedActor } from '#register/actors/core/territory.queries.ts';
import type { ChangedCell } from '#register/actors/fields/change.rules.ts';
import { storeOwnChange } from '#register/actors/fields/history.actions.ts';
import { noteJson } from '#register/community/contacts/note-history.actions.ts';

const editors = those(registerPermissions, 'actor.edit');
const subject = 'register/contacts';

type Closed = 'FOLLOW_UP_CLOSED';
export type Changed<Refusal = never> = Promise<Result<string | null, Refusal | Repeated>>;

export type FollowUpChange =
  { readonly isDone: true } | { readonly dueOn: string } | { readonly ownerId: string | null };

interface NewNote {
  readonly body: string;
  readonly contactId: string | null;
  readonly dueOn: string | null;
  readonly ownerId: string | null;
}

function change<Refusal = never>(
  ctx: Ctx,
  event: string,
  once: string,
  write: (tx: Tx) => Promise<Result<readonly ChangedCell[], Refusal>>,
): Changed<Refusal> {
  return runAction<string | null, Refusal>(ctx, {
    allowed: editors,
    once,
    events: { event, subject },
    work: async (tx) => {
      await holdValues(tx);
      const cells = await write(tx);
      if (!cells.ok) return cells;
      const changed = cells.value.filter((cell) => cell.before !== cell.value);
      return ok(await storeOwnChange(tx, ctx, changed));
    },
  });
}

function assignment(ctx: Ctx, wanted: FollowUpChange): RawBuilder<unknown> {
  if ('dueOn' in wanted) return sql`due_on = ${wanted.dueOn}::date`;
  if ('ownerId' in wanted) return sql`owner_id = ${wanted.ownerId}::uuid`;
  return sql`done_on = ${civilDay(ctx.now())}::date`;
}

/** Those that are no longer open are left as they are. */
async function updateOpen(
  tx: Tx,
  ctx: Ctx,
  ids: readonly string[],
  wanted: FollowUpChange,
): Promise<ChangedCell[]> {
  const { rows } = await sql<ChangedCell>`
    update register.note as r set ${assignment(ctx, wanted)} from register.note as earlier
    where earlier.id = r.id and r.id = any(${ids}::uuid[]) and ${ownedActor(ctx, 'r.actor_id')}
      and r.due_on is not null and r.done_on is null and r.deleted_at is null
    returning r.actor_id as "actorId", 'noteEdited' as key, r.id as "recordId",
      ${noteJson('earlier')} as before, ${noteJson('r')} as value`.execute(tx);
  return rows;
}

async function insertNotes(
  tx: Tx,
  ctx: Ctx,
  actorIds: readonly string[],
  { body, contactId, dueOn, ownerId }: NewNote,
): Promise<ChangedCell[]> {
  const given = actorIds.map((actorId) => ({ id: newId(ctx.now()), actorId }));
  const { rows } = await sql<ChangedCell>`
    insert into register.note as r (id, actor_id, noted_on, body, contact_id, mandate_id, due_on, owner_id)
    select given.id, given."actorId", ${civilDay(ctx.now())}::date, ${body}::text,
      (select id from register.contact where id = ${contactId}::uuid), ${ctx.author.mandateId}::uuid,
      ${dueOn}::date, ${dueOn === null ? null : ownerId}::uuid
    from jsonb_to_recordset(${rowsAsJson(given)}::jsonb) as given (id uuid, "actorId" uuid)
    returning r.actor_id as "actorId", 'noteAdded' as key, r.id as "recordId", null as before,
      ${noteJson('r')} as value`.execute(tx);
  return rows;
}

/** Ticks off, postpones or reassigns follow-ups. */
export function changeFollowUps(
  ctx: Ctx,
  ids: readonly string[],
  wanted: FollowUpChange,
  once: string,
): Changed<Closed> {
  return change<Closed>(ctx, 'follow_ups.changed', once, async (tx) => {
    const cells = await updateOpen(tx, ctx, ids, wanted);
    return cells.length > 0 || 'isDone' in wanted ? ok(cells) : refuse('FOLLOW_UP_CLOSED');
  });
}

/** Adds the same follow-up to organisations that the caller has read in its own territory. */
export function planFollowUps(
  ctx: Ctx,
  actorIds: readonly string[],
  note: Omit<NewNote, 'contactId'>,
  once: string,
): Changed {
  return change(ctx, 'follow_ups.planned', once, async (tx) =>
    ok(await insertNotes(tx, ctx, actorIds, { ...note, contactId: null })),
  );
}

/** Adds a note, which may be the next follow-up, and ticks this one off. The note is kept even if a colleague has just done so. */
export function logCall(
  ctx: Ctx,
  followUp: { readonly id: string; readonly actorId: string },
  note: NewNote,
  once: string,
): Changed {
  return change(ctx, 'note.saved', once, async (tx) =>
    ok([
      ...(await insertNotes(tx, ctx, [followUp.actorId], note)),
      ...(await updateOpen(tx, ctx, [followUp.id], { isDone: true })),
    ]),
  );
}

export function switchMorningMail(
  ctx: Ctx,
  personId: string,
  isOff: boolean,
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: editors,
    once,
    events: { event: 'follow_up_mail.switched', subject },
    work: async (tx) => {
      await sql`insert into register.follow_up_mail (person_id, is_off) values (${personId}, ${isOff})
        on conflict (person_id) do update set is_off = excluded.is_off`.execute(tx);
      return ok(null);
    },
  });
}
