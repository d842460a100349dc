import { cohortPath, listCohorts } from '#champions/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { isOffered, offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Scope, splitScope } from '#kit/context/scope.ts';
import { nobody } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { actorAddresses, actorLogos, countActorAddresses, findActor } from '#register/public.ts';
import { hostedTerritories, sitePath, siteSections, siteState } from '../core/site.queries.ts';
import { findPageAt } from '../own-pages/queries.ts';
import { listPosts } from '../posts/queries.ts';
import { entriesOf, type SearchReader } from '../search/entries.queries.ts';
import { actorEntry } from '../search/queries.ts';
import { inBoth } from '../search/rules.ts';

/** Sitemaps and previews show what a visitor without an account sees, whoever asks for them. */
function visitor(ctx: Ctx): SearchReader {
  return { ctx, viewer: nobody, today: civilDay(ctx.now()), publicUrl: null, writesPosts: false };
}

/** The public pages that a section links to, beside its records. */
const subpages: Readonly<Record<string, readonly string[]>> = {
  '/': ['/donnees', '/accessibilite', '/mentions-legales', '/confidentialite'],
  '/acteurs': ['/acteurs/carte', '/acteurs/paysage', '/acteurs/tableau'],
  '/programme': ['/appels', '/labels', '/labels/reseau'],
  '/reseau': ['/reseau/champions'],
  '/conseil': ['/conseil/membres', '/conseil/seances', '/conseil/deliberations'],
  '/financements': ['/financements/appels', '/international'],
};

export interface PublicPaths {
  readonly total: number;
  range(from: number, count: number): Promise<string[]>;
}

/** The public pages of every site of the instance. Actors come last, and are read a range at a time. */
export async function publicPaths(ctx: Ctx): Promise<PublicPaths> {
  const state = await siteState(ctx);
  const sites: (Scope | undefined)[] = state.root
    ? [...hostedTerritories(state)]
    : [undefined, ...hostedTerritories(state)];
  const paths = new Set<string>();
  for (const territory of sites) {
    const sections = siteSections(state, territory).flatMap(({ path }) => [path, ...(subpages[path] ?? [])]);
    const reader = visitor(territory ? { ...ctx, territory } : ctx);
    const posts = [...(await entriesOf.actualites(reader)), ...(await entriesOf.pages(reader))];
    for (const path of [...sections, ...posts.map((post) => post.path)])
      paths.add(sitePath(state, territory, path));
  }
  for (const kind of ['appels', 'deliberations', 'aides'] as const)
    for (const { path, flag } of offered(state, await entriesOf[kind](visitor(ctx))))
      if (flag === null) paths.add(path);
  const territories = new Map(state.territories.map((one) => [one.id, one]));
  for (const cohort of await listCohorts({ db: ctx.db }))
    paths.add(sitePath(state, territories.get(cohort.owner.id), cohortPath(cohort)));
  for (const path of paths) if (!isOffered(state, { path })) paths.delete(path);
  return {
    total: paths.size + (await countActorAddresses(ctx)),
    range: async (from, count) => {
      const first = [...paths].slice(from, from + count);
      const actors = await actorAddresses(ctx, Math.max(0, from - paths.size), count - first.length);
      return [
        ...first,
        ...actors.map((one) => sitePath(state, territories.get(one.territoryId), `/acteurs/${one.slug}`)),
      ];
    },
  };
}

export interface PreviewSubject {
  readonly title: Said;
  readonly detail?: Said | undefined;
  /** The hash of a stored image. */
  readonly picture?: string | undefined;
}

const kindsByPath = [
  [/^((\/financements)?\/appels|\/places)\/[^/]+$/, 'appels'],
  [/^\/conseil\/deliberations\/[^/]+$/, 'deliberations'],
  [/^\/financements\/dossiers\/[^/]+$/, 'aides'],
] as const;

/** What the public page at this path is about; undefined for any other path. */
export async function previewSubject(ctx: Ctx, path: string): Promise<PreviewSubject | undefined> {
  if (!isOffered(ctx, { path })) return undefined;
  const [, section, slug = ''] = /^\/(acteurs|actualites|pages)\/([a-z0-9-]+)$/.exec(path) ?? [];
  if (section === 'acteurs') {
    const profile = await findActor(ctx, slug);
    if (!profile) return undefined;
    const entry = actorEntry(profile.actor);
    const detail = inBoth((lang) => [entry.detail[lang], entry.summary?.[lang]].filter(Boolean).join(' · '));
    return { ...entry, detail, picture: (await actorLogos(ctx, [slug])).get(slug)?.sha256 };
  }
  if (section === 'actualites' || section === 'pages') {
    const post = section === 'pages' ? await findPageAt(ctx, slug) : (await listPosts(ctx, { slug }))[0];
    return post && { title: post.title, picture: post.images[0]?.sha256 };
  }
  if (path.startsWith('/champions/'))
    return (await listCohorts({ db: ctx.db })).find((cohort) => cohortPath(cohort) === path);
  const kind = kindsByPath.find(([pattern]) => pattern.test(path))?.[1];
  if (kind)
    return (await entriesOf[kind](visitor(ctx))).find((entry) => splitScope(entry.path).path === path);
  const entry = siteSections(await siteState(ctx), ctx.territory).find((one) => one.path === path);
  return entry?.about && { title: entry.label, detail: entry.about };
}
