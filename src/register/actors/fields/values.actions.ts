import { sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { copyInto, copyLine } from '#kit/db/bulk-copy.ts';
import type { Tx } from '#kit/db/database.ts';
import { type CellValue, sameValue, valueList } from '#kit/fields/field.ts';
import { planEdit, shownFacts } from '../actors/edit-plan.rules.ts';
import { subdomains } from '../actors/subdomains.queries.ts';
import { enterFacts, type NewFact, showValues, withdrawValues } from '../actors/values.actions.ts';
import { holdValues, standingValues } from '../actors/values.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { visibilityKey } from '../core/visibility.rules.ts';
import type { FieldContent } from '../model/actor-fields.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import { isShippedKey } from '../model/shipped-fields.rules.ts';
import { teamSource } from '../sources/rules.ts';
import { communeContent } from './parse.rules.ts';
import { actorFields, type FieldEdit, storedActors } from './queries.ts';
import { storeVisibility } from './visibility.actions.ts';

export interface FieldAuthor<MandateId = string> {
  /** The mandate: `viewer.acting`. The upgrade has none. */
  readonly acting: { readonly id: MandateId; readonly organisationName: string };
  readonly at: Date;
  /** Without one, the source is the team's own entry on that day. */
  readonly source?: ImportSource;
}

/** An edit that changed something. Writing `before` undoes it. */
export interface FieldChange extends FieldEdit {
  readonly before: CellValue;
}

/**
 * Gives actors these values, which come from `parse` or `read`, so that they are the ones shown. Returns the edits that changed
 * something; of two edits of one cell, the last counts. The caller checks the permission and `editFaults`, and writes the journal
 * entry, which may name keys but no value or label. An actor or a field that the territory does not have is a programming error.
 */
export async function writeFields(
  tx: Tx,
  { territory }: Pick<Reader, 'territory'>,
  edits: readonly FieldEdit[],
  author: FieldAuthor<string | null>,
): Promise<FieldChange[]> {
  if (edits.length === 0) return [];
  await holdValues(tx);
  const reader = { db: tx, territory };
  const fields = new Map((await actorFields(reader)).map((field) => [field.key, field]));
  const stored = await storedActors(
    reader,
    { ids: [...new Set(edits.map((edit) => edit.actorId))] },
    edits.map((edit) => edit.key),
  );
  const actors = new Map(stored.map((actor) => [actor.id, actor]));
  const cells = new Map(edits.map((edit) => [`${edit.actorId} ${edit.key}`, edit]));
  const changes = [...cells.values()].flatMap(({ actorId, key, value }): FieldChange[] => {
    const field = present(fields.get(key), 'an edit names a field of the territory');
    const actor = present(actors.get(actorId), 'an edit names an actor of the territory');
    const before = field.read(actor);
    const after = field.read({ ...actor, values: { [key]: value?.length ? value : null } });
    // A required field cannot be emptied, even by undoing back to a kind that was removed since.
    return sameValue(before, after) || (field.required && after === null)
      ? []
      : [{ actorId, key, before, value: after }];
  });
  await writeChanges(tx, reader, changes, author);
  return changes;
}

/** The writing half of `writeFields`, for a caller that holds the lock and has compared each value with what `read` gives. */
export async function writeChanges(
  tx: Tx,
  { territory }: Pick<Reader, 'territory'>,
  changes: readonly FieldEdit[],
  author: FieldAuthor<string | null>,
): Promise<void> {
  await writeShipped(
    tx,
    { db: tx, territory },
    changes.filter(({ key }) => isShippedKey(key)),
    author,
  );
  const own = changes.flatMap((change) => {
    if (change.key !== 'kind')
      return isShippedKey(change.key) || change.key === visibilityKey ? [] : [change];
    return [{ ...change, value: change.value?.includes('.') ? change.value : null }];
  });
  await writeOwnValues(tx, own, author);
  await storeVisibility(
    tx,
    changes.filter(({ key }) => key === visibilityKey),
    author.at,
  );
}

async function writeShipped(
  tx: Tx,
  reader: Reader,
  edits: readonly FieldEdit[],
  { acting, at, source: cited }: FieldAuthor<string | null>,
): Promise<void> {
  if (edits.length === 0) return;
  const source = cited ?? teamSource(acting.organisationName, civilDay(at));
  const own = edits.some(({ key }) => key === 'domains') ? await subdomains(reader) : [];
  const sectors = new Map(own.map(({ code, content }) => [code, content]));
  const contentOf = (key: string, value: string): FieldContent => {
    if (key === 'commune') return communeContent(value);
    if (key === 'kind') return value.split('.')[0] ?? value;
    return (key === 'domains' && sectors.get(value)) || value;
  };
  const byActor = Map.groupBy(edits, (edit) => edit.actorId);
  const facts: NewFact[] = [];
  const withdrawn: string[] = [];
  for (const [actorId, standing] of await standingValues(tx, [...byActor.keys()])) {
    const wanted = new Map(shownFacts(standing));
    for (const { key, value } of byActor.get(actorId) ?? [])
      if (isShippedKey(key))
        wanted.set(
          key,
          valueList(value).map((one) => contentOf(key, one)),
        );
    const plan = planEdit(standing, wanted, { sourceId: '', mark: source.mark, readOn: source.readOn });
    for (const { field, content } of plan.entered)
      facts.push({ id: newId(at), actorId, field, content, source });
    for (const { id } of plan.withdrawn) withdrawn.push(id);
  }
  const lost = await withdrawValues(tx, withdrawn, acting.id, at);
  if (facts.length > 0) await enterFacts(tx, facts, { mandateId: acting.id, at, shown: 'pinned' });
  if (lost.length > 0)
    await showValues(
      tx,
      lost.map((one) => one.actorId),
    );
}

/** Stores values of own columns and own kinds as they are, unchecked. */
export async function writeOwnValues(
  tx: Tx,
  edits: readonly FieldEdit[],
  { acting, at }: FieldAuthor<string | null>,
): Promise<void> {
  if (edits.length === 0) return;
  const rows = JSON.stringify(
    edits.map(({ actorId, key, value }) => ({ actor_id: actorId, field: key, value })),
  );
  // An emptied cell keeps a row only to hide the value of a profile that was merged into this one.
  await sql`with given as (
      select one.*, one.value is not null or exists (select from register.actor as a join register.own_value as v on v.actor_id = a.id
        where a.survivor_id = one.actor_id and v.field = one.field) as kept
      from jsonb_to_recordset(${rows}::jsonb) as one (actor_id uuid, field text, value jsonb)
    ), emptied as (
      delete from register.own_value as v using given where not given.kept and v.actor_id = given.actor_id and v.field = given.field
    )
    insert into register.own_value (actor_id, field, value, at, mandate_id)
    select actor_id, field, value, ${at}::timestamptz, ${acting.id}::uuid from given where kept
    on conflict (actor_id, field) do update set value = excluded.value, at = excluded.at, mandate_id = excluded.mandate_id`.execute(
    tx,
  );
  await sql`select register.note_actors(${edits.map((edit) => edit.actorId)}::uuid[])`.execute(tx);
}

/** `writeOwnValues` for actors that this transaction has just created, which have no value to replace. */
export async function addOwnValues(
  tx: Tx,
  edits: readonly FieldEdit[],
  { acting, at }: FieldAuthor,
): Promise<void> {
  const time = at.toISOString();
  const lines = edits
    .filter(({ value }) => value !== null)
    .map(({ actorId, key, value }) => copyLine([actorId, key, JSON.stringify(value), time, acting.id]));
  if (lines.length > 0)
    await copyInto(tx, 'register.own_value (actor_id, field, value, at, mandate_id)', lines.join(''));
}
