// A shortlist is the `company` parameters of an address: see docs/reference/register-search.md#shortlists.

export const shortlistPath = '/territoire/ma-liste';
export const bookletPath = `${shortlistPath}.pdf`;
export const visitorGuidePath = '/territoire/guide';

export const shortlistMax = 20;

/** The same address, with these companies in place of those that it named. */
export function withCompanies(address: string, slugs: readonly string[]): string {
  const [, path = '', search = '', hash = ''] = /^([^?#]*)([^#]*)(.*)$/s.exec(address) ?? [];
  const others = [...new URLSearchParams(search)].filter(([name]) => name !== 'company');
  const query = String(new URLSearchParams([...others, ...slugs.map((slug) => ['company', slug])]));
  return path + (query && `?${query}`) + hash;
}

/** Each slug once, in the order of the address. */
export function companiesIn(parameters: URLSearchParams): string[] {
  return [...new Set(parameters.getAll('company'))].filter((slug) => slug !== '');
}

export interface ShortlistChange {
  readonly add?: readonly string[];
  readonly remove?: readonly string[];
}

export function changedList(slugs: readonly string[], { add = [], remove = [] }: ShortlistChange): string[] {
  return [...new Set([...slugs, ...add])].filter((slug) => !remove.includes(slug)).slice(0, shortlistMax);
}
