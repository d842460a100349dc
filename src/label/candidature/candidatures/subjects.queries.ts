import type { Ctx } from '#kit/context/ctx.ts';
import type { NamedSubject } from '#kit/http/visit.ts';
import { listCandidatures } from './queries.ts';

/** The public applications, by the subject that their commitments carry. */
export async function namedSubjects(ctx: Pick<Ctx, 'db'>): Promise<Map<string, NamedSubject>> {
  return new Map(
    (await listCandidatures(ctx)).map(({ id, title, organisationId, standing }) => [
      `label/candidature/${id}`,
      { title, territoryId: organisationId, isRehearsal: standing === 'rehearsal' },
    ]),
  );
}
