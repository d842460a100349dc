import type { Ctx } from '#kit/context/ctx.ts';
import type { ExpertsTables } from '../../model/jury.tables.ts';

/** A declaration in the words of who made it. Nothing says whether it met anybody. */
export interface Declared {
  readonly id: string;
  readonly named: string;
  readonly siren: string | null;
  readonly reason: string;
  readonly at: Date;
  readonly endedAt: Date | null;
}

/** What an expert, or the team of a candidature, declared: newest first. */
export async function declarationsOf(
  ctx: Pick<Ctx, 'db'>,
  side: { readonly expertId: string } | { readonly candidatureId: string },
): Promise<Declared[]> {
  return declarations(ctx)
    .where('expertId' in side ? 'expert_id' : 'candidature_id', '=', Object.values(side)[0] ?? '')
    .execute();
}

/**
 * Declarations in force that met nobody so far, among those of these experts and these candidatures: the office reads them, and imposes a
 * conflict where it recognises somebody.
 */
export async function unmetDeclarations(
  ctx: Pick<Ctx, 'db'>,
  of: { readonly experts: readonly string[]; readonly candidatures: readonly string[] },
) {
  const [experts, candidatures] = [
    [...of.experts, noId],
    [...of.candidatures, noId],
  ];
  return declarations(ctx)
    .select(['expert_id as expertId', 'candidature_id as candidatureId'])
    .where('ended_at', 'is', null)
    .where((where) =>
      where.or([where('expert_id', 'in', experts), where('candidature_id', 'in', candidatures)]),
    )
    .where((where) =>
      where.not(
        where.exists(
          where
            .selectFrom('label.declared_conflict as met')
            .select('met.conflict_id')
            .whereRef('met.declaration_id', '=', 'label.conflict_declaration.id'),
        ),
      ),
    )
    .execute();
}

/** An empty list is no SQL: an id that nobody bears stands in it. */
const noId = '00000000-0000-0000-0000-000000000000';

function declarations(ctx: Pick<Ctx, 'db'>) {
  return ctx.db
    .withTables<ExpertsTables>()
    .selectFrom('label.conflict_declaration')
    .select(['id', 'named', 'siren', 'reason', 'at', 'ended_at as endedAt'])
    .orderBy('at', 'desc')
    .orderBy('id');
}
