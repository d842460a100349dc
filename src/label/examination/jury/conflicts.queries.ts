import {
  type CandidatureIdentity,
  findConflicts,
  speaksOfCandidature,
  speaksOfExpert,
} from '#jury/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import { candidatureIdentities, type KnownExpert, knownExperts } from './identities.queries.ts';
import { givesAccess } from './jury.queries.ts';

/** Those of these dossiers that the next look would take from this expert: asked before one is shown to them (JRY-06). Writes nothing. */
export async function conflictedNow(
  ctx: Pick<Ctx, 'db' | 'now'>,
  expertId: string,
  candidatureIds: readonly string[],
): Promise<ReadonlySet<string>> {
  if (candidatureIds.length === 0) return new Set();
  const own = (await knownExperts(ctx, [expertId])).filter((one) => one.id === expertId);
  const met = pairs(own, await candidatureIdentities(ctx, candidatureIds));
  const computed = met.filter(({ expert, identity }) => findConflicts(expert, identity).length > 0);
  return new Set([...computed, ...(await newlyDeclared(ctx, met))].map((one) => one.candidatureId));
}

export interface Met {
  readonly expert: KnownExpert;
  readonly candidatureId: string;
  readonly identity: CandidatureIdentity;
}

export function pairs(
  experts: readonly KnownExpert[],
  identities: ReadonlyMap<string, CandidatureIdentity>,
): Met[] {
  return experts.flatMap((expert) =>
    [...identities].map(([candidatureId, identity]) => ({ expert, candidatureId, identity })),
  );
}

/** Declarations name somebody in words: the pairs that each speaks of, and was not yet brought to. */
export async function newlyDeclared(ctx: Pick<Ctx, 'db'>, met: readonly Met[]) {
  const db = ctx.db.withTables<ExpertsTables>();
  const declarations = await db
    .selectFrom('label.conflict_declaration')
    .selectAll()
    .where('ended_at', 'is', null)
    .execute();
  const before = await db
    .withTables<JuryTables>()
    .selectFrom('label.declared_conflict as declared')
    .innerJoin('label.conflict as conflict', 'conflict.id', 'declared.conflict_id')
    .select(['declared.declaration_id', 'conflict.expert_id', 'conflict.candidature_id'])
    .execute();
  const done = new Set(before.map((one) => `${one.declaration_id} ${one.expert_id} ${one.candidature_id}`));
  return declarations.flatMap((one) =>
    met.flatMap(({ expert, candidatureId, identity }) => {
      const speaks =
        one.expert_id === null
          ? one.candidature_id === candidatureId && speaksOfExpert({ ...one, name: one.named }, expert)
          : one.expert_id === expert.id && speaksOfCandidature({ ...one, name: one.named }, identity);
      return speaks && !done.has(`${one.id} ${expert.id} ${candidatureId}`)
        ? [{ one, expert, candidatureId }]
        : [];
    }),
  );
}

/** Is this file entrusted to this expert today, with no conflict open between them? Nothing else lets an expert read it. */
export async function isEntrusted(
  ctx: Pick<Ctx, 'db' | 'now'>,
  expertId: string | null,
  candidatureId: string,
): Promise<boolean> {
  if (expertId === null) return false;
  const row = await ctx.db
    .withTables<JuryTables>()
    .selectFrom('label.assignment as assignment')
    .select('assignment.id')
    .where('assignment.expert_id', '=', expertId)
    .where('assignment.candidature_id', '=', candidatureId)
    .where(givesAccess)
    .executeTakeFirst();
  return row !== undefined && (await conflictedNow(ctx, expertId, [candidatureId])).size === 0;
}
