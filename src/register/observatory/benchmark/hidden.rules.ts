// Finds a company's amounts in a list's sums, whenever the company entered the directory. Only hashes of names are kept.
import { sha256 } from '#kit/base/ids.ts';
import type { KnownActor } from '#register/actors/actors/known-actor.rules.ts';
import { frenchCommunes } from '#register/actors/places/communes.rules.ts';
import { nameKey } from '#sirene/public.ts';
import type { ListedAmount, ListedCompany } from './counts.rules.ts';

type Named = Pick<KnownActor, 'names' | 'sirens'>;

const keyLength = 12;
const sirenMark = '#';

function hashOf(text: string): string {
  return sha256(text).slice(0, keyLength);
}

export function companyKeys({ names, sirens }: Named): string[] {
  const ofNames = names.map((name) => hashOf(nameKey(name) || name));
  return [...new Set([...ofNames, ...sirens.map((siren) => sirenMark + hashOf(siren))])];
}

function departmentOf(commune: string | null): string | undefined {
  return frenchCommunes().byCode.get(commune ?? '')?.department;
}

/** Those of the companies that have a French town: no other is in a sum. */
export function listedAmounts(companies: readonly ListedCompany[]): ListedAmount[] {
  return companies.flatMap((company) => {
    const departments = [...new Set(company.sites.flatMap(({ place }) => departmentOf(place) ?? []))];
    const raised = departments.length > 0 ? Object.entries(company.raised) : [];
    return raised.map(([period, cents]) => ({ keys: companyKeys(company), departments, period, cents }));
  });
}

/** For an amount that shares a key with the actor. A namesake has another SIREN, or else is in another département. */
export function mayBeAmountOf({ keys, departments }: ListedAmount, actor: KnownActor): boolean {
  const sirens = keys.filter((key) => key.startsWith(sirenMark));
  if (sirens.length > 0 && actor.sirens.length > 0)
    return companyKeys(actor).some((key) => sirens.includes(key));
  const department = departmentOf(actor.communeCode);
  return department === undefined || departments.includes(department);
}
