import type { Ctx } from '#kit/ctx.ts';
import type { Said } from '#kit/i18n.ts';
import { may, type Viewer } from '#kit/viewer.ts';
import { labelPermissions } from '../permissions.ts';
import { selectCandidatures } from '../queries/find-candidature.ts';
import { isKnownTo, publicEyes } from '../queries/known-to.ts';

/** The candidatures that this person may put on a council's agenda: the public ones, and the drafts of their own teams. */
export async function agendaCandidatures(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
): Promise<{ readonly subject: string; readonly title: Said }[]> {
  const teams = viewer.mandates.filter((acting) =>
    may({ ...viewer, acting }, labelPermissions, 'candidature.edit'),
  );
  const rows = await selectCandidatures(ctx)
    .where('candidature.state', 'not in', ['abandoned', 'closed'])
    .where((where) =>
      where.or([
        isKnownTo(publicEyes),
        ...teams.map((one) => where('candidature.organisation_id', '=', one.organisationId)),
      ]),
    )
    .execute();
  return rows.map((row) => ({
    subject: `label/candidature/${row.id}`,
    title: { fr: row.title_fr, en: row.title_en },
  }));
}
