// Which of the actors that a row was compared with it is about.
import { identityReasons } from '../model/identity.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';
import type { IdentityVerdict } from './identity.rules.ts';
import { isListed, type KnownActor } from './known-actor.rules.ts';

export type Compared = IdentityVerdict & { readonly actor: KnownActor; readonly isNamesake: boolean };

type Matching = Compared & { readonly is: 'same' | 'ask' };

export function isMatch(one: Compared): one is Matching {
  return one.is !== 'different';
}

export function byStrength(a: Matching, b: Matching): number {
  const reason = identityReasons.indexOf(a.reason) - identityReasons.indexOf(b.reason);
  const state = Number(isListed(b.actor)) - Number(isListed(a.actor));
  return reason || state || Number(b.isNamesake) - Number(a.isNamesake);
}

/** Those that are the same for the strongest reason. Another website does not bring back one that was archived or asked to leave. */
export function strongestMatches(compared: readonly Compared[]): Matching[] {
  const hasListed = compared.some(({ actor, isNamesake }) => isNamesake && isListed(actor));
  const same = compared.filter(isMatch).filter(({ is, reason, actor, isNamesake }) => {
    if (isListed(actor) || reason === 'SIREN' || reason === 'WEBSITE') return is === 'same';
    return !hasListed && (is === 'same' || (isNamesake && reason === 'OTHER_WEBSITE'));
  });
  const [best] = same.sort(byStrength);
  return best ? same.filter((one) => byStrength(one, best) === 0) : [];
}

/** Among namesakes, a name is enough only if the others have another website. */
export function isAlone([first, second]: readonly Matching[], compared: readonly Compared[]): boolean {
  if (second || first?.reason !== 'NAME') return !second;
  return !compared.some(
    (one) => one !== first && one.isNamesake && isListed(one.actor) && one.reason !== 'OTHER_WEBSITE',
  );
}

export function newcomerRemarks(compared: readonly Compared[]): RowRemark[] {
  const names = (isMeant: (one: Compared) => boolean): string[] =>
    named(listedFirst(compared.filter(isMeant).map(({ actor }) => actor)));
  const bearers = names(({ reason }) => reason === 'SHARED_SIREN');
  if (bearers.length > 0) return [{ code: 'SIREN_SHARED', field: 'siren', actors: bearers }];
  const namesakes = names(({ isNamesake }) => isNamesake);
  return namesakes.length > 0 ? [{ code: 'HOMONYM', field: 'name', actors: namesakes }] : [];
}

export const named = (actors: readonly KnownActor[]) => actors.slice(0, 5).map((one) => one.name);

/** Those who are listed; who was withdrawn is found again only when nobody listed answers. */
export function listedFirst(actors: readonly KnownActor[]): readonly KnownActor[] {
  const listed = actors.filter((one) => one.state === 'listed');
  return listed.length > 0 ? listed : actors;
}
