import type { Cohort } from '#champions/public.ts';
import { listCohorts } from '#champions/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { actorFinder, listedActors, publicActorFinder, summaryIn } from '#register/public.ts';
import type { Application } from '../calls/application.rules.ts';
import type { PlaceCall } from '../calls/call.rules.ts';
import { listTerritories } from '../missions/queries.ts';
import { type Candidate, doubtsAbout, type Matcher, matcherOf } from './links.rules.ts';

/** A territory's call looks in its own register, and the programme's among the public actors of all of them. */
export async function readMatcher(ctx: Ctx, { owner }: PlaceCall): Promise<Matcher> {
  const territories = owner.kind === 'territory' ? [owner] : await listTerritories(ctx);
  const finderOf = owner.kind === 'territory' ? actorFinder : publicActorFinder;
  const finders = [];
  for (const territory of territories) finders.push(await finderOf({ ...ctx, territory }));
  return matcherOf(finders);
}

/** The one organisation that a text names, by its name or its link. */
export async function namedCandidate(
  ctx: Ctx,
  call: PlaceCall,
  text: string,
): Promise<Result<Candidate, { readonly code: string; readonly text: string }>> {
  const [first, second] = (await readMatcher(ctx, call))({ name: text, siren: null }).candidates;
  return first && !second ? ok(first) : refuse({ code: first ? 'NAMESAKES' : 'ACTOR_UNKNOWN', text });
}

/** The cohort in force that a call's winners form. Its rule set has the call's id. */
export async function cohortOfCall({ db }: Ctx, call: PlaceCall): Promise<Cohort | null> {
  if (call.prize !== 'cohort' || !call.resultsAt) return null;
  return (await listCohorts({ db })).find((one) => one.ruleSetId === call.id) ?? null;
}

export interface Unlinked {
  /** Those that resemble an organisation of the register. */
  readonly doubtful: readonly Application[];
  /** Those that nothing in the register resembles, and that a territory can add to it. */
  readonly absent: readonly Application[];
}

export async function unlinkedAmong(
  ctx: Ctx,
  call: PlaceCall,
  applications: readonly Application[],
): Promise<Unlinked> {
  const unlinked = applications.filter((one) => !one.actor && !one.isOutside);
  if (unlinked.length === 0) return { doubtful: [], absent: [] };
  const match = await readMatcher(ctx, call);
  const doubtful = unlinked.filter((one) => doubtsAbout(match, one).length > 0);
  const others = unlinked.filter((one) => !doubtful.includes(one));
  return { doubtful, absent: call.owner.kind === 'territory' ? others : [] };
}

/** The published winners whose page has no town or no pitch, which the press kit and the showcase print. */
export async function incompleteWinners(
  ctx: Ctx,
  call: PlaceCall,
  chosen: readonly Application[],
): Promise<Pick<Candidate, 'slug' | 'name'>[]> {
  if (!call.resultsAt || call.prize === 'list') return [];
  const actors = await listedActors(
    ctx,
    chosen.flatMap((one) => one.actor?.slug ?? []),
  );
  return actors.filter((one) => !one.commune || !summaryIn(one, 'fr'));
}
