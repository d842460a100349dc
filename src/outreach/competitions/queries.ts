import { corrected } from '#evidence/public.ts';
import { readAwards, readCalls, standings } from '#funding/public.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mayWrite } from '../core/access.rules.ts';
import { type Competition, ledgerCount, type Tie } from '../core/model.rules.ts';
import type { OutreachTables } from '../core/tables.ts';

export async function listCompetitions(ctx: Ctx, options?: { withdrawn: true }) {
  const rows = await ctx.db
    .withTables<OutreachTables>()
    .selectFrom('outreach.competition')
    .selectAll()
    .orderBy('slug')
    .execute();
  return corrected(ctx, 'outreach/competition', rows, (one) => one.slug, options);
}

/** With `withdrawn`, the competition and its counts are found even if withdrawn. */
export async function findCompetition(
  { ctx, today }: ActionContext,
  slug = '',
  options?: { withdrawn: true },
): Promise<Competition | null> {
  const row = (await listCompetitions(ctx, options)).find((one) => one.slug === slug);
  if (!row) return null;
  const call = (await readCalls(ctx)).find((one) => one.id === row.call_id) ?? null;
  const awards = call ? await readAwards(ctx, (one) => one.id === call.id) : [];
  const rows = await ctx.db
    .withTables<OutreachTables>()
    .selectFrom('outreach.stage_count')
    .select(['id', 'stage', 'unit', 'value', 'as_of as asOf', 'source', 'replaces'])
    .where('competition', '=', slug)
    .orderBy('unit')
    .orderBy('seq')
    .execute();
  const standing = await corrected(ctx, 'outreach/stage_count', rows, (one) => one.id, options);
  const typed = standing.map((one) => ({
    ...one,
    isCorrected: rows.some((next) => next.replaces === one.id),
  }));
  return { ...row, call, awards, counts: call ? [ledgerCount(awards, today), ...typed] : typed };
}

/** What this person may tie a competition to. */
export async function competitionTies(hand: ActionContext): Promise<Tie[]> {
  const calls = (await readCalls(hand.ctx)).filter(
    (one) => one.purpose === 'competition' && mayWrite(hand, one),
  );
  return [
    ...calls.map((call) => ({ id: call.id, title: call.title, standing: call.envelope.standing, call })),
    ...(mayWrite(hand) ? standings : []).map((standing) => ({ id: null, title: null, standing })),
  ];
}
