import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import type { Tx } from '#kit/db/database.ts';
import type { IndicatorEntry } from '../core/forms.rules.ts';
import { indicatorSlug, type Owner } from '../core/owner.rules.ts';
import type { EvidenceTables } from '../core/tables.ts';

interface NewIndicator {
  readonly id: string;
  readonly slug: string;
  readonly name: Said;
  readonly definition: Said;
  readonly unit: Said;
}

/** The id of the series at this address; made, and listed after the others, when there is none. */
export async function enterIndicator(
  tx: Tx,
  { id, slug, name, definition, unit }: NewIndicator,
): Promise<string> {
  const db = tx.withTables<EvidenceTables>();
  await db
    .insertInto('evidence.indicator')
    .values({
      id,
      slug,
      rank: 10_000,
      ...columnsOf({ name, definition, unit, reading: 'series', note: null }),
    })
    .onConflict((conflict) => conflict.column('slug').where('owner_id', 'is', null).doNothing())
    .execute();
  const known = await db
    .selectFrom('evidence.indicator')
    .select('id')
    .where('slug', '=', slug)
    .where('owner_id', 'is', null)
    .executeTakeFirstOrThrow();
  return known.id;
}

/** Adds an indicator to those of an organisation; its slug is unique there (`indicator_slug`). */
export async function addIndicator(
  tx: Tx,
  indicator: IndicatorEntry & { id: string; slug: string; ownerId: string | undefined; rank?: number },
): Promise<void> {
  const { id, slug, ownerId, rank = 1000 } = indicator;
  await tx
    .withTables<EvidenceTables>()
    .insertInto('evidence.indicator')
    .values({ id, slug, rank, owner_id: ownerId, ...columnsOf(indicator) })
    .execute();
}

export async function updateIndicator(tx: Tx, id: string, entry: IndicatorEntry): Promise<void> {
  await tx
    .withTables<EvidenceTables>()
    .updateTable('evidence.indicator')
    .set(columnsOf(entry))
    .where('id', '=', id)
    .execute();
}

type Columns = Omit<EvidenceTables['evidence.indicator'], 'id' | 'slug' | 'rank' | 'owner_id'>;

function columnsOf({ name, definition, unit, reading, note }: IndicatorEntry): Columns {
  return {
    reading,
    name_fr: name.fr,
    name_en: name.en,
    definition_fr: definition.fr,
    definition_en: definition.en,
    unit_fr: unit.fr,
    unit_en: unit.en,
    note_fr: note?.fr ?? null,
    note_en: note?.en ?? null,
  };
}

/** The id of an organisation's series of this name; made when there is none. */
export async function enterOwnIndicator(
  tx: Tx,
  owner: Owner,
  { id, name, definition, unit }: Omit<NewIndicator, 'slug'>,
): Promise<string> {
  const db = tx.withTables<EvidenceTables>();
  const slug = indicatorSlug(owner, name.fr);
  const columns = columnsOf({ name, definition, unit, reading: 'series', note: null });
  await db
    .insertInto('evidence.indicator')
    .values({ id, slug, rank: 1000, owner_id: owner.id, ...columns })
    .onConflict((conflict) => conflict.columns(['owner_id', 'slug']).doNothing())
    .execute();
  const known = await db
    .selectFrom('evidence.indicator')
    .select('id')
    .where('slug', '=', slug)
    .where('owner_id', '=', owner.id)
    .executeTakeFirstOrThrow();
  return known.id;
}

/** Does nothing to a figure that is already withdrawn. */
export async function withdrawFigureIfInForce(
  tx: Tx,
  { figureId, reason, at, by }: { figureId: string; reason: string; at: Date; by: string },
): Promise<void> {
  await tx
    .withTables<EvidenceTables>()
    .insertInto('evidence.figure_withdrawal')
    .values({ figure_id: figureId, reason, withdrawn_at: at, withdrawn_by: by })
    .onConflict((conflict) => conflict.doNothing())
    .execute();
}

/** Adds a copy of each of these withdrawn figures, in its place. */
export async function publishFiguresAgain(
  tx: Tx,
  ids: readonly string[],
  { at, by }: { at: Date; by: string },
): Promise<void> {
  for (const id of ids)
    await sql`insert into evidence.figure select copy.* from evidence.figure as f, jsonb_populate_record(f,
      ${JSON.stringify({ id: newId(at), replaces: id, added_at: at, added_by: by })}::jsonb) as copy where f.id = ${id}`.execute(
      tx,
    );
}
