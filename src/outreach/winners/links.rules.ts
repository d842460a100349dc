// Which organisation of the register an applicant is.
import type { ActorFinder } from '#register/public.ts';
import { type Application, sirenOf } from '../calls/application.rules.ts';

export interface Candidate {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
}

export interface Match {
  /** The only listed organisation with this SIREN, or the only one among several that also has this name. */
  readonly sure: Candidate | null;
  /** Those with its SIREN or its name. */
  readonly candidates: readonly Candidate[];
}

export type Matcher = (applicant: { readonly name: string; readonly siren: string | null }) => Match;

/** One finder for each register that the call draws on. A name alone is never enough. */
export function matcherOf(finders: readonly ActorFinder[]): Matcher {
  return ({ name, siren }) => {
    const found = finders.map((find) => find({ name, siren }));
    const candidates = found.flatMap((one) => one.candidates);
    const bearers = candidates.filter((one) => siren !== null && one.sirens.includes(siren));
    const isSure = bearers.length === 1 && found.some((one) => one.actor === bearers[0]);
    return { sure: isSure ? (bearers[0] ?? null) : null, candidates };
  };
}

/** The organisations about which the team must be asked. None once it is linked, or said to be none of them. */
export function doubtsAbout(match: Matcher, application: Application): readonly Candidate[] {
  if (application.actor || application.isOutside) return [];
  return match({ name: application.name, siren: sirenOf(application) }).candidates;
}
