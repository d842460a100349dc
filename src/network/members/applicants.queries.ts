import type { Ctx } from '#kit/context/ctx.ts';
import type { ApplicantSite } from '#kit/http/visit.ts';
import {
  applicantLabels,
  type OfficeApplication,
  officeCommitments,
  publicApplications,
  readTerritories,
} from '#label/public.ts';
import { findScope } from '#people/public.ts';
import { directorySize } from '#register/public.ts';
import { commitmentsMax, recordedCommitmentsShape } from '../model/label-parts.rules.ts';
import type { Member } from '../model/member.rules.ts';
import { nameKey } from '../model/member.rules.ts';
import { applicationsOf } from './applicants.rules.ts';
import { activeMembers, listMembers } from './queries.ts';
import { territoryOfMember } from './sources.rules.ts';

type Reader = Pick<Ctx, 'db'>;

/** The site that the office confirmed for this territory, or else the one that its team named. */
export async function siteOfApplicant(ctx: Reader, territoryId: string): Promise<Member | undefined> {
  const own = (await listMembers(ctx)).filter(
    (one) => one.kind === 'instance' && one.territoryId === territoryId,
  );
  return own.find((one) => one.state === 'active') ?? own[0];
}

export async function applicantSite(ctx: Reader, territoryId: string): Promise<ApplicantSite | null> {
  const member = await siteOfApplicant(ctx, territoryId);
  if (!member?.url) return null;
  const { url, publicKey, remoteId, state, content } = member;
  const keys = content?.issuer?.keys.map((one) => one.publicKey) ?? [];
  return { url, isConfirmed: state === 'active', publicKey, remoteId, keys };
}

/** For /reseau.json. Each has the id that its territory has on its own site. */
export async function announcedApplications(
  ctx: Reader,
  day: string,
): Promise<(OfficeApplication & { territoryId: string })[]> {
  const sites = (await activeMembers(ctx)).filter((one) => one.kind === 'instance');
  if (sites.length === 0) return [];
  const [all, recorded] = [await publicApplications(ctx, day), await officeCommitments(ctx)];
  return sites.flatMap((member) => {
    const territoryId = member.remoteId;
    if (territoryId === null) return [];
    return applicationsOf(member, all).map(({ application }) => {
      const { data: commitments } = recordedCommitmentsShape.safeParse(
        recorded.get(application.slug)?.slice(0, commitmentsMax),
      );
      return { territoryId, ...application, ...(commitments && { commitments }) };
    });
  });
}

/** Whether the territory's directory on this site lists an organisation. */
export async function hasDirectory(ctx: Ctx, territoryId: string): Promise<boolean> {
  const territory = await findScope(ctx, 'territory', territoryId);
  return territory !== null && (await directorySize({ ...ctx, territory })) > 0;
}

/** The territory that has this label. That is `preferred`, if the two were merged. */
export async function holderOf(
  ctx: Reader,
  labelSlug: string | null,
  preferred: string | null = null,
): Promise<string | null> {
  const { byId, byLabel } = await readTerritories(ctx);
  if (byLabel.has(labelSlug) && byLabel.get(labelSlug) === byId.get(preferred)) return preferred;
  return (await applicantLabels(ctx)).find((one) => one.slug === labelSlug)?.organisationId ?? null;
}

/** The spreadsheets from which a site with this label or this territory takes over. */
export async function sheetsOf(
  ctx: Reader,
  site: Pick<Member, 'labelSlug' | 'territoryId'>,
): Promise<Member[]> {
  const territories = await readTerritories(ctx);
  const territory = territoryOfMember(site, territories);
  return (await activeMembers(ctx))
    .filter(
      (one) =>
        (site.labelSlug !== null && one.labelSlug === site.labelSlug) ||
        (territory && territoryOfMember(one, territories) === territory),
    )
    .flatMap((one) => one.sheets ?? []);
}

/** A site that is added with a label is its holder's, if the holder named it, has its name, or has no directory here to close. */
export async function impliedApplicant(
  ctx: Ctx,
  site: Pick<Member, 'url' | 'name' | 'labelSlug'>,
): Promise<string | null> {
  const territoryId = await holderOf(ctx, site.labelSlug);
  const territory = territoryId && (await findScope(ctx, 'territory', territoryId));
  if (!territory) return null;
  const own = (await listMembers(ctx)).filter((one) => one.territoryId === territory.id);
  if (own.some((one) => one.state === 'asked' && one.url === site.url)) return territory.id;
  const listed = own.find((one) => one.state === 'active' && one.kind !== 'spreadsheet');
  if (listed)
    return listed.kind === 'hosted' && nameKey(listed.name) === nameKey(site.name) ? territory.id : null;
  return territory.main || (await hasDirectory(ctx, territory.id)) ? null : territory.id;
}
