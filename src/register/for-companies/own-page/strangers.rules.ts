import { addressFaults, ownDomain } from '#register/actors/updates/claims.rules.ts';

interface KnownCompany {
  readonly website: string | null;
  readonly contacts: readonly { readonly email: string | null }[];
  /** It was listed with its SIREN before the application, so anybody could apply in its name. */
  readonly wasListedBefore: boolean;
}

/** Whether the directory knows the company, and nothing in it links this address to that company. */
export function isStranger(email: string, { website, contacts, wasListedBefore }: KnownCompany): boolean {
  const addresses = contacts.flatMap((one) => one.email ?? []);
  const domains = [website, ...addresses.map((one) => `https://${one.split('@')[1]}`)].flatMap(
    (site) => ownDomain(site) ?? [],
  );
  if (addresses.includes(email) || domains.some((own) => addressFaults(email, own).length === 0))
    return false;
  return wasListedBefore || contacts.length > 0 || domains.length > 0;
}
