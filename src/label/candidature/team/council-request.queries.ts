import { sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { CouncilRequestTables } from '../../model/tables.ts';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import { isKnownTo, publicEyes, selectCandidatures } from '../candidatures/queries.ts';

/** The candidatures that this person may put on a council's agenda: the public ones, their own teams' drafts and those offered to it. */
export async function agendaCandidatures(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
): Promise<{ readonly subject: string; readonly title: Said }[]> {
  const teams = viewer.mandates.filter((one) => isTeamRole(one.role));
  const rows = await selectCandidatures(ctx)
    .clearSelect()
    .select(['candidature.id', 'candidature.title_fr', 'candidature.title_en'])
    .where('candidature.state', 'not in', ['abandoned', 'closed'])
    .where((where) =>
      where.or([
        isKnownTo(publicEyes),
        sql<boolean>`candidature.id in (select candidature_id from label.council_request
          where organisation_id = ${viewer.acting?.organisationId ?? null}::uuid)`,
        sql<boolean>`candidature.id in (select candidature_id from label.council_note
          where council_id = ${viewer.acting?.organisationId ?? null}::uuid)`,
        ...teams.map((one) => where('candidature.organisation_id', '=', one.organisationId)),
      ]),
    )
    .execute();
  return rows.map((row) => ({
    subject: `label/candidature/${row.id}`,
    title: { fr: row.title_fr, en: row.title_en },
  }));
}

/** The ids of the councils that a candidature was offered to. */
export async function requestedCouncils(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<string[]> {
  const rows = await ctx.db
    .withTables<CouncilRequestTables>()
    .selectFrom('label.council_request')
    .select('organisation_id')
    .where('candidature_id', '=', candidatureId)
    .execute();
  return rows.map((row) => row.organisation_id);
}
