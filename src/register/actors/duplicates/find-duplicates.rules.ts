// Turns the verdict of the rule of identity into a pair for the inbox, with what speaks for it and against it.

import { nameKey } from '#sirene/public.ts';
import {
  compareIdentities,
  compareNames,
  compareSites,
  type Identity,
  type IdentityContext,
  type IdentityVerdict,
} from '../actors/identity.rules.ts';
import type { Certainty, DuplicateActor, DuplicatePair, DuplicateReason } from '../model/pair.rules.ts';

export interface ComparedSide {
  readonly actor: DuplicateActor;
  readonly identity: Identity;
}

/** Null for two organisations. `isLinked`: a source gives a link between them, so it takes them for two. */
export function judgePair(
  a: ComparedSide,
  b: ComparedSide,
  context: IdentityContext,
  isLinked: boolean,
): DuplicatePair | null {
  const verdict = compareIdentities(a.identity, b.identity, context);
  if (verdict.is === 'different' || (isLinked && compareNames(a.identity, b.identity) === 'unrelated'))
    return null;
  const reasons: DuplicateReason[] = [
    nameReason(a, b, verdict),
    ...siteReasons(a.identity, b.identity, context),
    ...sirenReasons(a.actor, b.actor, context),
    ...townReasons(a.actor, b.actor),
  ];
  if (a.actor.kind !== b.actor.kind)
    reasons.push({ code: 'OTHER_KIND', kinds: [a.actor.kind, b.actor.kind] });
  if (isLinked) reasons.push({ code: 'LINKED' });
  return { a: a.actor, b: b.actor, certainty: isLinked ? 'low' : certaintyOf(verdict, reasons), reasons };
}

function certaintyOf({ is, reason }: IdentityVerdict, reasons: readonly DuplicateReason[]): Certainty {
  if (is === 'same')
    return reason !== 'NAME' || reasons.some(({ code }) => code === 'SAME_COMMUNE') ? 'high' : 'fair';
  if (reason === 'WEBSITE_ONLY' && reasons.some(({ code }) => code === 'CORE_NAME')) return 'high';
  return reason === 'OTHER_TOWN' || reason === 'OTHER_WEBSITE' ? 'fair' : 'low';
}

function nameReason(a: ComparedSide, b: ComparedSide, { reason }: IdentityVerdict): DuplicateReason {
  const names = [a.actor.name, b.actor.name] as const;
  const agreement = compareNames(a.identity, b.identity);
  if (reason === 'NAME_IS_DOMAIN') return { code: reason };
  if (agreement === 'core' || reason === 'SPELLING') return { code: 'CORE_NAME', names };
  if (agreement === 'unrelated') return { code: 'NAMES_APART', names };
  const shared = a.identity.names.find((key) => b.identity.names.includes(key));
  const spelling = ({ actor }: ComparedSide): string =>
    actor.names.find((name) => nameKey(name) === shared) ?? actor.name;
  return { code: 'SAME_NAME', names: [spelling(a), spelling(b)] };
}

function siteReasons(a: Identity, b: Identity, context: IdentityContext): DuplicateReason[] {
  const [[first], [second]] = [a.sites, b.sites];
  const agreement = compareSites(a, b, context);
  if (!first || !second || agreement === 'unknown') return [];
  if (agreement === 'same' || agreement === 'same domain') return [{ code: 'SAME_HOST', host: first.domain }];
  return [{ code: 'OTHER_HOST', hosts: [first.host, second.host] }];
}

function sirenReasons(a: DuplicateActor, b: DuplicateActor, context: IdentityContext): DuplicateReason[] {
  const siren = a.sirens.find((one) => b.sirens.includes(one));
  if (siren !== undefined) return [{ code: 'SAME_SIREN', siren, bearers: context.sirenBearers(siren) }];
  const [[first], [second]] = [a.sirens, b.sirens];
  return first && second ? [{ code: 'OTHER_SIREN', sirens: [first, second] }] : [];
}

function townReasons(a: DuplicateActor, b: DuplicateActor): DuplicateReason[] {
  if (a.communeCode === null || b.communeCode === null) return [];
  const communes = [a.commune ?? a.communeCode, b.commune ?? b.communeCode] as const;
  if (a.communeCode === b.communeCode) return [{ code: 'SAME_COMMUNE', commune: communes[0] }];
  return [{ code: 'OTHER_COMMUNE', communes }];
}

export function linkKey(a: { readonly id: string }, b: { readonly id: string }): string {
  return a.id < b.id ? `${a.id} ${b.id}` : `${b.id} ${a.id}`;
}
