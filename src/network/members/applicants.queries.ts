import type { Ctx } from '#kit/context/ctx.ts';
import type { ApplicantSite } from '#kit/http/visit.ts';
import type { Member } from '../model/member.rules.ts';
import { listMembers } from './queries.ts';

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
