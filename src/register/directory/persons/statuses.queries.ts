// The addresses that get no mailings, as records with an id.
import { sha256 } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import {
  type HashedAddress,
  hashedAddress,
  type MailStatus,
  readMailRefusals,
  withMailStatus,
} from '#people/public.ts';
import { addressesToCheck, isKnownAddress, type Registrants } from './queries.ts';

export interface StatusAddress extends HashedAddress {
  readonly id: string;
  readonly territory: Scope;
  /** Null unless it is one of the territory's people. */
  readonly email: string | null;
}

interface Reader extends Pick<Ctx, 'db'> {
  readonly territory: Scope;
}

/** Its id is a UUID of version 8, which stays the same whoever records the refusal. */
function identified(
  territory: Scope,
  { addressHash, mailboxHash }: HashedAddress,
  email: string | null,
): StatusAddress {
  const id = sha256(territory.id + addressHash).replace(
    /^(.{8})(.{4})(.{3})(.{3})(.{12}).*/,
    '$1-$2-8$3-8$4-$5',
  );
  return { id, territory, email, addressHash, mailboxHash };
}

export async function statusAddress(
  ctx: Reader,
  registrants: Registrants,
  email: string,
): Promise<StatusAddress> {
  return identified(
    ctx.territory,
    hashedAddress(email),
    (await isKnownAddress(ctx, registrants, email)) ? email : null,
  );
}

/** Those of the territory's people, and the others for which it recorded a refusal. */
export async function readStatuses(
  ctx: Reader,
  registrants: Registrants,
): Promise<(StatusAddress & MailStatus)[]> {
  const { territory } = ctx;
  const addresses = [
    ...(await readMailRefusals(ctx)).map((one) => identified(territory, one, null)),
    ...(await addressesToCheck(ctx, registrants)).map((email) =>
      identified(territory, hashedAddress(email), email),
    ),
  ];
  return withMailStatus(ctx, [...new Map(addresses.map((one) => [one.id, one])).values()]);
}
