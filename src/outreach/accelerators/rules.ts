import type { PublicAward } from '#funding/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';

/** An accelerator's awards in one ledger, as they stood on a day. */
export interface AcceleratorLedger {
  /** The name of the site that keeps it; null for this one. */
  readonly office: string | null;
  readonly day: string;
  readonly awards: readonly PublicAward[];
}

/** A supported company, as a territory of the network publishes it. */
export interface NetworkListing {
  readonly name: string;
  readonly siren: string | null;
  readonly url: string | null;
  readonly territory: string;
  readonly since: PartialDate | null;
  readonly jobs: {
    readonly year: number;
    readonly value: number;
    readonly isLowerBound?: true | undefined;
  } | null;
  readonly raisedCents: number | null;
  readonly closedIn: number | null;
}

/** What public figures say of a startup since `fromYear`. */
export interface StartupOutcome {
  readonly fromYear: number;
  readonly jobsBefore: NetworkListing['jobs'];
  readonly hasGrown: boolean | null;
  readonly raisedCents: number | null;
  readonly isChampion: boolean;
}

/** The startups that an accelerator's accepted reports name. */
export interface ReportedStartups {
  readonly count: number;
  /** Those that a public directory lists. */
  readonly found: readonly (NetworkListing & { readonly outcome: StartupOutcome })[];
  readonly isRehearsal: boolean;
}

/** Those that are not among `others`. */
export function listingsBeside<One extends NetworkListing>(
  listings: readonly One[],
  others: readonly NetworkListing[],
): One[] {
  const keyOf = ({ siren, territory, name }: NetworkListing): string => siren ?? `${territory} ${name}`;
  const known = new Set(others.map(keyOf));
  return listings.filter((one) => !known.has(keyOf(one)));
}

/** What the network, which is above this module, knows of an accelerator. */
export type ReadNetworkSupport = (
  ctx: Ctx,
  siren: string,
) => Promise<{
  readonly ledger: AcceleratorLedger | null;
  readonly companies: readonly NetworkListing[];
  readonly reported: ReportedStartups | null;
}>;

/** One row for each SIREN, with its latest headcount and the most that a territory says it raised. */
export function eachCompanyOnce(listings: readonly NetworkListing[]): NetworkListing[] {
  return [...Map.groupBy(listings, (one, rank) => one.siren ?? rank).values()].flatMap((own) => {
    const [first] = own;
    const [jobs = null] = own
      .flatMap((one) => one.jobs ?? [])
      .sort((a, b) => b.year - a.year || b.value - a.value);
    const [raisedCents = null] = own.flatMap((one) => one.raisedCents ?? []).sort((a, b) => b - a);
    const territory = [...new Set(own.map((one) => one.territory))].join(', ');
    return first ? { ...first, jobs, raisedCents, territory } : [];
  });
}
