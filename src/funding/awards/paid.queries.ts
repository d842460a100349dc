import type { Ctx } from '#kit/context/ctx.ts';
import { readAwards } from '../applications/queries.ts';
import { amountsByYear } from '../model/award-sums.rules.ts';

export async function findAwardPayments(
  ctx: Pick<Ctx, 'db'>,
  id: string,
  day: string,
): Promise<Map<number, number>> {
  const entries = (await readAwards(ctx)).find((one) => one.id === id)?.entries ?? [];
  const years = amountsByYear({ entries: entries.filter((one) => one.day <= day) });
  return new Map(years.map(({ year, net }) => [year, Number(net)]));
}
