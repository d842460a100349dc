import { type Exemption, exemptBodiesRule, isAfterReform } from '../law/dated-law.rules.ts';
import type { ItemNow, RecusalNow, SittingNow } from './sitting.rules.ts';

/**
 * What a member declares on an item. Since the reform of L1111-6 CGCT, a designated representative either withdraws
 * (`procurement`: the item awards the body a public contract) or takes part (`representative`). A member of several
 * councils (`several_mandates`) and a representative in a body of III (`exempt_body`) take part whatever the item decides.
 */
export type Declaration = 'personal_interest' | 'designated_by_law' | 'procurement' | Exemption;

type Body = Pick<SittingNow, 'profile'> & { readonly assembly: Pick<SittingNow['assembly'], 'openTo'> };

/** What the forms offer for a sitting of that day. The reform concerns neither an association nor a committee. */
export function declarationsOffered(sitting: Body, day: string): readonly Declaration[] {
  const isCouncil = sitting.profile !== 'association' && sitting.assembly.openTo === 'everybody';
  if (isCouncil && isAfterReform(day))
    return ['personal_interest', 'several_mandates', 'exempt_body', 'representative', 'procurement'];
  return isCouncil && exemptBodiesRule(sitting.profile, day)
    ? ['personal_interest', 'exempt_body', 'designated_by_law']
    : ['personal_interest', 'designated_by_law'];
}

/**
 * The declaration under the law of the sitting's day; null when that law has no such thing. `designated_by_law`, sent for a
 * sitting after the reform, does not say what the item decides: on a matter of local finance (7, which holds subsidies and
 * loan guarantees) the member takes part, and on public procurement (1) they withdraw. Otherwise it is kept as declared.
 */
export function declarationInForce(
  declared: Declaration,
  offered: readonly Declaration[],
  item: Pick<ItemNow, 'matterCode'>,
): Declaration | null {
  if (offered.includes(declared)) return declared;
  if (declared !== 'designated_by_law') return null;
  if (item.matterCode?.startsWith('7.')) return 'representative';
  return item.matterCode?.startsWith('1.') ? 'procurement' : declared;
}

export function declarationOf(recusal: Pick<RecusalNow, 'kind' | 'procurement'>): Declaration {
  return recusal.procurement ? 'procurement' : recusal.kind;
}

/** Every declaration in force on an item, whether or not it keeps the member out. */
export function declarationsOn(
  item: Pick<ItemNow, 'recusals' | 'exemptions'>,
): { readonly seatId: string; readonly kind: Declaration }[] {
  return [
    ...item.recusals.map((one) => ({ seatId: one.seatId, kind: declarationOf(one) })),
    ...(item.exemptions ?? []),
  ];
}

/** The items still to be voted where a member withdraws under the earlier law, though the sitting is under the new one. */
export function ranksToReview(sitting: Body & Pick<SittingNow, 'items'>, day: string): number[] {
  if (declarationsOffered(sitting, day).includes('designated_by_law')) return [];
  return sitting.items
    .filter((item) => item.state === 'scheduled' || item.state === 'under_discussion')
    .filter((item) => item.recusals.some((one) => declarationOf(one) === 'designated_by_law'))
    .map((item) => item.rank);
}
