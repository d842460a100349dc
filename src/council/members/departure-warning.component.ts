import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { leaverNotice } from '#people/parts.tsx';
import { type AssemblyNow, openSubstitute } from '../model/assembly.rules.ts';
import { openHolding } from '../model/holding.rules.ts';

/** For a page that ends the term of a seat's member or substitute: a member who leaves no longer presides either. */
export async function departureWarning(
  visit: Visit,
  assembly: AssemblyNow,
  number: number,
  who: 'member' | 'substitute',
): Promise<VNode | null> {
  const isMember = who === 'member';
  const leaver = isMember ? openHolding(assembly.holdings, number) : openSubstitute(assembly, number);
  if (!leaver) return null;
  return leaverNotice(visit, {
    personId: leaver.personId,
    organisationId: assembly.organisationId,
    roles: isMember ? ['council_member', 'council_president'] : ['council_member'],
  });
}
