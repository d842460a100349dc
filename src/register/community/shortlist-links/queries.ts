import type { Reader } from '#register/actors/core/territory.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { type NamedCompany, namedCompanies } from './companies.queries.ts';
import { shortlistMax } from './rules.ts';

/** Room for a full list whose companies were merged or left since. */
const slugsReadMax = 5 * shortlistMax;

export interface Shortlist {
  /** After merges, in the order given. */
  readonly companies: readonly NamedCompany[];
  /** Unknown, archived and team-only slugs count alike. */
  readonly unknownCount: number;
  /** It names more than a shortlist holds. */
  readonly isCut: boolean;
}

/** The same for every reader, the team included, since its address is made to be shared. */
export async function readShortlist(ctx: Reader, slugs: readonly string[]): Promise<Shortlist> {
  const read = slugs.slice(0, slugsReadMax);
  const named = read.length === 0 ? [] : await namedCompanies(publicReader(ctx), read);
  return {
    companies: named.slice(0, shortlistMax),
    unknownCount: read.length - named.flatMap((one) => one.asked).length,
    isCut: named.length > shortlistMax || slugs.length > read.length,
  };
}
