import { type Commitment, commitmentsOf } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { OutcomeName } from '../law/outcome.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type { ItemState } from '../model/item-state.rules.ts';
import type { CouncilTables, DebateTables } from '../model/sitting.tables.ts';
import { readCorrections } from '../sittings/corrections.queries.ts';
import { asVotedBy, resolutionsOf } from './pledges.rules.ts';

/** An amendment as the record of the deliberation lists it. */
export interface AmendmentResult {
  readonly number: number;
  readonly title: Said;
  readonly text: string;
  readonly state: ItemState;
  /** Null when it was not voted. */
  readonly outcome: OutcomeName | null;
  readonly prose: Said | null;
}

/** The amendments to the text of a deliberation, with their results: they make no deliberation of their own. */
export async function amendmentsOf(
  ctx: Pick<Ctx, 'db'>,
  deliberationId: string,
): Promise<readonly AmendmentResult[]> {
  const rows = await ctx.db
    .withTables<CouncilTables & DebateTables & DeliberationTables>()
    .selectFrom('council.deliberation as deliberation')
    .innerJoin('council.amendment as amendment', 'amendment.parent_id', 'deliberation.item_id')
    .innerJoin('council.item as item', 'item.id', 'amendment.item_id')
    .leftJoin('council.vote as vote', (join) =>
      join.onRef('vote.item_id', '=', 'item.id').on('vote.state', '=', 'proclaimed'),
    )
    .leftJoin('council.proclamation as result', 'result.vote_id', 'vote.id')
    .select(['amendment.number', 'amendment.text', 'item.title_fr', 'item.title_en', 'item.state'])
    .select(['item.sitting_id', 'result.vote_id', 'result.outcome', 'result.prose_fr', 'result.prose_en'])
    .where('deliberation.id', '=', deliberationId)
    .orderBy('amendment.number')
    .execute();
  const corrections = await readCorrections(ctx.db, ...new Set(rows.map((row) => row.sitting_id)));
  const corrected = corrections.flatMap((one) => one.votes ?? []);
  return rows.map((row) => ({
    number: row.number,
    title: titleSaid(row.title_fr, row.title_en),
    text: row.text,
    state: row.state,
    // An amendment is no nomination: it elects nobody.
    outcome: row.outcome === 'appointed' || row.outcome === 'not_appointed' ? null : row.outcome,
    prose:
      corrected.findLast((one) => one.id === row.vote_id)?.proclamation?.prose ??
      (row.prose_fr === null || row.prose_en === null ? null : { fr: row.prose_fr, en: row.prose_en }),
  }));
}

/**
 * What the assembly promised in a deliberation: the commitments attached to it, and those of its subject that the assembly
 * itself took. What others promised for the same candidature is not the council's.
 */
export async function promisesOf(ctx: Pick<Ctx, 'db'>, deliberation: Deliberation): Promise<Commitment[]> {
  const { id, subject } = deliberation;
  const own = await commitmentsOf(ctx, `council/deliberation/${id}`);
  const around = subject === null ? [] : await commitmentsOf(ctx, subject);
  const voted = resolutionsOf(around, [deliberation]);
  const cites = (one: Commitment): boolean =>
    voted.has(one.id) || one.events.some((event) => event.resolutionId === id);
  // What a team still prepares is not public: the page of a deliberation must not tell it first.
  return [...own, ...around.filter(cites)]
    .filter((one) => one.publishedAt !== null)
    .map((one) => asVotedBy(one, id));
}

/** Whether this deliberation had a majority in the room and was not adopted because it failed the recount. */
export async function failedRecount(ctx: Pick<Ctx, 'db'>, deliberationId: string): Promise<boolean> {
  const row = await ctx.db
    .withTables<DeliberationTables>()
    .selectFrom('council.deliberation as d')
    .innerJoin('council.proclamation as p', 'p.vote_id', 'd.vote_id')
    .select('p.reason')
    .where('d.id', '=', deliberationId)
    .executeTakeFirst();
  return row?.reason === 'failed_recount';
}
