import { isUnder, type JournalState, journalState, latestIn, subjectsAfter } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import { type Cache, createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import { json } from '#kit/http/answers.ts';
import { followsWork } from '#kit/http/just-saved.ts';
import type { Route } from '#kit/http/route.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { MandateWorkspace, Task, Tool, WorkspaceMenu, WorkspaceSource } from '#kit/http/workspace.ts';
import type { Live } from '#kit/live/live.ts';
import type { Log } from '#kit/ui/handle.ts';
import { isTerritoryPage, stepParameter } from '#label/public.ts';
import { type MenuPage, menuAt, menuPagesOf, waitingCounts } from '#people/workspace/menu.rules.ts';
import { readTasks, readTools, sources, type UnderMandate, underMandate } from './workspace.ts';

/** Files, streams, personal links, sign-in and a company's own pages never have the menu. */
const noPage =
  /\.|:token|^\/(api|en-direct|logos|integrer|connexion|entrer-comme|parcours|sortie|mon-entreprise)\b/;

/** The live desks and members' phones are fetched again at every ballot: they keep the public frame, which reads nothing. */
const liveSitting =
  /^\/conseil\/seances\/:slug(?!\/(preparation|convocation|seconde-convocation|annulation|nouvelle-date|diffusion|proces-verbal|textes|extraits))/;

const peopleKept = 256;

/** Those of one running program. */
const cachesOf = memoize((_live: Live) => ({
  menus: createCache<readonly MenuPage[]>(peopleKept),
  tools: createCache<readonly Tool[]>(peopleKept * 8),
  counts: createCache<Record<string, number>>(peopleKept),
  tasks: createCache<readonly Task[]>(peopleKept * 8),
}));

export type MenuReader = (route: Route, visit: Visit, person: Viewer) => Promise<WorkspaceMenu | undefined>;

/**
 * Gives each working page its side menu, without its counts. While the journal stands still, that costs one statement. After a
 * write, only the tools of the modules that depend on what was written are read again.
 */
export function createMenuReader(read: Pick<Ctx, 'db'>, log: Log): MenuReader {
  return async (route, visit, person) => {
    if (person.personId === null || noPage.test(route.path) || liveSitting.test(route.path)) return undefined;
    const isPublic = route.gate.kind === 'public' && route.path !== '/recherche' && !followsWork(visit);
    if (isPublic && route.path === '/') return undefined;
    const { territory, council, ...ctx } = visit.ctx;
    const { menus, tools } = cachesOf(ctx.live);
    const key = keyOf(ctx, person);
    // Most posts end in a redirect. One that draws its form again shows the menu that the form had.
    const last = route.method === 'GET' ? undefined : menus.peek(key);
    const current = async (): Promise<readonly MenuPage[]> => {
      const state = await journalState({ db: read.db, pageRead: ctx.pageRead });
      return menus.get(key, state.position.hash, async () =>
        menuPagesOf(
          await eachMandate(ctx, person, async (under) => ({
            mandate: under.mandate,
            tools: await readSources(tools, readTools, under, state),
          })),
        ),
      );
    };
    const pages = await (last ??
      current().catch((error: unknown): MenuPage[] => {
        if (error instanceof DatabaseUnavailable) throw error;
        // A fault in one module's tools must not close every page.
        log({ level: 'error', part: 'menu', error: error instanceof Error ? error.stack : String(error) });
        return [];
      }));
    const step = isTerritoryPage(route.path) && visit.url.searchParams.get(stepParameter);
    // A page of the first step is under its candidature's entry.
    const place = step
      ? { path: `/candidatures/${step}/dossier${visit.path}`, scope: undefined, isPublic: false }
      : { path: visit.path, scope: territory ?? council, isPublic };
    const usable = pages.filter((one) => visit.site.mail !== 'none' || one.kind !== 'tab' || !one.needsMail);
    return menuAt(usable, place) ?? undefined;
  };
}

/** GET /mon-espace/en-attente.json: how many things wait on each page of this person's menu. */
export const showWaitingCounts: Screen = async ({ ctx, viewer }) => {
  const { counts, tools, tasks } = cachesOf(ctx.live);
  const state = await journalState(ctx);
  const workspaceOf = async (under: UnderMandate): Promise<MandateWorkspace> => {
    const [ownTools, ownTasks] = await Promise.all([
      readSources(tools, readTools, under, state),
      readSources(tasks, readTasks, under, state, { checksFirst: true }),
    ]);
    return { mandate: under.mandate, tools: ownTools, tasks: ownTasks };
  };
  const response = json(
    await counts.get(keyOf(ctx, viewer), state.position.hash, async () =>
      waitingCounts(await eachMandate(ctx, viewer, workspaceOf)),
    ),
  );
  response.headers.set('cache-control', 'private, no-store');
  return response;
};

export async function cachedTools(under: UnderMandate): Promise<Tool[]> {
  return readSources(cachesOf(under.ctx.live).tools, readTools, under, await journalState(under.ctx));
}

function keyOf(ctx: Ctx, person: Viewer): string {
  return `${person.personId} ${JSON.stringify(person.mandates)} ${civilDay(ctx.now())} ${ctx.areasOff}`;
}

function eachMandate<T>(ctx: Ctx, person: Viewer, read: (under: UnderMandate) => Promise<T>): Promise<T[]> {
  return Promise.all(person.mandates.map(async (mandate) => read(await underMandate(ctx, person, mandate))));
}

/**
 * The tools or the tasks of every source. Each is kept until a subject that it depends on is written. `checksFirst` then asks the
 * source whether the write concerns this person, which is quicker than reading tasks again, and slower than reading tools.
 */
async function readSources<T>(
  cache: Cache<readonly T[]>,
  read: (source: WorkspaceSource, under: UnderMandate) => Promise<readonly T[]>,
  under: UnderMandate,
  state: JournalState,
  { checksFirst } = { checksFirst: false },
): Promise<T[]> {
  const { ctx, viewer, mandate } = under;
  const key = `${keyOf(ctx, viewer)} ${mandate.id}`;
  const parts = sources.map((source, rank) => {
    const load = (): Promise<readonly T[]> => read(source, under);
    if (!source.dependsOn) return load();
    const kinds = [...source.dependsOn, 'people/mandate'];
    const version = `${state.series} ${latestIn(state, kinds)?.seq ?? 0}`;
    return cache.get(`${key} ${rank}`, version, load, async (before) => {
      const [series, since = '0'] = before.version.split(' ');
      if (!checksFirst || !source.isUnchangedBy || series !== state.series) return load();
      const subjects = (await subjectsAfter(ctx, BigInt(since))).filter((one) => isUnder(one, kinds));
      return (await source.isUnchangedBy(subjects, ctx, viewer)) ? before.value : load();
    });
  });
  return (await Promise.all(parts)).flat();
}
