import { keyWithContent, runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Objection } from '#kit/http/objection.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { directoryPermissions, mayRename, peoplePermissions } from '../core/permissions.ts';
import type { OrganisationKind } from '../core/roles.rules.ts';
import type { PeopleTables } from '../core/tables.ts';
import { enterOrganisation, renameOrganisation } from '../writes.ts';
import { type Granted, grantEvent, type Notice, storeGrants } from './mandates.actions.ts';
import { type Grant, isSlugOfName, organisationSlug } from './rules.ts';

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
  const event = {
    event: 'organisation.added',
    subject: `people/organisation/${id}`,
    topic: 'people/organisations',
    data: { name: input.name, kind: input.kind },
  };
  return runAction<Granted[], AddOrganisationRefusal>(ctx, {
    allowed: those(peoplePermissions, 'organisation.add'),
    once: null,
    events: (granted) => [event, ...granted.map(grantEvent)],
    work: async (tx) => {
      const { name, kind, first } = input;
      const at = ctx.now();
      // The constraint does not see a namesake whose slug dates from before œ and the like were spelled out.
      const stored = await tx
        .withTables<PeopleTables>()
        .selectFrom('people.organisation')
        .select(['slug', 'name'])
        .execute();
      if (stored.some((one) => isSlugOfName(one.slug, one.name) && organisationSlug(one.name) === slug))
        return refuse('ORGANISATION_EXISTS');
      await enterOrganisation(tx, { slug, name, kind }, at, id);
      const grants = first ? [{ ...first, organisationId: id, startsOn: civilDay(at), endsOn: null }] : [];
      return storeGrants(tx, viewer, { grants, notice }, at);
    },
    constraints: { organisation_slug_key: 'ORGANISATION_EXISTS' },
  });
}

type ChangeOrganisationNameRefusal = Objection<'ORGANISATION_EXISTS' | 'ALREADY_DONE'>;

/** Renames an organisation, unless it would pass for another of its kind. */
export function changeOrganisationName(
  { ctx, viewer, site }: Pick<Visit, 'ctx' | 'viewer' | 'site'>,
  { id, name }: { readonly id: string; readonly name: string },
  sent: Sent,
): Promise<Result<unknown, ChangeOrganisationNameRefusal>> {
  if (!mayRename(viewer, id)) throw new Stop('NOT_FOUND');
  const event = {
    event: 'organisation.renamed',
    subject: `people/organisation/${id}`,
    data: { name },
    topic: 'people/organisations',
  };
  return runAction<readonly JournalEvent[], ChangeOrganisationNameRefusal>(ctx, {
    allowed: those(directoryPermissions, 'organisation.rename'),
    once: keyWithContent(sent),
    events: (others) => [event, ...others],
    work: async (tx) => {
      // Stored names may already repeat, so a lock stands in for a unique index.
      const all = await tx
        .withTables<PeopleTables>()
        .selectFrom('people.organisation')
        .select(['id', 'name', 'kind'])
        .orderBy('id')
        .forNoKeyUpdate()
        .execute();
      const { kind, name: before } = found(all.find((one) => one.id === id));
      const slug = organisationSlug(name);
      const isNewName = slug !== organisationSlug(before);
      if (isNewName && all.some((one) => one.kind === kind && organisationSlug(one.name) === slug))
        return refuse({ field: 'name', code: 'ORGANISATION_EXISTS' });
      await renameOrganisation(tx, id, name, ctx.now());
      return ok((await site.renameSite?.(tx, { id, before, name })) ?? []);
    },
  });
}
