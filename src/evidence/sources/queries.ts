import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Source } from '../core/figure.rules.ts';
import { type Owners, ownedBy, ownersShown, type ScopedCtx } from '../core/owner.queries.ts';
import type { EvidenceTables } from '../core/tables.ts';

type SourceRow = EvidenceTables['evidence.source'];

/** Every source by its id: there are tens of them, and each is cited many times. */
export async function sourcesById(
  ctx: Pick<Ctx, 'db'>,
  owners?: Owners,
): Promise<ReadonlyMap<string, Source>> {
  const rows = await ctx.db
    .withTables<EvidenceTables>()
    .selectFrom('evidence.source')
    .selectAll()
    .where(ownedBy(owners))
    .orderBy('publisher')
    .orderBy('key')
    .execute();
  return new Map(rows.map((row) => [row.id, sourceOf(row)]));
}

/** The territory's sources, by publisher; every source when no territory is given. */
export async function listSources(ctx: ScopedCtx): Promise<Source[]> {
  return [...(await sourcesById(ctx, ctx.territory && (await ownersShown(ctx)))).values()];
}

function sourceOf(row: SourceRow): Source {
  return {
    id: row.id,
    key: row.key,
    publisher: row.publisher,
    title: { fr: row.title_fr, en: row.title_en },
    url: row.url,
    ...(row.internal && { internal: true }),
    published: row.published,
    note: bothOrNull(row.note_fr, row.note_en),
  };
}

/** Two columns that are null together (a check says so) as one thing said in both languages. */
export function bothOrNull(fr: string | null, en: string | null): Said | null {
  return fr === null || en === null ? null : { fr, en };
}

/** A source with how many statements rest on it. */
export interface SourceUse {
  readonly source: Source;
  readonly figures: number;
  readonly commitments: number;
  readonly events: number;
}

/** The territory's sources, by publisher, with what cites it: figures, commitments (and what happened to them), events. */
export async function listSourceUses(ctx: ScopedCtx): Promise<SourceUse[]> {
  const db = ctx.db.withTables<EvidenceTables>();
  const published = db.selectFrom('evidence.commitment_publication').select('commitment_id');
  const [sources, figures, made, happened, events] = await Promise.all([
    listSources(ctx),
    db.selectFrom('evidence.figure').select('source_id').execute(),
    db.selectFrom('evidence.commitment').select('source_id').where('id', 'in', published).execute(),
    db
      .selectFrom('evidence.commitment_event')
      .select('source_id')
      .where('commitment_id', 'in', published)
      .execute(),
    db
      .selectFrom('evidence.event_source')
      .select('source_id')
      .where('event_id', 'not in', db.selectFrom('evidence.event_withdrawal').select('event_id'))
      .execute(),
  ]);
  return sources.map((source) => {
    const citing = (rows: readonly { source_id: string | null }[]) =>
      rows.filter((row) => row.source_id === source.id).length;
    return {
      source,
      figures: citing(figures),
      commitments: citing(made) + citing(happened),
      events: citing(events),
    };
  });
}
