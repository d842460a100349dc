import type { Ctx } from '#kit/context/ctx.ts';
import type { Role, Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { servedBy, teamBetween } from '#people/public.ts';
import type { JuryTables } from '../../model/jury.tables.ts';
import type { LabelTables } from '../../model/tables.ts';

type Reading = Pick<Ctx, 'db' | 'now'>;

export const isTeamRole = (role: Role): boolean => role === 'territory_lead' || role === 'territory_editor';

export const writesDossier = (role: Role): boolean => isTeamRole(role) || role === 'territory_writer';

/** Everybody who was in the team since the candidature was opened: ending one's mandate does not end the conflict of interest. */
export async function teamMemberIds(ctx: Reading, candidatureId: string): Promise<string[]> {
  const row = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature')
    .select(['organisation_id', 'added_at'])
    .where('id', '=', candidatureId)
    .executeTakeFirstOrThrow();
  const held = await teamBetween(ctx, row.organisation_id, civilDay(row.added_at), civilDay(ctx.now()));
  return held.filter((one) => writesDossier(one.role)).map((one) => one.personId);
}

export interface TeamCandidature {
  readonly id: string;
  readonly slug: string;
  readonly organisationId: string;
  readonly organisationName: string;
}

/** The candidatures that this person may not handle for the programme, because they are or were in their team. */
export async function teamCandidatures(ctx: Reading, { personId }: Viewer): Promise<TeamCandidature[]> {
  if (personId === null) return [];
  const served = new Map(
    (await servedBy(ctx, [personId])).map((one) => [one.organisationId, one.organisationName]),
  );
  if (served.size === 0) return [];
  const rows = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature')
    .select(['id', 'slug', 'organisation_id as organisationId'])
    .where('organisation_id', 'in', [...served.keys()])
    .execute();
  const own: TeamCandidature[] = [];
  for (const row of rows)
    if ((await teamMemberIds(ctx, row.id)).includes(personId))
      own.push({ ...row, organisationName: served.get(row.organisationId) ?? '' });
  return own;
}

/** The organisation that puts a person in conflict, by the slug of a candidature or of a jury session. */
export type TeamConflicts = ReadonlyMap<string, string>;

export async function candidatureConflicts(ctx: Reading, viewer: Viewer): Promise<TeamConflicts> {
  return new Map((await teamCandidatures(ctx, viewer)).map((one) => [one.slug, one.organisationName]));
}

/** A session ranks its dossiers against each other and names their experts, so one own dossier closes all of it. */
export async function sessionConflicts(ctx: Reading, viewer: Viewer): Promise<TeamConflicts> {
  const own = new Map((await teamCandidatures(ctx, viewer)).map((one) => [one.id, one.organisationName]));
  if (own.size === 0) return new Map();
  const rows = await ctx.db
    .withTables<JuryTables>()
    .selectFrom('label.session_candidature as place')
    .innerJoin('label.session as session', 'session.id', 'place.session_id')
    .select(['session.slug', 'place.candidature_id'])
    .where('place.candidature_id', 'in', [...own.keys()])
    .execute();
  return new Map(rows.map((row) => [row.slug, own.get(row.candidature_id) ?? '']));
}
