import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { readSharedPapers } from '../agenda/papers.queries.ts';
import type { SharedPapers } from '../agenda/papers.rules.ts';
import { fictitiousAssemblies } from '../assemblies/queries.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { copiesRule } from '../law/dated-law.rules.ts';
import type { NoticeType, OpenTo, ProfileName } from '../law/profile.rules.ts';
import type { ConvocationTables, Venue } from '../model/convocation.tables.ts';
import type { SittingState } from '../model/sitting-state.rules.ts';
import type { CalendarSitting } from './calendar.rules.ts';

/** An item as it was sent, with what everybody may read of it. */
export interface ConvenedItem extends SharedPapers {
  readonly itemId: string;
  /** Null where none was owed and none written. */
  readonly note: string | null;
  readonly pieces: readonly {
    readonly id: string;
    readonly filename: string;
    readonly bytes: bigint;
    readonly sha256: string;
  }[];
  /** Where the item it takes up is read. */
  readonly carriedFrom: { readonly slug: string; readonly rank: number } | null;
}

/** How a sitting was convened: what the convocation said, and what it froze. Public, save behind closed doors. */
export interface Convocation {
  readonly id: string;
  readonly number: number;
  readonly profile: ProfileName;
  readonly openTo: OpenTo;
  readonly notice: NoticeType;
  readonly urgencyReason: string | null;
  readonly venue: Venue;
  readonly place: string;
  readonly followsSlug: string | null;
  /** The cancelled sitting that this one takes the place of. */
  readonly replacesSlug: string | null;
  readonly plannedAt: Date;
  readonly sentAt: Date;
  readonly clearDays: number;
  readonly requiredDays: number;
  readonly article: string;
  /** Canonical JSON of what was frozen. */
  readonly agenda: string;
  readonly agendaSha256: string;
  readonly members: number;
  readonly organisationId: string;
  /** The day of the first copy to the municipal councillors; null when none is recorded. */
  readonly copiedOn: string | null;
  /** In the order of the agenda that was sent. */
  readonly items: ReadonlyMap<string, ConvenedItem>;
  readonly ruling: {
    readonly outcome: 'accepted' | 'postponed_in_part' | 'postponed';
    readonly account: string;
    readonly at: Date;
  } | null;
}

/** Is a copy due to the municipal councillors of member communes (L5211-40-2 CGCT)? */
export function owesCopy({ openTo, profile, plannedAt }: Convocation): boolean {
  return openTo === 'everybody' && copiesRule(profile, civilDay(plannedAt)) !== null;
}

/** The convocation of a sitting, or null when nobody was convened (a rehearsal, a draft). */
export async function findConvocation(ctx: Pick<Ctx, 'db'>, sittingId: string): Promise<Convocation | null> {
  const db = ctx.db.withTables<ConvocationTables>();
  const row = await db
    .selectFrom('council.convocation as convocation')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'convocation.assembly_id')
    .leftJoin('council.sitting as follows', 'follows.id', 'convocation.follows')
    .leftJoin('council.sitting_plan as plan', 'plan.sitting_id', 'convocation.sitting_id')
    .leftJoin('council.sitting as replaced', 'replaced.id', 'plan.replaces')
    .leftJoin('council.urgency_ruling as ruling', 'ruling.sitting_id', 'convocation.sitting_id')
    .selectAll('convocation')
    .select([
      'assembly.open_to',
      'assembly.organisation_id',
      'follows.slug as follows_slug',
      'replaced.slug as replaces_slug',
      'ruling.outcome',
      'ruling.account',
      'ruling.at as ruled_at',
    ])
    .select(({ selectFrom }) =>
      selectFrom('council.convocation_sending as sending')
        .select(({ fn }) => fn.countAll<bigint>().as('members'))
        .whereRef('sending.convocation_id', '=', 'convocation.id')
        .whereRef('sending.at', '=', 'convocation.sent_at')
        .as('members'),
    )
    .select(({ selectFrom }) =>
      selectFrom('council.convocation_copy as copy')
        .select(({ fn }) => fn.min('copy.sent_on').as('first'))
        .whereRef('copy.convocation_id', '=', 'convocation.id')
        .as('copied_on'),
    )
    .where('convocation.sitting_id', '=', sittingId)
    .executeTakeFirst();
  if (!row) return null;
  const { outcome, account, ruled_at: ruledAt } = row;
  return {
    id: row.id,
    number: row.number,
    profile: row.profile,
    openTo: row.open_to,
    notice: row.notice,
    urgencyReason: row.urgency_reason,
    venue: row.venue,
    place: row.place,
    followsSlug: row.follows_slug,
    replacesSlug: row.replaces_slug,
    plannedAt: row.planned_at,
    sentAt: row.sent_at,
    clearDays: row.clear_days,
    requiredDays: row.required_days,
    article: row.article,
    agenda: row.agenda,
    agendaSha256: row.agenda_sha256,
    members: Number(row.members ?? 0),
    organisationId: row.organisation_id,
    copiedOn: row.copied_on,
    items: await convenedItems(ctx, sittingId),
    ruling:
      outcome !== null && account !== null && ruledAt !== null ? { outcome, account, at: ruledAt } : null,
  };
}

