// Who reads which page in the page benchmark, and the writes that it makes between two readings.
import { randomUUID } from 'node:crypto';
import { routes } from '#app/routes.ts';
import { exampleId } from '#kit/base/ids.ts';
import type { Role } from '#kit/context/viewer.ts';
import type { Route } from '#kit/http/route.ts';
import { samplesToday } from '../test/browser/samples-today.ts';
import { visitorAt } from '../test/harness/http-visitor.ts';
import { exampleMandate, exampleRoles, readersOf } from '../test/harness/readers.ts';
import type { Visitor } from '../test/harness/visitor.ts';

export type Site = (role: Role) => Visitor;

export interface Page {
  readonly path: string;
  readonly role: Role;
}

/** Routes without an extension that answer a stream, a file or a redirection, never a page. */
const notPages = [
  '/en-direct',
  '/oembed',
  '/connexion/oidc',
  '/connexion/oidc/retour',
  '/sortie/oidc',
  '/sujets/label/candidature/:id',
  '/sujets/council/deliberation/:id',
  '/sujets/funding/proposal/:id',
  '/journal/horodatages/:number',
  '/logos/:hash',
  '/logos/acteurs/:hash',
  '/actualites/:slug/images/:id',
  '/pages/texte/illustrations/:id',
  '/site/illustrations/:id',
  '/pages/:slug/images/:id',
  '/images/:hash',
  '/candidatures/:slug/dossier/pieces/:id',
  '/candidatures/:slug/dossier/visites/:id/photos/:photo',
  '/candidatures/:slug/suivi/preuves/:id',
  '/candidatures/:slug/externe/decision/document',
  '/expertise/:assignment/pieces/:id',
  '/conseil/seances/:slug/preparation/points/:id/pieces/:piece',
  '/conseil/seances/:slug/points/:rank/pieces/:id',
  '/financements/dossiers/:id/pieces/:piece',
  '/financements/dossiers/:id/documents/:piece/pdf',
  '/financements/dossiers/:id/documents/:piece/docx',
  '/financements/dossiers/:id/avenants/:file',
  '/financements/dossiers/:id/recouvrements/:file',
  '/financements/nature/pieces/:id',
  '/financements/brouillons/:id/pieces/:piece',
];

/** Addresses and readers that cost more than the sample of their route. */
export const alsoRead: readonly Page[] = [
  { path: '/mon-espace', role: 'fund_manager' },
  { path: '/mon-espace', role: 'programme_office' },
  { path: '/instruction/dossier-4', role: 'programme_office' },
  { path: '/decisions/dossier-2', role: 'deciding_authority' },
  { path: '/recherche?q=p', role: 'fund_manager' },
  { path: '/financements?par=beneficiaire', role: 'operator' },
  { path: '/financements/appels/premiers-tickets-repetition', role: 'operator' },
];

/** The example's people, signed in on a running program. */
export async function signIn(url: string): Promise<Site> {
  const visitors = new Map<Role, Visitor>();
  for (const role of exampleRoles) {
    const visitor = visitorAt(url);
    await visitor.postExactly('/entrer-comme', { mandate: exampleId(exampleMandate(role)) });
    visitors.set(role, visitor);
  }
  return (role) => visitors.get(role) ?? visitorAt(url);
}

/** Routes that may answer a page: files are known by their extension. */
export function pageRoutes(wanted: RegExp): Route[] {
  return routes.filter(
    ({ method, path }) =>
      method === 'GET' && !path.includes('.') && !notPages.includes(path) && wanted.test(path),
  );
}

export interface Found {
  /** By route. */
  readonly pages: Map<string, Page>;
  /** Routes for which no address answered, be it with a file. */
  readonly missed: Route[];
  readonly links: Set<string>;
}

