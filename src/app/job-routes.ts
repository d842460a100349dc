import type { Route } from '#kit/http/route.ts';

/** Routes that are jobs by their address: their work grows with the data. Any other says `job: true` itself. */
const jobPaths = {
  /** Tables and archives to download, and the forms of a territory's selections, which read every selected row. */
  GET: /\.(?:csv|xlsx|zip|parquet|geojson)$|^\/territoire\/.*\/selection\//,
  /** Actions on a selection, which may be a whole list, and undoing one in a territory. */
  POST: /\/selection(?:\/|$)|^\/territoire\/.*\/annulation$/,
} as const;

/** Their first use reads the whole directory, or waits for the search for duplicates. */
const slowPages = [
  '/',
  '/acteurs',
  '/acteurs/activites',
  '/acteurs/carte',
  '/acteurs/doublons/:a/:b',
  '/acteurs/graphe',
  '/acteurs/paysage',
  '/acteurs/tableau',
  '/champions/cohortes/:slug/annonce',
  '/champions/programme/classement',
  '/champions/selections/classement',
  '/mon-espace',
  '/recherche',
  '/territoire/a-traiter',
  '/territoire/acteurs',
  '/territoire/rapports/:year',
];

/** A document may read as much as a page, and then waits for its turn to be drawn. */
const documentPath = /\.(?:pdf|docx)$/;

function maySlowDown({ method, path }: Route): boolean {
  return method === 'GET' && (slowPages.includes(path) || documentPath.test(path));
}

export function withJobs(routes: readonly Route[]): Route[] {
  return routes.map((route) => {
    if (route.method === 'GET' && /^\/connexion(?:\/|$)/.test(route.path))
      return { ...route, tellsToWait: true };
    if (maySlowDown(route)) return { ...route, job: 'when slow' };
    return jobPaths[route.method].test(route.path) ? { ...route, job: true } : route;
  });
}
