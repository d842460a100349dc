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
  readonly lacksRecipient: boolean;
}

/** Two profiles of the directory are two organisations, even under one name. */
export function isSameSupporter(a: Organisation, b: Organisation): boolean {
  if (a.actorSlug && b.actorSlug) return a.actorSlug === b.actorSlug;
  return isSameOrganisation(a.structureName, b.structureName);
}

export function isAwaited({ state }: Pick<Request, 'state'>): boolean {
  return state !== 'signed' && state !== 'revoked';
}

/** An unanswered request that reaches nobody gives way to one that has an address. */
export function isReplacedBy(request: Request, addressee: Addressee): boolean {
  return (
    isAwaited(request) &&
    request.lacksRecipient &&
    addressee.email !== null &&
    isSameSupporter(request, addressee)
  );
}

export function wasAsked(addressee: Addressee, requests: readonly Request[]): boolean {
  return requests.some(
    (one) => one.state !== 'revoked' && isSameSupporter(one, addressee) && !isReplacedBy(one, addressee),
  );
}

/** Those whose organisation has sent no letter, by any means. */
export function unanswered<One extends Request>(requests: readonly One[]): One[] {
  const signed = requests.filter((one) => one.state === 'signed');
  return requests.filter((one) => isAwaited(one) && !signed.some((other) => isSameSupporter(other, one)));
}
