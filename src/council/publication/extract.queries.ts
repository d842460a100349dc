import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { readTexts } from '../agenda/papers.queries.ts';
import { readFullRecord } from '../minutes/full-record.queries.ts';
import type { FullRecord } from '../minutes/minutes.rules.ts';
import { readRecord } from '../minutes/queries.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RecordTables } from '../model/deliberation.tables.ts';
import type { SavedText } from '../model/resolution-text.rules.ts';
import { findSitting } from '../sittings/sitting.queries.ts';
import { type ExtractContent, type ExtractDetails, extractDetails } from './extract.rules.ts';

export async function readText(db: ReadDb, itemId: string): Promise<SavedText | null> {
  return (await readTexts(db, [itemId])).get(itemId) ?? null;
}

export async function isItemPublished(db: ReadDb, itemId: string): Promise<boolean> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.deliberation as d')
    .innerJoin('council.act_publication as p', 'p.deliberation_id', 'd.id')
    .select('d.id')
    .where('d.item_id', '=', itemId)
    .executeTakeFirst();
  return row !== undefined;
}

/** What all the extracts of a sitting share. */
export interface HeldRecord {
  readonly record: FullRecord;
}

export async function readHeldRecord(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<HeldRecord | null> {
  const sitting = await findSitting(ctx, slug);
  if (!sitting) return null;
  const record = await readRecord(ctx.db, sitting.id, civilDay(ctx.now()));
  return { record: await readFullRecord(ctx.db, record) };
}

/** Null for a deliberation that no sitting held here made. */
export async function readExtractDetails(
  ctx: Pick<Ctx, 'db' | 'now'>,
  act: Deliberation,
  known?: HeldRecord,
): Promise<ExtractDetails | null> {
  const held = known ?? (act.sitting && (await readHeldRecord(ctx, act.sitting.slug)));
  const item = held?.record.sitting.items.find((one) => one.rank === act.sitting?.rank);
  if (!held || !item) return null;
  // The text is read again: it may have been saved since `known` was.
  return extractDetails({ ...held.record, texts: await readTexts(ctx.db, [item.id]) }, item);
}

/** What the last file issued says. Null before publication, until a corrected file is issued, and for older publications. */
export async function readIssuedContent(db: ReadDb, act: Deliberation): Promise<Said<ExtractContent> | null> {
  const row = await db
    .withTables<RecordTables>()
    .selectFrom('council.extract_content')
    .select('content')
    .where('deliberation_id', '=', act.id)
    .where('corrections', '=', act.corrections?.length ?? 0)
    .executeTakeFirst();
  return row ? (JSON.parse(row.content) as Said<ExtractContent>) : null;
}
