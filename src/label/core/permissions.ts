import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type PermissionTable, type Viewer } from '#kit/context/viewer.ts';
import { Stop } from '#kit/http/stop.ts';

/**
 * Who may do what to a candidature: under a mandate on the organisation that carries it. The rows on pieces, letters
 * and commitments are in `supportPermissions`.
 */
export const labelPermissions = {
  /** A writer has it only on the pages of `isWriterPage`. */
  'candidature.edit': ['territory_lead', 'territory_editor', 'territory_writer'],
  'candidature.manage': ['territory_lead', 'territory_editor'],
  'candidature.file': ['territory_lead'],
  'candidature.open': ['territory_lead'],
  /** Lends the draft to somebody who only reads it. */
  'candidature.lend': ['territory_lead'],
} as const satisfies PermissionTable;

/** Who reads filed versions without being of the team: those who examine and decide, for any organisation (F1.11, F1.12). */
export const examinerPermissions = {
  'deposit.read': ['programme_office', 'deciding_authority'],
} as const satisfies PermissionTable;

/** Who writes the rules of the programme: a published edition binds every territory. */
export const callPermissions = {
  'call.publish': ['programme_office'],
} as const satisfies PermissionTable;

export interface OwnedCandidature {
  readonly id: string;
  readonly organisationId: string;
}

type Known = {
  'label.candidature': {
    id: string;
    slug: string;
    organisation_id: string;
    known_from: string;
    state: string;
  };
};

/**
 * The candidature at this address, for a member of the team that carries it. Throws `Stop('NOT_FOUND')` for anybody
 * else, whether it exists or not: nobody learns what another team prepares.
 */
export async function ownCandidature(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
  slug: string | undefined,
): Promise<OwnedCandidature> {
  const row = await ctx.db
    .withTables<Known>()
    .selectFrom('label.candidature')
    .select(['id', 'organisation_id as organisationId'])
    .where('slug', '=', slug ?? '')
    // Not an application to an external call that its team deleted.
    .where((where) => where('known_from', '<>', 'never').or('state', '<>', 'abandoned'))
    .executeTakeFirst();
  if (!row || !may(viewer, labelPermissions, 'candidature.edit', row.organisationId))
    throw new Stop('NOT_FOUND');
  return row;
}

/** Who prepares editions. To anybody else a draft does not exist: `Stop('NOT_FOUND')`. */
export function assertPreparesCalls(viewer: Viewer): void {
  if (!may(viewer, callPermissions, 'call.publish')) throw new Stop('NOT_FOUND');
}

/** Who may do what to the pieces, letters and commitments of a candidature, under a mandate on the one that carries it. */
export const supportPermissions = {
  'piece.manage': ['territory_lead', 'territory_editor', 'territory_writer'],
  'letter.manage': ['territory_lead', 'territory_editor'],
  'commitment.manage': ['territory_lead', 'territory_editor'],
} as const satisfies PermissionTable;

/**
 * The candidature at this address, for a viewer who may do `verb` to it. Throws `Stop('NOT_FOUND')` otherwise, whether it
 * exists or not: a team never learns what another one prepares.
 */
export async function candidatureFor(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
  verb: keyof typeof supportPermissions,
  slug: string | undefined,
): Promise<OwnedCandidature> {
  const own = await ownCandidature(ctx, viewer, slug);
  if (!may(viewer, supportPermissions, verb, own.organisationId)) throw new Stop('NOT_FOUND');
  return own;
}

/** The columns that sign a row of this part: when, who, under which mandate. The viewer has been let through before. */
export function signature(viewer: Viewer, at: Date): { at: Date; person_id: string; mandate_id: string } {
  return {
    at,
    person_id: present(viewer.personId, 'an act of the team has an author'),
    mandate_id: present(viewer.acting, 'an act of the team has a mandate').id,
  };
}

/** Who writes in the follow-up of a label: its own team, and the office for any (F1.14, F1.16). */
export const lifePermissions = {
  'follow-up.write': ['territory_lead', 'territory_editor', 'programme_office'],
  /** What a label becomes: the office puts it back in play, the authority decides. */
  'label.act': ['programme_office', 'deciding_authority'],
} as const satisfies PermissionTable;

export function mayFollowUp(viewer: Viewer, organisationId: string): boolean {
  const anywhere = viewer.acting?.role === 'programme_office';
  return may(viewer, lifePermissions, 'follow-up.write', anywhere ? undefined : organisationId);
}

/** The candidature at this address for whoever writes in its follow-up; `Stop('NOT_FOUND')` for anybody else, whether it exists or not. */
export async function followedCandidature(
  ctx: Pick<Ctx, 'db'>,
  viewer: Viewer,
  slug: string,
): Promise<OwnedCandidature & { readonly isExternal: boolean }> {
  const row = await ctx.db
    .withTables<Known>()
    .selectFrom('label.candidature')
    .select(['id', 'organisation_id as organisationId', 'known_from'])
    .where('slug', '=', slug)
    .executeTakeFirst();
  if (!row || !mayFollowUp(viewer, row.organisationId)) throw new Stop('NOT_FOUND');
  const isExternal = row.known_from === 'never';
  if (isExternal) await ownCandidature(ctx, viewer, slug);
  return { id: row.id, organisationId: row.organisationId, isExternal };
}
