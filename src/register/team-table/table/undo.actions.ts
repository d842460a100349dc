import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { violatedConstraint } from '#kit/db/database-error.ts';
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import { found } from '#kit/http/stop.ts';
import {
  enterAgain,
  showValues,
  withdrawActors,
  withdrawValues,
} from '#register/actors/actors/values.actions.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { visibilityKey } from '#register/actors/core/visibility.rules.ts';
import { storeArchived } from '#register/actors/fields/archive.actions.ts';
import { addedActors, type CellPlace, effectOf } from '#register/actors/fields/change.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { writeFields } from '#register/actors/fields/values.actions.ts';
import { outgoingLinks } from '#register/actors/links/ends.queries.ts';
import { removeLinks } from '#register/actors/links/removal.actions.ts';
import { undoRecords } from '#register/community/contacts/history.actions.ts';
import { lockMemberships, revertMemberships } from '#register/community/memberships/actions.ts';
import { editors, openWriter, type Requester, type Writer, writeCells } from './change.actions.ts';
import type { ChangedCell } from './change.rules.ts';
import { fieldsByKey, linkedKeys } from './columns.rules.ts';
import { readEditedRows, readTableFields } from './rows.queries.ts';
import { cellsKeptHidden, withHiders } from './visibility/undo.queries.ts';

interface StoredChange {
  readonly at: Date;
  readonly mandateId: string;
  readonly cells: readonly ChangedCell[];
}

/** Undoes a change, apart from the cells that changed again since, which the change then names. Returns the cells undone. */
export function undoChange(
  requester: Requester,
  id: string,
): Promise<Result<readonly ChangedCell[], Repeated>> {
  return runAction<readonly ChangedCell[], Repeated>(requester.ctx, {
    allowed: editors,
    once: null,
    events: (cells) => [
      ...(cells.some((cell) => cell.key === 'membershipChanged')
        ? [{ event: 'memberships.undone', subject: 'register/memberships' }]
        : []),
      ...(cells.some((cell) => /^(contact|note)[A-Z]/.test(cell.key))
        ? [{ event: 'contacts.undone', subject: 'register/contacts' }]
        : []),
      { event: 'change.undone', subject: `register/change/${id}` },
    ],
    work: async (tx) => {
      const undone = found(await revertChange(await openWriter(tx, requester), id));
      return undone === 'undone' ? refuse({ field: null, code: 'ALREADY_DONE' }) : ok(undone);
    },
  });
}

/** The same inside a transaction. Null when there is no such change. Of one in several parts, only the first part's cells are returned. */
export async function revertChange(writer: Writer, id: string): Promise<ChangedCell[] | 'undone' | null> {
  const { rows } = await sql<{ isUndone: boolean; parts: string[] }>`
    select undone_at is not null as "isUndone",
      array(select p.id::text from register.change as p where p.part_of = change.id order by p.rank) as parts
    from register.change where id = ${isId(id) ? id : null}::uuid and part_of is null and ${owned(writer)}`.execute(
    writer.db,
  );
  const [change] = rows;
  if (!change || change.isUndone) return change ? 'undone' : null;
  const undone = await revertPart(writer, id);
  for (const part of change.parts) await revertPart(writer, part);
  return undone;
}

async function revertPart(writer: Writer, id: string): Promise<ChangedCell[]> {
  const { rows } = await sql<StoredChange>`
    select at, mandate_id as "mandateId", cells from register.change where id = ${id}::uuid`.execute(
    writer.db,
  );
  const [stored] = rows;
  if (!stored) return [];
  const change = { ...stored, cells: await withHiders(writer.db, stored.cells, stored.mandateId) };
  const undone = new Set([
    ...(await undoInBatches(writer, change)),
    ...(await undoRecords(writer.db, change.cells, writer)),
    ...(await undoMemberships(writer, id, change)),
  ]);
  const added = addedActors(change.cells);
  const skipped = change.cells
    .filter((cell) => !undone.has(cell) && (cell.key === 'added' || !added.has(cell.actorId)))
    .map(({ actorId, key }): CellPlace => ({ actorId, key }));
  await sql`update register.change set undone_at = ${writer.at}, undone_by = ${writer.acting.id},
    skipped = ${JSON.stringify(skipped)}::jsonb where id = ${id}::uuid`.execute(writer.db);
  return [...undone];
}

