// Records what each side keeps confidential, so that later values follow it whoever enters them.
import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { readChoices, storedFigures, withMergedProfiles } from './queries.ts';
import { givesAway, measureAndYear, type Side } from './rules.ts';
import { storeFigureVisibility } from './visibility.actions.ts';

export interface Choice {
  readonly profileId: string;
  readonly side: Side;
  readonly subject: string;
  /** For a group that the company publishes. */
  readonly isPublic?: boolean | undefined;
  /** The import whose setting asked for it. */
  readonly importId?: string | null | undefined;
}

/** Returns how many were new or different. */
export async function storeChoices(tx: Tx, choices: readonly Choice[]): Promise<number> {
  if (choices.length === 0) return 0;
  const { rows } =
    await sql`insert into register.figure_choice as c (actor_id, side, subject, confidential, import_id)
    select distinct on (1, 2, 3) "profileId", side, subject, "isPublic" is not true, "importId"
    from jsonb_to_recordset(${JSON.stringify(choices)}::jsonb) as one ("profileId" uuid, side text, subject text, "isPublic" boolean, "importId" uuid)
    order by 1, 2, 3, 5 nulls first
    on conflict (actor_id, side, subject) do update set confidential = excluded.confidential, import_id = null
    where c.confidential <> excluded.confidential or c.import_id is not null and c.import_id is distinct from excluded.import_id
    returning 1`.execute(tx);
  return rows.length;
}

/** The side no longer keeps these subjects confidential. That publishes nothing by itself. */
export async function endChoices(
  tx: Tx,
  side: Side,
  ended: readonly { readonly actorId: string; readonly subject: string }[],
): Promise<void> {
  if (ended.length === 0) return;
  await sql`delete from register.figure_choice as c using register.actor as a
    where a.id = c.actor_id and ${withMergedProfiles(ended.map((one) => one.actorId))} and c.side = ${side}
      and coalesce(a.survivor_id, a.id) || c.subject in (select unnest(${ended.map((one) => one.actorId + one.subject)}::text[]))`.execute(
    tx,
  );
}

/** A stored value that a side has just hidden or published. */
export interface Decided extends Omit<Choice, 'subject'> {
  readonly id: string;
  readonly actorId: string;
}

const batchSize = 2_000;

/**
 * Records each hidden value's subject, and hides the figures that give it away. The team's choice ends once none of its values is
 * left, and a published value or the company's own has taken their place.
 */
export async function recordDecided(
  tx: Tx,
  all: readonly Decided[],
  author: { readonly mandateId: string | null; readonly at: Date },
): Promise<void> {
  const ownValues = (values: readonly Decided[]): Choice[] =>
    values
      .filter((one) => one.side === 'company' && !one.isPublic)
      .map((one) => ({ ...one, subject: one.id }));
  for (let from = 0; from < all.length; from += batchSize) {
    const decided = all.slice(from, from + batchSize);
    const actorIds = decided.map((one) => one.actorId);
    await storeChoices(tx, ownValues(decided));
    const stored = Map.groupBy(await storedFigures({ db: tx }, actorIds), (one) => one.actorId);
    const choices = await readChoices(tx, actorIds);
    const subjects: Choice[] = [];
    const revealing = new Map<string, Decided>();
    const ended: { actorId: string; subject: string }[] = [];
    for (const value of decided) {
      const { actorId, side, isPublic } = value;
      const own = stored.get(actorId) ?? [];
      const figure = own.find(({ id }) => id === value.id);
      if (!figure) continue;
      if (!isPublic) subjects.push({ ...value, subject: figure.subject });
      for (const { id } of isPublic ? [] : own.filter((one) => givesAway(one, figure)))
        revealing.set(id, { ...value, id });
      if (side === 'team' && !isPublic) continue;
      const keyOf = side === 'team' ? measureAndYear : String;
      for (const subject of choices.get(actorId)?.team ?? [])
        if (
          keyOf(subject) === keyOf(figure.subject) &&
          !own.some((one) => one.stands && one.hiddenBy === 'team' && one.subject === subject)
        )
          ended.push({ actorId, subject });
    }
    await storeFigureVisibility(tx, [...revealing.keys()], true, author);
    await endChoices(tx, 'team', ended);
    await storeChoices(tx, [...subjects, ...ownValues([...revealing.values()])]);
  }
}
