import { isUnder, type JournalState, journalState, latestIn, subjectsAfter } from '#journal/public.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate, Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import type { Route } from '#kit/http/route.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MandateWorkspace, WorkspaceMenu } from '#kit/http/workspace.ts';
import type { Log } from '#kit/ui/handle.ts';
import { type MenuPages, menuAt, menuPagesOf } from '#people/workspace/menu.rules.ts';
import { readSource, sources, underMandate } from './workspace.ts';

/** Files, streams, personal links, sign-in and the home page never have the menu. */
const noPage = /\.|:token|^\/(api|en-direct|logos|integrer|connexion|entrer-comme|sortie)\b|^\/$/;

/** The live desks and members' phones are fetched again at every ballot: they keep the public frame, which reads nothing. */
const liveSitting =
  /^\/conseil\/seances\/:slug(?!\/(preparation|convocation|seconde-convocation|annulation|nouvelle-date|diffusion|proces-verbal|textes|extraits))/;

const peopleKept = 256;

export type MenuReader = (route: Route, visit: Visit, person: Viewer) => Promise<WorkspaceMenu | undefined>;

/**
 * Gives each working page its side menu. While the journal stands still, that costs one statement. After a write, only the
 * modules that depend on what was written are read again.
 */
export function createMenuReader(read: Pick<Ctx, 'db'>, log: Log): MenuReader {
  const menus = createCache<MenuPages>(peopleKept);
  const parts = createCache<MandateWorkspace>(peopleKept * 8);

  const readPages = async (
    ctx: Ctx,
    person: Viewer,
    key: string,
    state: JournalState,
  ): Promise<MenuPages> => {
    const forMandate = async (mandate: Mandate): Promise<MandateWorkspace[]> => {
      const under = await underMandate(ctx, person, mandate);
      return Promise.all(
        sources.map((source, rank) => {
          const load = (): Promise<MandateWorkspace> => readSource(source, under);
          if (!source.dependsOn) return load();
          const kinds = [...source.dependsOn, 'people/mandate'];
          const version = `${state.series} ${latestIn(state, kinds)?.seq ?? 0}`;
          return parts.get(`${key} ${mandate.id} ${rank}`, version, load, async (before) => {
            const [series, since = '0'] = before.version.split(' ');
            if (!source.isUnchangedBy || series !== state.series) return load();
            const subjects = (await subjectsAfter(ctx, BigInt(since))).filter((one) => isUnder(one, kinds));
            return (await source.isUnchangedBy(subjects, under.ctx, under.viewer)) ? before.value : load();
          });
        }),
      );
    };
    return menuPagesOf((await Promise.all(person.mandates.map(forMandate))).flat());
  };

  return async (route, visit, person) => {
    if (person.personId === null || noPage.test(route.path) || liveSitting.test(route.path)) return undefined;
    const { territory, council, ...ctx } = visit.ctx;
    const key = `${person.personId} ${JSON.stringify(person.mandates)} ${civilDay(ctx.now())}`;
    // Most posts end in a redirect. One that draws its form again shows the menu that the form had.
    const last = route.method === 'GET' ? undefined : menus.peek(key);
    const current = async (): Promise<MenuPages> => {
      const state = await journalState({ db: read.db, pageRead: ctx.pageRead });
      return menus.get(key, state.position.hash, () => readPages(ctx, person, key, state));
    };
    const pages = await (last ?? current()).catch((error: unknown): MenuPages => {
      if (error instanceof DatabaseUnavailable) throw error;
      // A fault in one module's tasks must not close every page.
      log({ level: 'error', part: 'menu', error: error instanceof Error ? error.stack : String(error) });
      return menuPagesOf([]);
    });
    const place = { path: visit.path, scope: territory ?? council, isPublic: route.gate.kind === 'public' };
    return menuAt(pages, place) ?? undefined;
  };
}
