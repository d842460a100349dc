import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import {
  companiesById,
  isBasedHere,
  type ListedCompany,
  listDuplicates,
  otherPlaces,
  presentationGaps,
  publicFacts,
  readPresentations,
  readStandings,
  selectableAmong,
  unrecordedOutcomes,
} from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { type Check, missingHeadcount, oldFigures } from './checks.rules.ts';

type Found = readonly [actorId: string, check: Check];

/** Whether each is one company, of this territory, and still in business. */
async function identityChecks(ctx: Ctx, companies: readonly ListedCompany[], lang: Lang): Promise<Found[]> {
  const { open, later } = (await listDuplicates(ctx)).byVerdict;
  const ids = companies.map((one) => one.id);
  const places = await otherPlaces(ctx, ids, lang);
  const standings = await readStandings(ctx, ids);
  const ended = new Set((await unrecordedOutcomes(ctx)).ids);
  const found = companies.flatMap(({ id, activeUntil }): Found[] =>
    ended.has(id) && !activeUntil ? [[id, { kind: 'saidEnded' }]] : [],
  );
  for (const { a, b } of [...open, ...later]) {
    if (places.has(a.id)) found.push([a.id, { kind: 'duplicate', slug: b.slug, name: b.name }]);
    if (places.has(b.id)) found.push([b.id, { kind: 'duplicate', slug: a.slug, name: a.name }]);
  }
  for (const id of ids) {
    const [others = [], standing] = [places.get(id), standings.get(id)];
    for (const place of others) found.push([id, { kind: 'elsewhere', ...place }]);
    if (others.length === 0 && standing && !isBasedHere(standing)) found.push([id, { kind: 'notLocal' }]);
  }
  return found;
}

async function cardChecks(ctx: Ctx, companies: readonly ListedCompany[], isTeam: boolean): Promise<Found[]> {
  const slugs = companies.map((one) => one.slug);
  const today = civilDay(ctx.now());
  const shown = await publicFacts(ctx, slugs);
  const ranked = isTeam ? await selectableAmong(ctx, slugs) : [];
  return (await readPresentations(ctx, slugs)).flatMap((one) => {
    const readings = [shown.get(one.slug), ranked.find(({ id }) => id === one.id)?.facts].filter(
      (facts) => facts !== undefined,
    );
    const gaps = presentationGaps(one).filter((kind) => isTeam || kind !== 'address');
    return [
      ...oldFigures(readings, today),
      ...missingHeadcount(readings, today),
      ...gaps.map((kind) => ({ kind })),
    ].map((check): Found => [one.id, check]);
  });
}

/** By actor's id. The programme office gets only what the public pages show: duplicates and contacts are a team's own. */
export async function readChecks(
  ctx: Ctx,
  owner: Owner,
  ids: readonly string[],
  lang: Lang,
): Promise<Map<string, Check[]>> {
  const checks = new Map<string, Check[]>();
  const all = await companiesById({ db: ctx.db }, ids);
  for (const territory of new Map(all.map((one) => [one.territory.id, one.territory])).values()) {
    const companies = all.filter((one) => one.territory.id === territory.id);
    const [scoped, isTeam] = [{ ...ctx, territory }, territory.id === owner.id];
    const ofIdentity = isTeam ? await identityChecks(scoped, companies, lang) : [];
    for (const [id, check] of [...ofIdentity, ...(await cardChecks(scoped, companies, isTeam))])
      checks.set(id, [...(checks.get(id) ?? []), check]);
  }
  return checks;
}
