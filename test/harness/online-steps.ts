import { type AppParts, createApp } from '#app/app.ts';
import { exampleId } from '#kit/base/ids.ts';
import { rechercheEntreprises } from '#sirene/online/recherche-entreprises.gateway.ts';
import { type Played, type PlayedRegister, playRegister } from './online-register.ts';
import { Visitor } from './visitor.ts';
import type { World } from './world.ts';

/** The program of this world where it may ask a played online register, which never makes it wait. */
export async function withOnline(
  world: World,
  play: (url: URL, rank: number) => Played,
): Promise<{
  server: PlayedRegister;
  onlineRegister: AppParts['onlineRegister'];
  enter: (mandate: string) => Promise<Visitor>;
}> {
  const server = await playRegister(play);
  // The world's clock stands still, so a wait only moves this one.
  let waited = 0;
  const onlineRegister = rechercheEntreprises({
    base: server.base,
    now: () => world.parts.now().getTime() + waited,
    wait: async (milliseconds) => {
      waited += milliseconds;
    },
    fetch: (url, options) => fetch(url, options),
    patience: 2_000,
  });
  const app = createApp({ ...world.parts, onlineRegister });
  return {
    server,
    onlineRegister,
    enter: async (mandate) => {
      const visitor = new Visitor(app);
      await visitor.post('/entrer-comme', { mandate: exampleId(mandate) });
      return visitor;
    },
  };
}
