import type { Ctx } from '#kit/context/ctx.ts';
import { readAwards } from '../applications/queries.ts';
import { amountsByYear } from '../model/award-sums.rules.ts';

/** An entry that was reversed was a mistake, so it counts in no year. */
export async function findAwardPayments(
  ctx: Pick<Ctx, 'db'>,
  id: string,
  day: string,
): Promise<Map<number, number> | null> {
  const entries = (await readAwards(ctx)).find((one) => one.id === id)?.entries ?? [];
  const standing = entries.filter((one) => !one.reverses && !one.reversedBy);
  if (standing.length === 0) return null;
  const years = amountsByYear({ entries: standing.filter((one) => one.day <= day) });
  return new Map(years.filter(({ net }) => net !== 0n).map(({ year, net }) => [year, Number(net)]));
}
