import type { Ctx } from '#kit/context/ctx.ts';
import { isSamePerson } from '#kit/imports/person-names.ts';
import { lettersInForce, type SignedLetter } from '../queries.ts';
import { storedRequests } from '../requests/queries.ts';
import { likelyCopies } from './rules.ts';

/** The letters in force, with only one of two that are probably the same, until the team says that they are not. */
export async function lettersToPrint(ctx: Ctx, candidatureId: string): Promise<SignedLetter[]> {
  const letters = await lettersInForce(ctx, candidatureId);
  const names = letters.flatMap((one) => one.signatoryName ?? []);
  const hasRepeatedName = names.some((name, rank) =>
    names.slice(0, rank).some((one) => isSamePerson(one, name)),
  );
  if (!hasRepeatedName) return letters;
  const copies = likelyCopies(await storedRequests(ctx, candidatureId));
  return letters.filter((one) => !copies.has(one.invitationId));
}
