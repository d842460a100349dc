import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { SavedText } from '../model/resolution-text.rules.ts';
import type { ItemSlides, SharedPapers, SharedText } from './papers.rules.ts';

/** The last version of each item's text. */
export async function readTexts(
  db: ReadDb,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, SavedText>> {
  if (itemIds.length === 0) return new Map();
  const rows = await db
    .withTables<RecordTables>()
    .selectFrom('council.item_text')
    .selectAll()
    .distinctOn('item_id')
    .where('item_id', 'in', itemIds)
    .orderBy('item_id')
    .orderBy('version', 'desc')
    .execute();
  return new Map(rows.map(({ item_id, ...text }) => [item_id, text]));
}

/** Answers a function that gives each of these items' papers. */
export async function readSharedPapers(
  db: ReadDb,
  itemIds: readonly string[],
): Promise<(itemId: string) => SharedPapers> {
  const texts = await sql<SharedText & { id: string }>`
    select item_id as id, version, '' as report, visas, recitals, articles, shared.at, with_notice as "withNotice"
    from council.shared_text as shared join council.item_text using (item_id, version)
    where item_id = any(${itemIds}::uuid[]) order by version`.execute(db);
  const slides = await sql<{ id: string }>`
    select item_id as id from council.item_slides where is_public and item_id = any(${itemIds}::uuid[])`.execute(
    db,
  );
  return (itemId) => ({
    texts: texts.rows.filter(({ id }) => id === itemId),
    hasSlides: slides.rows.some(({ id }) => id === itemId),
  });
}

export async function sharedPapersOf(db: ReadDb, itemId: string): Promise<SharedPapers> {
  return (await readSharedPapers(db, [itemId]))(itemId);
}

/** Public or not. */
export async function findSlides(db: ReadDb, itemId: string): Promise<ItemSlides | undefined> {
  const { rows } = await sql<ItemSlides>`
    select subject, deck, note, articles from council.item_slides where item_id = ${itemId}`.execute(db);
  return rows[0];
}

/** Whether an earlier notice's item has the same draft, or the same slides, and the clerk kept them private or withdrew them. */
export async function withheldEarlier(
  db: ReadDb,
  itemId: string,
): Promise<Record<'text' | 'slides', boolean>> {
  const { rows } = await sql<{ kind: string }>`
    select 'text' as kind
    from (select * from council.item_text where item_id = ${itemId} order by version desc limit 1) as own
    join council.item_text as earlier using (at, visas, recitals, articles)
    join council.convened_item as convened on convened.item_id = earlier.item_id
    where not exists (select from council.shared_text where item_id = earlier.item_id and version >= earlier.version)
    union select 'slides' from council.item_slides as own
    join council.item_slides as earlier using (subject, deck)
    join council.convened_item as convened on convened.item_id = earlier.item_id
    where own.item_id = ${itemId} and not earlier.is_public`.execute(db);
  const kinds = rows.map(({ kind }) => kind);
  return { text: kinds.includes('text'), slides: kinds.includes('slides') };
}
