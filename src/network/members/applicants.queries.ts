import type { Ctx } from '#kit/context/ctx.ts';
import type { ApplicantSite } from '#kit/http/visit.ts';
import { type OfficeApplication, publicApplications } from '#label/public.ts';
import type { Member } from '../model/member.rules.ts';
import { applicationsOf } from './applicants.rules.ts';
import { activeMembers, listMembers } from './queries.ts';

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
  const all = sites.length > 0 ? await publicApplications(ctx, day) : [];
  return sites.flatMap((member) => {
    const territoryId = member.remoteId;
    if (territoryId === null) return [];
    return applicationsOf(member, all).map(({ application }) => ({ territoryId, ...application }));
  });
}