/** One address for each of these routes: its sample, else one made from the links given or met on the other pages. */
export async function findPages(
  as: Site,
  wanted: readonly Route[],
  given: Iterable<string> = [],
): Promise<Found> {
  const found: Found = { pages: new Map(), missed: [], links: new Set(given) };
  const sampleOf = ({ path }: Route) => samplesToday[path] ?? (path.includes(':') ? null : path);
  for (const route of wanted.toSorted((a, b) => Number(!sampleOf(a)) - Number(!sampleOf(b)))) {
    const sample = sampleOf(route);
    const paths = [...(sample ? [sample] : []), ...addressesOf(route, found.links)];
    if (!(await readFirst(as, route, paths, found))) found.missed.push(route);
  }
  return found;
}

/** Links of the route's shape first, then the same records as other links name them. */
export function addressesOf({ path }: Route, links: ReadonlySet<string>): string[] {
  const [, record = '', rest = ''] = /^(.*:\w+)(.*)$/.exec(path) ?? [];
  if (record === '') return [];
  const shape = new RegExp(`^${record.replace(/:\w+/g, '[^/]+')}(?=/|$)`);
  const made = [...links].flatMap((link) => shape.exec(link)?.[0].concat(rest) ?? []);
  const free = [...new Set(made)].filter((one) => !routes.some((route) => route.path === one));
  return free.toSorted((a, b) => Number(links.has(b)) - Number(links.has(a))).slice(0, 8);
}

async function readFirst(as: Site, route: Route, paths: readonly string[], found: Found): Promise<boolean> {
  for (const path of paths)
    for (const role of readersOf(route)) {
      const answer = await as(role).raw(path);
      const body = await answer.text();
      if (answer.status >= 500) throw new Error(`${path} answered ${answer.status}`);
      if (answer.status !== 200) continue;
      if (answer.headers.get('content-type')?.startsWith('text/html'))
        found.pages.set(route.path, { path, role });
      for (const link of linksIn(body)) found.links.add(link);
      return true;
    }
  return false;
}

export function linksIn(html: string): string[] {
  return [...html.matchAll(/href="(?:http:\/\/localhost:\d+)?(\/[^"?#]*)/g)].map(([, link = '']) => link);
}

const writeCounts = new WeakMap<Site, number>();

const towns = ['Meylan', 'Grenoble', 'Voiron'];

/**
 * Writes as the forms do: a valuation in the books, a new link, then an edit that makes an actor a start-up with another name, town
 * and year. No page is read after them. Gives the milliseconds that the edit took.
 */
export async function write(as: Site): Promise<number> {
  return (await beginWrite(as))();
}

/** All of `write` but the edit, which the returned function makes. */
export async function beginWrite(as: Site): Promise<() => Promise<number>> {
  const written = (writeCounts.get(as) ?? 0) + 1;
  writeCounts.set(as, written);
  const post = async (role: Role, path: string, fields: Record<string, string>): Promise<number> => {
    const body = new URLSearchParams({ ...fields, once: randomUUID() });
    const began = performance.now();
    const answer = await as(role).raw(path, { method: 'POST', body });
    await answer.arrayBuffer();
    if (answer.status !== 303) throw new Error(`${path} answered ${answer.status}`);
    return performance.now() - began;
  };
  const today = new Date().toISOString().slice(0, 10);
  const edited = `/acteurs/actor-${200 + (written % 797)}/modifier`;
  const { fields } = (await as('territory_lead').get(edited)).form('Enregistrer');
  await post('fund_manager', `/financements/dossiers/${exampleId('application/loan')}/valorisation`, {
    amount: `${written}`,
    day: today,
    method: 'Bench',
  });
  await post('territory_lead', `/acteurs/actor-${written % 100}/liens`, {
    ...{ type: 'partner_of', to: `actor-${100 + (written % 97)}`, from: '2020' },
    ...{ title: 'Bench', publisher: 'Bench', url: 'https://example.org/', readOn: today, mark: 'P' },
  });
  return () =>
    post('territory_lead', edited, {
      ...fields,
      name: `${fields['name']?.slice(0, 80)} Nova${written.toString(36)}`,
      kind: 'startup',
      commune: towns.find((town, rank) => rank >= written % 2 && town !== fields['commune']) ?? '',
      active_from: `${2005 + (written % 19)}`,
    });
}
