import type { Ctx } from '#kit/context/ctx.ts';
import type { InKind } from './rules.ts';
import type { InKindTables } from './tables.ts';

/** Both books, reversed rows included, oldest first. */
export async function readInKind(ctx: Pick<Ctx, 'db'>): Promise<InKind[]> {
  const rows = await ctx.db
    .withTables<InKindTables>()
    .selectFrom('funding.in_kind as given')
    .leftJoin('funding.in_kind_reversal as reversal', 'in_kind_id', 'id')
    .selectAll('given')
    .select(['reason', 'reversal.on_day as reversedOn'])
    .orderBy('given.on_day')
    .orderBy('id')
    .execute();
  return rows.map(({ id, standing, what, unit, method, act, reason, reversedOn, ...row }) => ({
    id,
    standing,
    giver: { name: row.giver_name, siret: row.giver_siret },
    beneficiary: {
      name: row.beneficiary_name,
      siret: row.beneficiary_siret,
      ...(row.beneficiary_rna && { rna: row.beneficiary_rna }),
    },
    what,
    quantity: Number(row.quantity),
    unit,
    method,
    valueCents: row.value_cents,
    day: row.on_day,
    act,
    awardId: row.award_id,
    evidence: { url: row.evidence_url, pieces: row.pieces },
    reversed: reason && reversedOn ? { day: reversedOn, reason } : null,
  }));
}
