import type { Cohort } from '#champions/public.ts';
import { listCohorts } from '#champions/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { actorFinder } from '#register/public.ts';
import type { PlaceCall } from '../calls/call.rules.ts';
import { listTerritories } from '../missions/queries.ts';
import { type Matcher, matcherOf } from './links.rules.ts';

/** A territory's call looks in its own register, and the programme's in all of them. */
export async function readMatcher(ctx: Ctx, { owner }: PlaceCall): Promise<Matcher> {
  const territories = owner.kind === 'territory' ? [owner] : await listTerritories(ctx);
  const finders = [];
  for (const territory of territories) finders.push(await actorFinder({ ...ctx, territory }));
  return matcherOf(finders);
}

/** The cohort in force that a call's winners form. Its rule set has the call's id. */
export async function cohortOfCall({ db }: Ctx, call: PlaceCall): Promise<Cohort | null> {
  if (call.prize !== 'cohort' || !call.resultsAt) return null;
  return (await listCohorts({ db })).find((one) => one.ruleSetId === call.id) ?? null;
}
