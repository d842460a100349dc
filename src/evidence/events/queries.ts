import type { Ctx } from '#kit/context/ctx.ts';
import type { Source } from '../core/figure.rules.ts';
import { type EventEntry, inDateOrder } from '../core/forms.rules.ts';
import type { EvidenceTables } from '../core/tables.ts';
import { bothOrNull, sourcesById } from '../sources/queries.ts';

/** Something that happened. `at` is null when only bounds, or nothing, are known of its date. */
export interface TimelineEvent extends EventEntry {
  readonly id: string;
  readonly key: string;
  readonly sources: readonly Source[];
}

/** The events of a territory, named by its slug, in the order the sources allow: an undated one keeps its told place. */
export async function listEvents(ctx: Pick<Ctx, 'db'>, topic: string): Promise<TimelineEvent[]> {
  const db = ctx.db.withTables<EvidenceTables>();
  const rows = await db
    .selectFrom('evidence.event')
    .selectAll()
    .where('topic', '=', topic)
    .where('id', 'not in', db.selectFrom('evidence.event_withdrawal').select('event_id'))
    .orderBy('rank')
    .execute();
  if (rows.length === 0) return [];
  const [links, sources] = await Promise.all([
    db
      .selectFrom('evidence.event_source')
      .selectAll()
      .where(
        'event_id',
        'in',
        rows.map((row) => row.id),
      )
      .orderBy('rank')
      .execute(),
    sourcesById(ctx),
  ]);
  return inDateOrder(
    rows.map((row) => ({
      id: row.id,
      key: row.key,
      at: row.at,
      notBefore: row.not_before,
      notAfter: row.not_after,
      dateWords: bothOrNull(row.date_words_fr, row.date_words_en),
      dateMark: row.date_mark,
      title: { fr: row.title_fr, en: row.title_en },
      text: bothOrNull(row.text_fr, row.text_en),
      mark: row.mark,
      sources: links
        .filter((link) => link.event_id === row.id)
        .flatMap((link) => sources.get(link.source_id) ?? []),
    })),
  );
}
