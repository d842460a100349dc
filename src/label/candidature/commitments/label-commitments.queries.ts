// The commitments of a granted renewal are published and followed with those of its label.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { isGrantedRenewal } from '../candidatures/label-facts.queries.ts';
import { type DossierCommitment, dossierCommitments } from './status.queries.ts';

export interface GrantedRenewal {
  readonly id: string;
  readonly labelId: string;
  readonly grantedAt: Date;
}

/** Of one label, or of all. Oldest first. */
export async function grantedRenewals(
  ctx: Pick<Ctx, 'db'>,
  labelId: string | null = null,
): Promise<GrantedRenewal[]> {
  const { rows } = await sql<GrantedRenewal>`
    select c.id, r.renews as "labelId", t.at as "grantedAt"
    from label.renewal as r join label.candidature as c on c.id = r.candidature_id
    join label.candidature_transition as t on t.candidature_id = c.id and t.event = 'closed'
    where r.renews = coalesce(${labelId}::uuid, r.renews) and ${isGrantedRenewal('c')}
    order by t.at, c.id`.execute(ctx.db);
  return rows;
}

/** An application's commitments, published or not, then those of its granted renewals. */
export async function commitmentsWithRenewals(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<DossierCommitment[]> {
  const commitments = await dossierCommitments(ctx, candidatureId);
  for (const { id } of await grantedRenewals(ctx, candidatureId))
    commitments.push(...(await dossierCommitments(ctx, id)));
  return commitments;
}
