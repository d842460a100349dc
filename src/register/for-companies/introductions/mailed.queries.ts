import type { Reader } from '#register/actors/core/territory.queries.ts';
import { recipientsOf } from './queries.ts';

/** The most that a step of these requests can mail on the companies' side. */
export async function countContacts(
  ctx: Reader,
  rows: readonly { readonly actorId: string }[],
): Promise<number> {
  return [...(await recipientsOf(ctx, rows)).values()].flat().length;
}
