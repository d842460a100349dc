import type { Ctx } from '#kit/context/ctx.ts';
import type { Entry, PublicPages } from '#kit/context/public-pages.ts';
import { findActor, findActors } from '#register/actors/actors/actor.queries.ts';
import { actorAddresses, countActorAddresses } from '#register/actors/actors/addresses.queries.ts';
import { actorLogos } from '#register/actors/logos/queries.ts';
import { actorEntry } from './entry.rules.ts';

async function findProfile(ctx: Ctx, path: string): Promise<Entry | undefined> {
  const [, slug] = /^\/acteurs\/([a-z0-9-]+)$/.exec(path) ?? [];
  const profile = slug && (await findActor(ctx, slug));
  if (!profile) return undefined;
  return { ...actorEntry(profile.actor), picture: (await actorLogos(ctx, [slug])).get(slug)?.sha256 };
}

async function openAmong(ctx: Ctx, paths: readonly string[]): Promise<string[]> {
  const slugOf = (path: string): string => path.split('/').at(-1) ?? '';
  const listed = await findActors(ctx, paths.map(slugOf), { ofAnyTerritory: true });
  return paths.filter((path) => listed.has(slugOf(path)));
}

export const profilePages: PublicPages = {
  largeKinds: [
    {
      routes: ['/acteurs/:slug'],
      count: countActorAddresses,
      range: actorAddresses,
      find: findProfile,
      openAmong,
    },
  ],
  details: ['/acteurs/:slug/chiffres', '/acteurs/:slug/faits'],
  notIndexed: [
    '/acteurs/:slug/valeurs',
    '/acteurs/:slug/mise-en-relation',
    '/acteurs/:slug/revendication',
    '/acteurs/:slug/revendication/envoi',
  ],
};
