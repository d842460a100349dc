import { record } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { mayRename, peoplePermissions } from '../core/permissions.ts';
import type { OrganisationKind } from '../core/roles.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { enterOrganisation, renameOrganisation } from '../writes.ts';
import { type Granted, grantEvent, type Notice, storeGrants } from './mandates.actions.ts';
import { type Grant, organisationSlug } from './rules.ts';

export interface NewOrganisation {
  readonly name: string;
  readonly kind: OrganisationKind;
  /** Its first person, invited in the same transaction. */
  readonly first: Pick<Grant, 'name' | 'email' | 'role'> | null;
}

type AddOrganisationRefusal = 'ORGANISATION_EXISTS' | 'ROLE_DOES_NOT_FIT';

/**
 * Adds an organisation for which people will act. Its address is its name; two cannot share one (ORGANISATION_EXISTS).
 * Answers the mandate of its first person, if any.
 */
export async function addOrganisation(
  ctx: Ctx,
  viewer: Viewer,
  input: NewOrganisation,
  notice: Notice | null,
  { id, slug } = { id: newId(ctx.now()), slug: organisationSlug(input.name) },
): Promise<Result<Granted[], AddOrganisationRefusal>> {
  if (!may(viewer, peoplePermissions, 'organisation.add')) throw new Stop('FORBIDDEN');
  const event = {
    event: 'organisation.added',
    subject: `people/organisation/${id}`,
    topic: 'people/organisations',
    data: { name: input.name, kind: input.kind },
  };
  return record<Granted[], AddOrganisationRefusal>(
    ctx,
    (granted) => [event, ...granted.map(grantEvent)],
    async (tx) => {
      const { name, kind, first } = input;
      const at = ctx.now();
      await enterOrganisation(tx, { slug, name, kind }, at, id);
      const grants = first ? [{ ...first, organisationId: id, startsOn: civilDay(at), endsOn: null }] : [];
      return storeGrants(tx, viewer, { grants, notice }, at);
    },
    { organisation_slug_key: 'ORGANISATION_EXISTS' },
  );
}

type ChangeOrganisationNameRefusal = Objection<'ORGANISATION_EXISTS'>;

/** Renames an organisation, unless it would pass for another of its kind. */
export function changeOrganisationName(
  ctx: Ctx,
  viewer: Viewer,
  { id, name }: { readonly id: string; readonly name: string },
): Promise<Result<null, ChangeOrganisationNameRefusal>> {
  if (!mayRename(viewer, id)) throw new Stop('NOT_FOUND');
  const event = {
    event: 'organisation.renamed',
    subject: `people/organisation/${id}`,
    data: { name },
    topic: 'people/organisations',
  };
  return record<null, ChangeOrganisationNameRefusal>(ctx, event, async (tx) => {
    // Stored names may already repeat, so a lock stands in for a unique index.
    const all = await tx
      .withTables<PeopleTables>()
      .selectFrom('people.organisation')
      .select(['id', 'name', 'kind'])
      .orderBy('id')
      .forNoKeyUpdate()
      .execute();
    const { kind } = found(all.find((one) => one.id === id));
    const slug = organisationSlug(name);
    if (all.some((one) => one.id !== id && one.kind === kind && organisationSlug(one.name) === slug))
      return refuse({ field: 'name', code: 'ORGANISATION_EXISTS' });
    await renameOrganisation(tx, id, name, ctx.now());
    return ok(null);
  });
}