async function convenedItems(
  ctx: Pick<Ctx, 'db'>,
  sittingId: string,
): Promise<ReadonlyMap<string, ConvenedItem>> {
  const db = ctx.db.withTables<ConvocationTables>();
  const rows = await db
    .selectFrom('council.item as item')
    .innerJoin('council.convened_item as convened', 'convened.item_id', 'item.id')
    .leftJoin('council.item as origin', 'origin.id', 'item.carried_from')
    .leftJoin('council.sitting as before', 'before.id', 'origin.sitting_id')
    .leftJoin('council.draft_item as draft', 'draft.id', 'item.id')
    .select(['item.id', 'convened.note', 'before.slug', 'origin.rank'])
    .select(plainParts('convened', 'item.id').as('plain'))
    .where('item.sitting_id', '=', sittingId)
    .orderBy('draft.rank')
    .execute();
  const pieces = await db
    .selectFrom('council.convened_piece as piece')
    .innerJoin('council.item as item', 'item.id', 'piece.item_id')
    .selectAll('piece')
    .where('item.sitting_id', '=', sittingId)
    .orderBy('piece.rank')
    .execute();
  const papersOf = await readSharedPapers(
    ctx.db,
    rows.map((row) => row.id),
  );
  const byItem = Map.groupBy(pieces, (piece) => piece.item_id);
  return new Map(
    rows.map((row) => [
      row.id,
      {
        ...papersOf(row.id),
        itemId: row.id,
        note: row.note && asMarkdown(row.note, row.plain?.['text']),
        carriedFrom: row.slug !== null && row.rank !== null ? { slug: row.slug, rank: row.rank } : null,
        pieces: (byItem.get(row.id) ?? []).map((piece) => ({
          id: piece.piece_id,
          filename: piece.filename,
          bytes: piece.bytes,
          sha256: piece.sha256,
        })),
      },
    ]),
  );
}

/**
 * The explanatory note that members received with the convocation (L2121-12 CGCT), as minutes name it, by id of item. In
 * French: it is the reference of a French paper.
 */
export async function readConvenedNotes(
  given: ReadDb,
  sittingId: string,
): Promise<ReadonlyMap<string, string>> {
  const rows = await given
    .withTables<ConvocationTables>()
    .selectFrom('council.convened_item as convened')
    .innerJoin('council.item as item', 'item.id', 'convened.item_id')
    .innerJoin('council.convocation as convocation', 'convocation.sitting_id', 'item.sitting_id')
    .select(['convened.item_id', 'convened.note_version', 'convocation.number', 'convocation.sent_on'])
    .where('item.sitting_id', '=', sittingId)
    .execute();
  return new Map(
    rows.map((row) => [
      row.item_id,
      (row.note_version === null
        ? 'Sans note explicative (L2121-12 CGCT) : point inscrit'
        : `Note explicative de synthèse (version ${row.note_version}) jointe`) +
        ` à la convocation n° ${row.number} du ${formatPartialDate(row.sent_on, 'fr')}`,
    ]),
  );
}

