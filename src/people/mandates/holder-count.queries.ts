import type { Ctx } from '#kit/context/ctx.ts';
import type { Role } from '#kit/context/viewer.ts';
import { addressesOfHolders } from './holders.queries.ts';

/** How many people a mail to these roles reaches, in these organisations or, for null, in any. */
export async function countHolders(
  ctx: Pick<Ctx, 'db' | 'now'>,
  organisationIds: readonly string[] | null,
  roles: readonly Role[],
): Promise<number> {
  return new Set((await addressesOfHolders(ctx, organisationIds, roles)).map((one) => one.email)).size;
}