/**
 * Edited cells get their earlier value back, even in a profile archived since. An added organisation is removed, unless any of its
 * cells changed or another profile was merged into it.
 */
async function undoCells(writer: Writer, change: StoredChange): Promise<ChangedCell[]> {
  const edited = change.cells.filter((cell) => effectOf(cell) === 'edited');
  const byActor = Map.groupBy(edited, (cell) => cell.actorId);
  const added = addedActors(change.cells);
  const editedKeys = [...new Set(edited.map((cell) => cell.key))];
  // An added organisation is compared in every column.
  const keys = added.size > 0 ? undefined : editedKeys;
  const fields = fieldsByKey(await readTableFields(writer, keys), editedKeys);
  const actors = await readEditedRows(writer, [...byActor.keys()], keys ?? [...fields.keys()], {
    withArchived: true,
  });
  const isAsLeft = (actor: StoredActor, field: Field): boolean =>
    sameValue(
      field.read(actor),
      byActor.get(actor.id)?.find((cell) => cell.key === field.key)?.value ??
        (field.key === visibilityKey ? 'public' : null),
    );
  const followsEdit = (actor: StoredActor, field: Field): boolean =>
    !field.editable && (byActor.get(actor.id) ?? []).some((cell) => linkedKeys(cell.key).includes(field.key));
  const { rows: merges } = await sql<{ id: string }>`
    select merged_into as id from register.actor where merged_into = any(${[...added]}::uuid[])`.execute(
    writer.db,
  );
  const survivors = new Set(merges.map((row) => row.id));
  const hidden = await cellsKeptHidden(writer.db, edited, fields);
  const allowed = change.cells.filter((cell) => !hidden.has(cell));
  const undone = allowed.filter(({ actorId, key, before }) => {
    const [actor, field] = [actors.get(actorId), fields.get(key)];
    if (!actor) return false;
    if (key === 'added')
      return (
        !survivors.has(actorId) &&
        [...fields.values()].every((one) => followsEdit(actor, one) || isAsLeft(actor, one))
      );
    return !added.has(actorId) && field !== undefined && isAsLeft(actor, field) && fits(field, before);
  });
  const cells = undone.filter((cell) => cell.key !== 'added');
  await withdrawAdded(writer, [...addedActors(undone)]);
  const isListedSince = await listedSince(writer, change, cells);
  await restoreSources(writer, change, cells);
  await writeCells(
    { ...writer, isSilent: true, isUndo: true },
    cells
      .filter((cell) => !isListedSince(cell))
      .map((cell) => ({ ...cell, before: cell.value, value: cell.before })),
    writeFields,
  );
  return undone;
}

async function withdrawAdded({ db, at, acting }: Writer, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const linkIds = (await outgoingLinks(db, ids)).map(({ id }) => id);
  await removeLinks(db, linkIds, { mandateId: acting.id, at });
  await withdrawActors(db, ids, at);
}

const actorsAtOnce = 2000;

/** A change may concern a whole register, whose rows are too many to hold. One organisation's cells are undone together. */
async function undoInBatches(writer: Writer, change: StoredChange): Promise<ChangedCell[]> {
  const places = new Map<string, number>();
  const batches = Map.groupBy(change.cells, ({ actorId }) => {
    if (!places.has(actorId)) places.set(actorId, places.size);
    return Math.floor((places.get(actorId) ?? 0) / actorsAtOnce);
  });
  const undone: ChangedCell[][] = [];
  for (const cells of batches.values())
    undone.push(
      await undoCells(writer, { ...change, cells }),
      await undoStates(writer, { ...change, cells }),
    );
  return undone.flat();
}

/** An own column may have changed its type, or lost a choice, since it held this value. */
function fits(field: Field, value: CellValue): boolean {
  return !field.own || field.parse(field.show(value, 'fr'), 'fr').ok;
}

