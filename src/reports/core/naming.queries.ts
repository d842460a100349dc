import type { Ctx } from '#kit/context/ctx.ts';
import { printsName } from './naming.rules.ts';
import { readEditions } from './queries.ts';
import type { Edition } from './rules.ts';

/** The territory's published editions that print one of these names, the latest first. */
export async function editionsNaming(
  ctx: Pick<Ctx, 'db' | 'territory'>,
  names: readonly string[],
): Promise<Edition[]> {
  return (await readEditions(ctx)).filter((one) => one.withdrawal === null && printsName(one.content, names));
}
