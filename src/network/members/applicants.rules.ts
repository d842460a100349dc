import type { ApplicantLabel, PublicApplication, Territories } from '#label/public.ts';
import type { Member } from '../model/member.rules.ts';

/** A site that the office confirmed as an applicant's own. */
export function isApplicantSite(member: Member): member is Member & { readonly territoryId: string } {
  return member.state === 'active' && member.kind === 'instance' && member.territoryId !== null;
}

/** A site or a spreadsheet that stands for a territory of this site. */
export function followsTerritory(member: Member): member is Member & { readonly territoryId: string } {
  return member.state === 'active' && member.kind !== 'hosted' && member.territoryId !== null;
}

/** Such a member has its territory's label, unless the office linked it to another that has not ended. */
export function withApplicantLabels(
  members: readonly Member[],
  labels: readonly ApplicantLabel[],
  { byId }: Territories,
): Member[] {
  const holders = new Map(
    members.filter((one) => one.state === 'active').map((one) => [one.labelSlug, one.id]),
  );
  const keptId = (id: string): string => byId.get(id)?.id ?? id;
  const byApplicant = Map.groupBy(labels, (one) => keptId(one.organisationId));
  return members.map((member) => {
    if (member.territoryId === null || !(member.sheets || followsTerritory(member))) return member;
    const own = byApplicant.get(keptId(member.territoryId)) ?? [];
    const hasEnded = own.some((one) => one.slug === member.labelSlug && one.hasEnded);
    if (member.labelSlug !== null && !hasEnded) return member;
    const label = own.find((one) => (holders.get(one.slug) ?? member.id) === member.id);
    return { ...member, labelSlug: label?.slug ?? member.labelSlug };
  });
}

/** Its applicant's applications, and its label with the requests to renew it. */
export function applicationsOf(member: Member, all: readonly PublicApplication[]): PublicApplication[] {
  return all.filter(
    ({ organisationId, application: { slug, renews } }) =>
      (isApplicantSite(member) && organisationId === member.territoryId) ||
      (renews ?? slug) === member.labelSlug,
  );
}
