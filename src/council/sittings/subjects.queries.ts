import type { Ctx } from '#kit/context/ctx.ts';
import type { InsideReader } from '../assemblies/closed-doors.rules.ts';
import { isExemption } from '../law/dated-law.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { ItemState } from '../model/item-state.rules.ts';
import type { CouncilTables, VoiceTables } from '../model/sitting.tables.ts';
import type { SittingState } from '../model/sitting-state.rules.ts';

/** Where a file stands on the agenda of a sitting, drafts included. */
export interface OnAgenda {
  readonly subject: string;
  readonly itemId: string;
  readonly rank: number;
  readonly sitting: {
    readonly id: string;
    readonly slug: string;
    readonly assemblyId: string;
    readonly organisationId: string;
    readonly state: SittingState;
    readonly plannedAt: Date | null;
    readonly draftedAt: Date;
  };
  /** `scheduled` while the sitting is prepared. */
  readonly state: ItemState;
  /** The quorum as it was found last; null while the item was never called. */
  readonly quorum: {
    readonly required: number;
    readonly present: number;
    readonly reached: 'reached' | 'not_reached';
  } | null;
  /** The note that members received; null before the convocation. */
  readonly note: string | null;
  /** Who is kept out of it: declared by the member, or known before the convocation. */
  readonly keptOut: readonly string[];
}

/**
 * Every agenda that these subjects (`label/candidature/<id>`) are or were on, the sitting drafted last first. Whom it is shown to
 * is the caller's business: drafts and closed doors included.
 */
export async function agendasOf(
  ctx: Pick<Ctx, 'db'>,
  subjects: readonly string[],
): Promise<readonly OnAgenda[]> {
  if (subjects.length === 0) return [];
  const db = ctx.db.withTables<ConvocationTables>();
  const rows = await db
    .selectFrom('council.draft_item as draft')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'draft.sitting_id')
    .innerJoin('council.sitting_plan as plan', 'plan.sitting_id', 'sitting.id')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .leftJoin('council.item as item', 'item.id', 'draft.id')
    .leftJoin('council.convened_item as convened', 'convened.item_id', 'draft.id')
    .select(['draft.id', 'draft.subject', 'draft.rank', 'item.state as item_state', 'convened.note'])
    .select(['sitting.id as sitting_id', 'sitting.slug', 'sitting.state', 'sitting.planned_at'])
    .select(['plan.drafted_at', 'assembly.id as assembly_id', 'assembly.organisation_id'])
    .where('draft.subject', 'in', subjects)
    .where('draft.rank', 'is not', null)
    .orderBy('plan.drafted_at', 'desc')
    .orderBy('draft.rank')
    .execute();
  const ids = rows.map((row) => row.id);
  const quorums = await lastQuorums(ctx, ids);
  const keptOut = await keptOutOf(ctx, ids);
  return rows.flatMap((row) =>
    row.subject === null || row.rank === null
      ? []
      : [
          {
            ...{ subject: row.subject, itemId: row.id, rank: row.rank, note: row.note },
            sitting: {
              ...{ id: row.sitting_id, slug: row.slug, state: row.state, plannedAt: row.planned_at },
              ...{ draftedAt: row.drafted_at, assemblyId: row.assembly_id },
              organisationId: row.organisation_id,
            },
            state: row.item_state ?? 'scheduled',
            quorum: quorums.get(row.id) ?? null,
            keptOut: keptOut(row.id),
          },
        ],
  );
}

async function lastQuorums(
  ctx: Pick<Ctx, 'db'>,
  ids: readonly string[],
): Promise<ReadonlyMap<string, NonNullable<OnAgenda['quorum']>>> {
  if (ids.length === 0) return new Map();
  const rows = await ctx.db
    .withTables<ConvocationTables>()
    .selectFrom('council.quorum_snapshot')
    .select(['item_id', 'required', 'present', 'reached'])
    .where('item_id', 'in', ids)
    .distinctOn('item_id')
    .orderBy('item_id')
    .orderBy('at', 'desc')
    .orderBy('id', 'desc')
    .execute();
  return new Map(rows.map(({ item_id, ...quorum }) => [item_id, quorum]));
}

/** By item: the last declaration of each seat counts; known ones, until the convocation declares them. */
async function keptOutOf(
  ctx: Pick<Ctx, 'db'>,
  ids: readonly string[],
): Promise<(itemId: string) => readonly string[]> {
  if (ids.length === 0) return () => [];
  const db = ctx.db.withTables<ConvocationTables>();
  const declared = await db
    .selectFrom('council.recusal as recusal')
    .innerJoin('council.seat as seat', 'seat.id', 'recusal.seat_id')
    .select(['recusal.item_id', 'recusal.seat_id', 'recusal.kind', 'seat.person_id'])
    .where('recusal.item_id', 'in', ids)
    .distinctOn(['recusal.item_id', 'recusal.seat_id'])
    .orderBy('recusal.item_id')
    .orderBy('recusal.seat_id')
    .orderBy('recusal.number', 'desc')
    .execute();
  const known = await db
    .selectFrom('council.known_interest as known')
    .innerJoin('council.seat as seat', 'seat.id', 'known.seat_id')
    .select(['known.item_id', 'known.seat_id', 'seat.person_id'])
    .where('known.item_id', 'in', ids)
    .execute();
  return (itemId) => {
    const said = declared.filter((one) => one.item_id === itemId);
    const lifted = new Set(
      said.filter((one) => one.kind === 'withdrawn' || isExemption(one.kind)).map((one) => one.seat_id),
    );
    const all = [...said, ...known.filter((one) => one.item_id === itemId)];
    return [...new Set(all.filter((one) => !lifted.has(one.seat_id)).map((one) => one.person_id))];
  };
}

/**
 * The files (`label/candidature/<id>`) that a member behind closed doors may follow: those on an agenda they were convened to,
 * save what an interest ever kept them out of. Asked by person, never by file: what they may not follow costs nothing more.
 */
export async function followedSubjects(
  ctx: Pick<Ctx, 'db'>,
  { organisationId, personId }: InsideReader,
): Promise<readonly string[]> {
  const rows = await ctx.db
    .withTables<CouncilTables & VoiceTables>()
    .selectFrom('council.item as item')
    .innerJoin('council.sitting as sitting', 'sitting.id', 'item.sitting_id')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .innerJoin('council.seat as seat', 'seat.assembly_id', 'assembly.id')
    .select('item.subject')
    .distinct()
    .where('assembly.organisation_id', '=', organisationId)
    .where('assembly.open_to', '=', 'members')
    .where('seat.person_id', '=', personId)
    .where('seat.ends_on', 'is', null)
    .where((where) =>
      where.not(
        where.exists(
          where
            .selectFrom('council.recusal as kept')
            .innerJoin('council.item as other', 'other.id', 'kept.item_id')
            .innerJoin('council.seat as own', 'own.id', 'kept.seat_id')
            .select('kept.id')
            .whereRef('other.subject', '=', 'item.subject')
            .where('own.person_id', '=', personId),
        ),
      ),
    )
    .execute();
  return rows.flatMap((row) => row.subject ?? []);
}