/** The sitting prepared in the place of a cancelled one; a draft is for those who prepare it only. */
export interface Replacement {
  readonly slug: string;
  readonly state: SittingState;
  readonly plannedAt: Date | null;
}

export async function findReplacement(
  ctx: Pick<Ctx, 'db'>,
  sitting: { readonly id: string },
): Promise<Replacement | null> {
  const row = await ctx.db
    .withTables<ConvocationTables>()
    .selectFrom('council.sitting_plan as plan')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'plan.sitting_id')
    .select(['sitting.slug', 'sitting.state', 'sitting.planned_at as plannedAt'])
    .where('plan.replaces', '=', sitting.id)
    .executeTakeFirst();
  return row ?? null;
}

/**
 * Convened sittings: one by its slug, those of today and after, or all; the nearest first. Neither drafts nor what is held
 * behind closed doors are among them.
 */
export async function calendarSittings(
  ctx: Pick<Ctx, 'db' | 'now' | 'council'>,
  which: { readonly slug: string } | 'coming' | 'all',
): Promise<CalendarSitting[]> {
  const db = ctx.db.withTables<ConvocationTables>();
  let query = db
    .selectFrom('council.convocation as convocation')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'convocation.sitting_id')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'convocation.assembly_id')
    .select(['sitting.id', 'sitting.slug', 'sitting.title_fr', 'sitting.title_en', 'assembly.name'])
    .select(['convocation.place', 'convocation.planned_at', 'convocation.sent_at'])
    .leftJoin('council.sitting_cancellation as gone', 'gone.sitting_id', 'sitting.id')
    .select(['convocation.assembly_id', 'gone.at as gone_at', 'gone.reason as gone_why'])
    .where('assembly.open_to', '=', 'everybody')
    .orderBy('convocation.planned_at')
    .orderBy('sitting.slug');
  if (typeof which === 'string')
    query = query.where('assembly.organisation_id', '=', ctx.council?.id ?? null);
  if (which === 'coming') query = query.where('convocation.sitting_on', '>=', civilDay(ctx.now()));
  else if (which !== 'all') query = query.where('sitting.slug', '=', which.slug);
  const rows = await query.execute();
  if (rows.length === 0) return [];
  const ids = rows.map((row) => row.id);
  const items = await db
    .selectFrom('council.item')
    .select(['sitting_id', 'rank', 'title_fr', 'title_en'])
    .where('sitting_id', 'in', ids)
    .orderBy('rank')
    .execute();
  const closings = await db
    .selectFrom('council.sitting_transition')
    .select(['sitting_id', 'event', 'at'])
    .where('sitting_id', 'in', ids)
    .where('to_state', '=', 'closed')
    .execute();
  const fictitious = await fictitiousAssemblies(ctx.db);
  return rows.map((row) => {
    const closing = closings.find((one) => one.sitting_id === row.id);
    return {
      id: row.id,
      slug: row.slug,
      title: titleSaid(row.title_fr, row.title_en),
      assembly: row.name,
      members: fictitious.has(row.assembly_id) ? 'fictitious' : 'real',
      place: row.place,
      plannedAt: row.planned_at,
      sentAt: row.sent_at,
      cancelled:
        row.gone_at !== null && row.gone_why !== null ? { at: row.gone_at, reason: row.gone_why } : null,
      items: items
        .filter((item) => item.sitting_id === row.id)
        .map((item) => ({ rank: item.rank, title: titleSaid(item.title_fr, item.title_en) })),
      closed: closing
        ? { at: closing.at, held: closing.event === 'record_lack_of_quorum' ? 'not_held' : 'held' }
        : null,
    };
  });
}
