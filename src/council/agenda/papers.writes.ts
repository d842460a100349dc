import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import type { ItemSlides } from './papers.rules.ts';

/** Makes the last version of an item's text public. */
export async function shareText(
  tx: Tx,
  itemId: string,
  when: 'with_notice' | 'later',
  at: Date,
): Promise<void> {
  await sql`insert into council.shared_text (item_id, version, with_notice, at)
    select item_id, version, ${when === 'with_notice'}, ${at} from council.item_text
    where item_id = ${itemId} order by version desc limit 1`.execute(tx);
}

/** Replaces an item's slides, or removes them. They are private until the clerk says otherwise. */
export async function storeSlides(tx: Tx, itemId: string, slides: ItemSlides | undefined): Promise<void> {
  await sql`delete from council.item_slides where item_id = ${itemId}`.execute(tx);
  if (!slides) return;
  const { subject, deck, note, articles } = slides;
  await sql`insert into council.item_slides (item_id, subject, deck, note, articles, is_public)
    values (${itemId}, ${subject}, ${JSON.stringify(deck)}::text::jsonb, ${note}, ${articles}, false)`.execute(
    tx,
  );
}

export async function setSlidesPublic(tx: Tx, itemId: string, isPublic: boolean): Promise<void> {
  await sql`update council.item_slides set is_public = ${isPublic} where item_id = ${itemId}`.execute(tx);
}
