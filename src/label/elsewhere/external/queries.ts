import { sql } from 'kysely';
import { type Piece, piecesOf } from '#evidence/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { decisionSubject, type ExternalRecord } from '../../candidature/candidatures/external.queries.ts';

export interface ExternalApplication extends ExternalRecord {
  readonly slug: string;
  readonly title: Said;
  readonly callName: Said;
  readonly closes: string | null;
  readonly isDeleted: boolean;
}

/** These territories' applications to external calls, newest first, deleted ones included. */
export async function externalApplications(
  ctx: Pick<Ctx, 'db'>,
  organisationIds: readonly string[],
): Promise<ExternalApplication[]> {
  const { rows } = await sql<ExternalApplication>`
    select x.*, c.slug, e.closes, c.state = 'abandoned' as "isDeleted",
      jsonb_build_object('fr', c.title_fr, 'en', c.title_en) as title,
      jsonb_build_object('fr', e.name_fr, 'en', e.name_en) as "callName"
    from label.external_call as x
    join label.candidature as c on c.id = x.candidature_id
    join label.edition as e on e.id = c.edition_id
    where c.known_from = 'never' and c.organisation_id = any(${organisationIds}::uuid[])
    order by c.added_at desc, c.slug`.execute(ctx.db);
  return rows;
}

export async function decisionDocument(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<Piece | null> {
  return (await piecesOf(ctx, decisionSubject(candidatureId))).find((one) => one.withdrawal === null) ?? null;
}
