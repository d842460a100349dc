// Which sections have nothing to show. Each answer comes from the query that fills the section's page.
import { listCohorts } from '#champions/public.ts';
import { allFigures, listSourceUses } from '#evidence/public.ts';
import { readEnvelopes } from '#funding/public.ts';
import { cached } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Live } from '#kit/live/live.ts';
import { namedSubjects } from '#label/public.ts';
import { hasListed } from '#register/public.ts';
import { type SiteState, siteSections, territoryRead } from '../core/site.queries.ts';
import { countPosts } from '../posts/queries.ts';

type Count = (ctx: Ctx) => Promise<number>;

/** Pinned, since the sign-in page reads them too. */
const bySite = { key: ({ territory }: Ctx) => territory?.id ?? '', limit: 256, isPinned: true };

function keptCount(subjects: readonly string[], load: Count): Count {
  return cached({ ...bySite, dependsOn: [...subjects, 'people/organisation'], load });
}

/** These modules add or withdraw figures and sources under their own subjects. */
const figureWriters = ['evidence', 'label', 'champions', 'funding', 'register/exposure'];

const counts: Readonly<Record<string, Count>> = {
  '/champions': keptCount(['champions/cohort'], async (ctx) => (await listCohorts(ctx)).length),
  '/acteurs': cached({ ...bySite, load: async (ctx: Ctx) => Number(await hasListed(ctx)) }),
  '/candidatures': keptCount(['label'], async (ctx) => (await namedSubjects(ctx)).size),
  '/financements': keptCount(['funding'], async (ctx) => (await readEnvelopes(ctx)).length),
  '/chiffres': keptCount(figureWriters, async (ctx) => (await allFigures(ctx)).length),
  '/sources': keptCount(figureWriters, async (ctx) => (await listSourceUses(ctx)).length),
  '/actualites': keptCount(['site'], countPosts),
};

/** By territory. */
const lastRead = memoize((_live: Live) => new Map<string | undefined, readonly string[]>());

/** The empty sections of the site that this request reads. */
export async function emptyPaths(state: SiteState, visit: Visit): Promise<readonly string[]> {
  const territory = territoryRead(state, visit);
  const ctx = { ...visit.ctx, territory };
  const empty: string[] = [];
  for (const path of [...siteSections(state, territory).map((one) => one.path), '/sources'])
    if ((await counts[path]?.(ctx)) === 0) empty.push(path);
  lastRead(ctx.live).set(territory?.id, empty);
  return empty;
}

/** The same as they were last read, without a query. */
export function lastEmptyPaths(state: SiteState, visit: Visit): readonly string[] {
  return lastRead(visit.ctx.live).get(territoryRead(state, visit)?.id) ?? [];
}
