import { piecesOf } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { fictitiousAssemblies } from '../assemblies/queries.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { NoticeType } from '../law/profile.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { Draft, DraftItem } from '../model/draft.rules.ts';

/** Where the pieces of an item are filed. */
export function pieceSubject(itemId: string): string {
  return `council/item/${itemId}`;
}

/** A sitting that a secretariat prepares, or prepared, with its agenda; null when it was not made that way. */
export async function readDraft(db: ReadDb, slug: string): Promise<Draft | null> {
  const row = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.sitting as sitting')
    .innerJoin('council.sitting_plan as plan', 'plan.sitting_id', 'sitting.id')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .leftJoin('council.sitting as follows', 'follows.id', 'plan.follows')
    .select(['sitting.id', 'sitting.slug', 'sitting.state', 'sitting.planned_at'])
    .select(['sitting.title_fr', 'sitting.title_en', 'follows.slug as follows_slug'])
    .select(['plan.notice', 'plan.venue', 'plan.place', 'plan.urgency_reason', 'plan.follows'])
    .select(['assembly.id as assembly_id', 'assembly.name', 'assembly.organisation_id', 'assembly.profile'])
    .select('assembly.open_to')
    .where('sitting.slug', '=', slug)
    .executeTakeFirst();
  if (!row) return null;
  return {
    id: row.id,
    slug: row.slug,
    state: row.state,
    titleFr: row.title_fr,
    titleEn: row.title_en,
    plannedAt: present(row.planned_at, 'a prepared sitting has a date'),
    notice: row.notice,
    venue: row.venue,
    place: row.place,
    urgencyReason: row.urgency_reason,
    follows: row.follows && row.follows_slug ? { id: row.follows, slug: row.follows_slug } : null,
    assembly: {
      id: row.assembly_id,
      name: row.name,
      organisationId: row.organisation_id,
      profile: row.profile,
      openTo: row.open_to,
    },
    items: await readDraftItems(db, row.id),
  };
}

async function readDraftItems(db: ReadDb, sittingId: string): Promise<DraftItem[]> {
  const rows = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.draft_item')
    .selectAll()
    .where('sitting_id', '=', sittingId)
    .where('rank', 'is not', null)
    .orderBy('rank')
    .execute();
  if (rows.length === 0) return [];
  const ids = rows.map((row) => row.id);
  const notes = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.item_note')
    .selectAll()
    .select(plainParts('note', 'item_id', 'version').as('plain'))
    .where('item_id', 'in', ids)
    .orderBy('version')
    .execute();
  const byItem = Map.groupBy(notes, (note) => note.item_id);
  const items: DraftItem[] = [];
  for (const row of rows) {
    const pieces = await piecesOf({ db }, pieceSubject(row.id));
    items.push({
      id: row.id,
      rank: present(row.rank, 'only ranked items were asked for'),
      titleFr: row.title_fr,
      titleEn: row.title_en,
      object: row.object,
      rapporteur: row.rapporteur,
      subject: row.subject,
      matterCode: row.matter_code,
      kind: row.kind,
      post: row.post,
      posts: row.posts,
      nature: row.nature,
      budgetSentOn: row.budget_sent_on,
      carriedFrom: row.carried_from,
      notes: (byItem.get(row.id) ?? []).map(({ version, text, at, plain }) => ({
        version,
        text: asMarkdown(text, plain?.['text']),
        at,
      })),
      pieces: pieces
        .filter((piece) => piece.withdrawal === null)
        .map(({ id, filename, bytes, mediaType, sha256 }) => ({ id, filename, bytes, mediaType, sha256 })),
    });
  }
  return items;
}

export interface PreparedLine {
  readonly slug: string;
  readonly title: Said;
  readonly plannedAt: Date | null;
}

/** The sittings that this organisation's secretariat prepares, the nearest first. Nobody else is shown them. */
export async function listPrepared(
  ctx: Pick<Ctx, 'db'>,
  organisationId: string | null,
): Promise<PreparedLine[]> {
  if (organisationId === null) return [];
  const rows = await ctx.db
    .withTables<ConvocationTables>()
    .selectFrom('council.sitting as sitting')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .select(['sitting.slug', 'sitting.title_fr', 'sitting.title_en', 'sitting.planned_at'])
    .where('assembly.organisation_id', '=', organisationId)
    .where('sitting.state', '=', 'drafted')
    .orderBy('sitting.planned_at')
    .orderBy('sitting.slug')
    .execute();
  return rows.map((row) => ({
    slug: row.slug,
    title: titleSaid(row.title_fr, row.title_en),
    plannedAt: row.planned_at,
  }));
}

/** One convocation as its assembly's register holds it (L2121-10 CGCT). */
export interface RegisterLine {
  readonly number: number;
  readonly slug: string;
  readonly title: Said;
  readonly assembly: string;
  readonly members: number;
  readonly standing: 'fictitious' | 'real';
  readonly notice: NoticeType;
  readonly plannedAt: Date;
  readonly sentAt: Date;
  readonly clearDays: number;
  readonly requiredDays: number;
  readonly agendaSha256: string;
  /** Null unless the sitting was cancelled since. */
  readonly cancelledAt: Date | null;
}

/** The register of convocations, the last one first. Public. */
export async function listConvocations(ctx: Pick<Ctx, 'db' | 'council'>): Promise<RegisterLine[]> {
  const rows = await ctx.db
    .withTables<ConvocationTables>()
    .selectFrom('council.convocation as convocation')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'convocation.sitting_id')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'convocation.assembly_id')
    .leftJoin('council.convocation_sending as sending', (join) =>
      join
        .onRef('sending.convocation_id', '=', 'convocation.id')
        .onRef('sending.at', '=', 'convocation.sent_at'),
    )
    .leftJoin('council.sitting_cancellation as gone', 'gone.sitting_id', 'sitting.id')
    .select(['convocation.number', 'convocation.notice', 'convocation.planned_at', 'convocation.sent_at'])
    .select(['convocation.clear_days', 'convocation.required_days', 'convocation.agenda_sha256'])
    .select(['convocation.assembly_id', 'gone.at as gone_at'])
    .select(['sitting.slug', 'sitting.title_fr', 'sitting.title_en', 'assembly.name'])
    .select(({ fn }) => fn.count<bigint>('sending.id').as('members'))
    .where('assembly.open_to', '=', 'everybody')
    .where('assembly.organisation_id', '=', ctx.council?.id ?? null)
    .groupBy(['convocation.id', 'sitting.id', 'assembly.id', 'gone.sitting_id'])
    .orderBy('convocation.sent_at', 'desc')
    .orderBy('convocation.number', 'desc')
    .execute();
  const fictitious = await fictitiousAssemblies(ctx.db);
  return rows.map((row) => ({
    number: row.number,
    slug: row.slug,
    title: titleSaid(row.title_fr, row.title_en),
    assembly: row.name,
    standing: fictitious.has(row.assembly_id) ? 'fictitious' : 'real',
    notice: row.notice,
    plannedAt: row.planned_at,
    sentAt: row.sent_at,
    clearDays: row.clear_days,
    requiredDays: row.required_days,
    members: Number(row.members),
    agendaSha256: row.agenda_sha256,
    cancelledAt: row.gone_at,
  }));
}
