import { isSameOrganisation } from '#register/public.ts';
import type { LetterState } from '../letter.rules.ts';

export const requestsMax = 500;

interface Organisation {
  readonly structureName: string;
  readonly actorSlug: string | null;
}

export interface Addressee extends Organisation {
  readonly email: string | null;
}

interface Request extends Organisation {
  readonly state: LetterState;
}

/** Two profiles of the directory are two organisations, even under one name. */
export function isSameSupporter(a: Organisation, b: Organisation): boolean {
  if (a.actorSlug && b.actorSlug) return a.actorSlug === b.actorSlug;
  return isSameOrganisation(a.structureName, b.structureName);
}

export function isAwaited({ state }: Pick<Request, 'state'>): boolean {
  return state !== 'signed' && state !== 'revoked';
}

export function wasAsked(organisation: Organisation, requests: readonly Request[]): boolean {
  return requests.some((one) => one.state !== 'revoked' && isSameSupporter(one, organisation));
}

/** Those whose organisation has sent no letter, by any means. */
export function unanswered<One extends Request>(requests: readonly One[]): One[] {
  const signed = requests.filter((one) => one.state === 'signed');
  return requests.filter((one) => isAwaited(one) && !wasAsked(one, signed));
}