/** The cells in which the typed value hides one that a later import gave. Without the typed value, their sources decide. */
async function listedSince(
  { db }: Writer,
  { at, mandateId }: StoredChange,
  cells: readonly CellPlace[],
): Promise<(cell: CellPlace) => boolean> {
  if (cells.length === 0) return () => false;
  const standing = sql`select from register.field_value as v where v.actor_id = cell."actorId" and v.field = cell.key
    and not exists (select from register.value_withdrawal where value_id = v.id)`;
  const { rows } = await sql<CellPlace>`
    select "actorId", key from jsonb_to_recordset(${JSON.stringify(cells)}::jsonb) as cell ("actorId" uuid, key text)
    where exists (${standing} and v.import_id is not null and v.entered_at > ${at}::timestamptz)
      and exists (${standing} and v.import_id is null and v.entered_at = ${at}::timestamptz and v.mandate_id = ${mandateId}::uuid)`.execute(
    db,
  );
  const places = new Set(rows.map(({ actorId, key }) => `${actorId} ${key}`));
  return ({ actorId, key }) => places.has(`${actorId} ${key}`);
}

/** Withdraws what the change entered and brings back what it replaced, so that an earlier value keeps its own source. */
async function restoreSources(
  writer: Writer,
  change: StoredChange,
  cells: readonly CellPlace[],
): Promise<void> {
  if (cells.length === 0) return;
  const { db: tx, at, acting } = writer;
  const places = sql`jsonb_to_recordset(${JSON.stringify(cells)}::jsonb) as cell ("actorId" uuid, key text)`;
  const { rows } = await sql<{ id: string; actorId: string; isEntered: boolean }>`
    select v.id, v.actor_id as "actorId", w.value_id is null as "isEntered" from ${places}
    join register.field_value as v on v.actor_id = cell."actorId" and v.field = cell.key
    left join register.value_withdrawal as w on w.value_id = v.id
    where coalesce(w.at, v.entered_at) = ${change.at}::timestamptz
      and coalesce(w.mandate_id, v.mandate_id) = ${change.mandateId}::uuid and (w.value_id is not null or v.import_id is null)`.execute(
    tx,
  );
  if (rows.length === 0) return;
  const idsOf = (isEntered: boolean): string[] =>
    rows.filter((row) => row.isEntered === isEntered).map((row) => row.id);
  await withdrawValues(tx, idsOf(true), acting.id, at);
  await enterAgain(tx, idsOf(false), acting.id, at);
  await sql`insert into register.value_choice (id, actor_id, field, value_id, at, mandate_id)
    select distinct on (c.actor_id, c.field) gen_random_uuid(), c.actor_id, c.field, c.value_id, ${at}::timestamptz, ${acting.id}::uuid
    from ${places} join register.value_choice as c on c.actor_id = cell."actorId" and c.field = cell.key
    where not exists (select from register.value_withdrawal as w where w.value_id = c.value_id)
    order by c.actor_id, c.field, c.rank desc`.execute(tx);
  await showValues(
    tx,
    rows.map((row) => row.actorId),
  );
}

async function undoStates(writer: Writer, { cells }: StoredChange): Promise<ChangedCell[]> {
  const confirmed = cells.filter((cell) => cell.key === 'confirmed');
  await sql`insert into register.actor_confirmation_undone (confirmation_id, at, mandate_id)
    select unnest(${confirmed.map((cell) => cell.value)}::uuid[]), ${writer.at}::timestamptz, ${writer.acting.id}::uuid
    on conflict do nothing`.execute(writer.db);
  const archived = cells.filter((cell) => cell.key === 'archived');
  const changed = await storeArchived(
    writer,
    archived.map(({ actorId, before }) => ({ actorId, value: before })),
  );
  const ids = new Set(changed.map((cell) => cell.actorId));
  return [...confirmed, ...archived.filter((cell) => ids.has(cell.actorId))];
}

/** If a deleted membership was entered again since, all are left as they are. */
async function undoMemberships(writer: Writer, id: string, { cells }: StoredChange): Promise<ChangedCell[]> {
  const { db: tx } = writer;
  if (!cells.some((cell) => cell.key === 'membershipChanged')) return [];
  await lockMemberships(tx, writer);
  await sql`savepoint memberships`.execute(tx);
  const done = await revertMemberships(tx, writer, id).catch((error: unknown) => {
    if (violatedConstraint(error) === 'membership_once') return null;
    throw error;
  });
  if (done?.ok) return cells.filter((cell) => done.value.has(cell.recordId ?? ''));
  await sql`rollback to savepoint memberships`.execute(tx);
  return [];
}
