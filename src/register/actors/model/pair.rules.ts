import type { Kind } from '../core/vocabulary.rules.ts';

/** A listed actor as doubles are looked for among them: what it may be recognised by, and what hangs on it. */
export interface DuplicateActor {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  /** Every name that stands, the shown one included. */
  readonly names: readonly string[];
  readonly sirens: readonly string[];
  /** The one that its profile shows. */
  readonly siren?: string | null;
  readonly commune: string | null;
  readonly communeCode: string | null;
  readonly country?: string | null;
  readonly website: string | null;
  readonly kind: Kind;
  /** A visitor asked for it. */
  readonly isRequested?: boolean;
  /** Links with other actors, and sources: what is shown twice, or in halves, while two profiles are one. */
  readonly links: number;
  readonly sources: number;
}

/** Why two actors may be one, or may not: each is told in words. */
export type DuplicateReason =
  | { readonly code: 'SAME_NAME'; readonly names: readonly [string, string] }
  | { readonly code: 'CORE_NAME'; readonly names: readonly [string, string] }
  | { readonly code: 'NAME_IS_DOMAIN' }
  | { readonly code: 'SAME_HOST'; readonly host: string }
  | { readonly code: 'SAME_SIREN'; readonly siren: string; readonly bearers: number }
  | { readonly code: 'SAME_COMMUNE'; readonly commune: string }
  | { readonly code: 'NAMES_APART'; readonly names: readonly [string, string] }
  | { readonly code: 'OTHER_HOST'; readonly hosts: readonly [string, string] }
  | { readonly code: 'OTHER_SIREN'; readonly sirens: readonly [string, string] }
  | { readonly code: 'OTHER_COMMUNE'; readonly communes: readonly [string, string] }
  | { readonly code: 'OTHER_KIND'; readonly kinds: readonly [Kind, Kind] }
  | { readonly code: 'LINKED' };

const against: ReadonlySet<DuplicateReason['code']> = new Set([
  'NAMES_APART',
  'OTHER_HOST',
  'OTHER_SIREN',
  'OTHER_COMMUNE',
  'OTHER_KIND',
  'LINKED',
]);

/** Does this reason speak against the two being one? */
export function speaksAgainst(reason: DuplicateReason): boolean {
  return against.has(reason.code);
}

export interface DuplicatePair {
  readonly a: DuplicateActor;
  readonly b: DuplicateActor;
  readonly certainty: Certainty;
  readonly reasons: readonly DuplicateReason[];
}

/** In the order in which pairs are shown. */
export const certainties = ['high', 'fair', 'low'] as const;
export type Certainty = (typeof certainties)[number];

/** Links and sources that a double cuts in two: what a wrong map, graph or count rests on. */
export function consequenceOf({ a, b }: Pick<DuplicatePair, 'a' | 'b'>): number {
  return a.links + b.links + a.sources + b.sources;
}

/** The most certain first; among those, the one with the most links and sources; then by name. */
export function byConsequence(x: DuplicatePair, y: DuplicatePair): number {
  const certainty = certainties.indexOf(x.certainty) - certainties.indexOf(y.certainty);
  if (certainty !== 0) return certainty;
  const consequence = consequenceOf(y) - consequenceOf(x);
  if (consequence !== 0) return consequence;
  return x.a.slug + x.b.slug < y.a.slug + y.b.slug ? -1 : 1;
}

/** What a pair is recognised by, as one text: the same text, nothing that could change an opinion has changed. */
export function recognisedBy(actors: readonly DuplicateActor[]): string {
  return JSON.stringify(
    [...actors]
      .sort((x, y) => (x.id < y.id ? -1 : 1))
      .map((one) => [
        one.id,
        [...new Set(one.names)].sort(),
        [...one.sirens].sort(),
        one.communeCode,
        one.website,
        one.kind,
      ]),
  );
}

/** What the team says of two profiles that look like one: they are two, to be seen later, or open again. The last word holds. */
export const pairVerdicts = ['apart', 'later', 'open'] as const;
export type PairVerdict = (typeof pairVerdicts)[number];

/** Where a pair stands: what was said of it holds while what both are recognised by is what it was. */
export function standingVerdict(
  said: { readonly verdict: PairVerdict; readonly print: string } | undefined,
  print: string,
): PairVerdict {
  return said === undefined || said.print !== print ? 'open' : said.verdict;
}

/** `purchase`: the profiles show two SIRENs, and nobody said that they are one company. */
export type MergeKind = 'duplicate' | 'same_company' | 'purchase';

type WithSiren = Pick<DuplicateActor, 'siren'>;

export function hasTwoSirens(a: WithSiren, b: WithSiren): boolean {
  return Boolean(a.siren && b.siren && a.siren !== b.siren);
}

export function mergeKind(a: WithSiren, b: WithSiren, isSameCompany: boolean): MergeKind {
  if (!hasTwoSirens(a, b)) return 'duplicate';
  return isSameCompany ? 'same_company' : 'purchase';
}

/** The profile that a merge proposes to keep comes first: the one with the most links and sources, and never a visitor's before the team's. */
export function byProposedSurvivor(a: DuplicateActor, b: DuplicateActor): number {
  return (
    Number(a.isRequested ?? false) - Number(b.isRequested ?? false) ||
    b.links + b.sources - a.links - a.sources
  );
}
