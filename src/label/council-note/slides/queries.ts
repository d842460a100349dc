import type { Ctx } from '#kit/context/ctx.ts';
import { readSupporters } from '../../letters/supporters/queries.ts';

/** The supporters that the slides sent for this subject may name today. */
export async function publicSupporters(ctx: Ctx, subject: string): Promise<string[]> {
  const { named } = await readSupporters(ctx, subject.replace('label/candidature/', ''));
  return named.flatMap(({ letters }) => letters.map((letter) => letter.structureName));
}
