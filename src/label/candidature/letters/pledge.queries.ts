import type { Commitment } from '#evidence/public.ts';
import { commitmentsOf } from '#evidence/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isSameOrganisation } from '#register/public.ts';
import { lineRequests } from './line.queries.ts';
import { promisesFunding, repeatsPromise } from './line.rules.ts';
import { pledgeId } from './pledge.rules.ts';
import { lettersInForce, type SignedLetter } from './queries.ts';
import { readSupporters } from './supporters/queries.ts';

/** Gives the id of a letter's commitment: the plan's line that it answers, or else its own. */
export async function commitmentIds(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
): Promise<(letter: SignedLetter) => string> {
  const requests = await lineRequests(ctx, candidatureId);
  return (letter) =>
    (promisesFunding(letter) && requests.get(letter.invitationId)?.line.id) || pledgeId(letter);
}

/** The letters whose pledge is no commitment: it resembled one, the team withdrew it, or an earlier release stored the letter. */
export async function uncountedPledges(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<SignedLetter[]> {
  const commitments = await commitmentsOf(ctx, `label/candidature/${candidatureId}`);
  const counted = new Set(commitments.map(({ id }) => id));
  const letters = await lettersInForce(ctx, candidatureId);
  const idOf = await commitmentIds(ctx, candidatureId);
  return letters.filter((letter) => {
    const { promise, origin } = letter;
    if (promise === null || counted.has(idOf(letter))) return false;
    return !origin || !commitments.some((one) => repeatsPromise(promise, one, one.now.amountCents));
  });
}

/** Those of these commitments whose publication would name a supporter who pledged by letter, and has not agreed to be named. */
export async function unnamedPledges(ctx: Ctx, commitments: readonly Commitment[]): Promise<Commitment[]> {
  const unnamed: Commitment[] = [];
  for (const [subject, own] of Map.groupBy(commitments, (one) => one.subject)) {
    const candidatureId = subject.replace('label/candidature/', '');
    const { named } = await readSupporters(ctx, candidatureId);
    const names = named.flatMap(({ letters }) => letters.map((one) => one.structureName));
    const letters = (await lettersInForce(ctx, candidatureId)).filter(
      (letter) => letter.promise && !names.some((name) => isSameOrganisation(name, letter.structureName)),
    );
    const idOf = await commitmentIds(ctx, candidatureId);
    unnamed.push(
      ...own.filter(({ id, owner }) =>
        letters.some((letter) => idOf(letter) === id || isSameOrganisation(owner, letter.structureName)),
      ),
    );
  }
  return unnamed;
}
