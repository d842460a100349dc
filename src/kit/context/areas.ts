// The parts of Totem that an instance can switch off. See docs/reference/areas.md.

import type { Said } from '../base/i18n.ts';
import { splitScope } from './scope.ts';
import type { Role } from './viewer.ts';

export const areaNames = [
  'programme',
  'labels',
  'funding',
  'international',
  'council',
  'members',
  'surveys',
  'events',
  'champions',
  'places',
  'reports',
  'applying',
  'posts',
] as const;
export type Area = (typeof areaNames)[number];

interface AreaDeclaration {
  /** It is off whenever this one is. */
  readonly needs?: Area;
  /** Its addresses, with those below them and their files. The longest that matches decides; several areas may share one. */
  readonly paths: readonly string[];
  /** A role is unused when every area that lists it is off. */
  readonly roles?: readonly Role[];
}

// Juries and investment committees meet on the council's pages, under its roles.
const meetings = ['/conseil', '/convocations', '/assemblees'];
const meetingRoles = ['council_secretariat', 'council_president', 'council_member'] as const;
// Missions have one address, whether the programme or a territory runs them.
const missions = ['/international/missions', '/international/nouvelle-mission', '/integrer/missions'];
// Every kind of call is on one list. The addresses below it are the label's.
const callList = ['/appels', '/nouvel-appel'];
const applications = [
  '/candidatures',
  '/api/v1/plans',
  '/lettres',
  '/lectures',
  '/engagements',
  '/territoire/acteurs/selection/soutien',
];

export const areas: Readonly<Record<Area, AreaDeclaration>> = {
  programme: {
    paths: [
      '/programme',
      '/site/pages/programme',
      '/champions/programme',
      '/mandats/fonctions',
      '/mandats/roles-publics',
      '/mandats/passation',
      '/reseau/territoires',
    ],
    roles: ['programme_office'],
  },
  labels: {
    needs: 'programme',
    paths: [
      ...callList,
      '/appels/',
      '/api/v1/calls',
      '/api/v1/applications',
      '/candidatures/nouvelle',
      '/candidatures/import',
      '/instruction',
      '/jury',
      '/jurys/label',
      '/expertise',
      '/decisions',
      '/financements/modeles',
      '/labels',
      '/attestations',
      ...applications,
      ...meetings,
    ],
    roles: ['expert', 'deciding_authority', 'territory_writer', ...meetingRoles],
  },
  funding: {
    needs: 'programme',
    paths: [
      ...callList,
      '/financements',
      '/financements/modeles',
      '/jurys/financements',
      '/evaluation',
      '/api/v1/calls',
      '/api/v1/applications',
      '/api/v1/awards',
      '/reseau/aides',
      ...meetings,
    ],
    roles: ['operator', 'fund_manager', 'auditor', 'beneficiary', ...meetingRoles],
  },
  international: { needs: 'programme', paths: ['/international', ...missions] },
  council: {
    paths: [
      '/conseil/deliberations.csv',
      '/conseil/deliberations.json',
      '/conseil/deliberations-repetition.csv',
      '/conseil/formats.json',
      '/api/v1/deliberations',
      ...meetings,
    ],
    roles: meetingRoles,
  },
  members: {
    paths: [
      '/territoire/adherents',
      '/territoire/acteurs/selection/adhesion',
      '/api/v1/memberships',
      '/territoire/adherer',
      '/mon-entreprise/adhesion',
    ],
  },
  surveys: {
    paths: [
      '/api/v1/survey-answers',
      '/territoire/enquetes',
      '/territoire/questionnaire',
      '/territoire/acteurs/selection/enquete',
      '/territoire/contacts/selection/enquete',
    ],
  },
  events: {
    paths: [
      '/territoire/evenements',
      '/agenda',
      '/integrer/agenda',
      '/api/v1/events',
      '/api/v1/registrations',
    ],
  },
  champions: {
    paths: [
      '/champions',
      '/integrer/champions',
      '/territoire/acteurs/selection/champions',
      '/api/v1/cohorts',
      '/attestations',
      '/mon-entreprise/selection',
    ],
  },
  places: {
    paths: [
      ...callList,
      '/places',
      '/jurys/places',
      '/api/v1/calls',
      '/api/v1/applications',
      '/financements/modeles',
      '/evaluation',
      '/territoire/missions',
      '/territoire/acteurs/selection/mission',
      ...missions,
    ],
    roles: ['beneficiary'],
  },
  reports: { paths: ['/territoire/rapports', '/rapports-annuels'] },
  applying: { paths: ['/candidatures/externes', ...applications], roles: ['territory_writer'] },
  posts: { paths: ['/actualites', '/api/v1/posts'] },
};

/** A request's `ctx`, or a site's frame. Without `areasOff`, as in commands and jobs, every area is on. */
export interface AreaState {
  readonly areasOff?: readonly Area[] | undefined;
}

/** A link, a tab or a block. It names its area when its path does not tell. */
export interface InArea {
  readonly path?: string | undefined;
  readonly area?: Area | undefined;
}

/** These areas, and those that need one of them. */
export function withDependants(off: readonly Area[]): Area[] {
  return areaNames.filter((name) => off.some((one) => one === name || one === areas[name].needs));
}

export function hasArea({ areasOff }: AreaState, area: Area): boolean {
  return !areasOff?.includes(area);
}

const areasByPath = [
  ...Map.groupBy(
    areaNames.flatMap((name) => areas[name].paths.map((path) => ({ path, name }))),
    (one) => one.path,
  ),
].sort(([a], [b]) => b.length - a.length);

/** A root that ends with a slash stands only for the addresses below it. */
function isAtOrBelow(path: string, root: string): boolean {
  return path.startsWith(root) && (root.endsWith('/') || /^($|[/.])/.test(path.slice(root.length)));
}

/** Whether this instance shows the link or the block. A path may have a territory's prefix and a query. */
export function isOffered(state: AreaState, { path, area }: InArea): boolean {
  if (!state.areasOff?.length) return true;
  if (area && !hasArea(state, area)) return false;
  if (path === undefined) return true;
  const asked = splitScope(path.replace(/[?#].*/s, '')).path;
  const [, owners] = areasByPath.find(([root]) => isAtOrBelow(asked, root)) ?? [];
  return !owners || owners.some(({ name }) => hasArea(state, name));
}

export function offered<T extends InArea>(state: AreaState, all: readonly T[]): T[] {
  return all.filter((one) => isOffered(state, one));
}

/** A block that one module adds to another's page: null, and nothing read, while its area is off. */
export function inArea<V extends { readonly ctx: AreaState }, Rest extends unknown[], Block>(
  area: Area,
  draw: (visit: V, ...rest: Rest) => Promise<Block>,
): (visit: V, ...rest: Rest) => Promise<Block | null> {
  return async (visit, ...rest) => (hasArea(visit.ctx, area) ? draw(visit, ...rest) : null);
}

export function isRoleOffered(state: AreaState, role: Role): boolean {
  const users = areaNames.filter((name) => areas[name].roles?.includes(role));
  return users.length === 0 || users.some((name) => hasArea(state, name));
}

/** Others rely on what was published: public files, the API and the check of a credential answer in every case. */
export function outlivesArea(path: string, query: URLSearchParams): boolean {
  // `totem verify` asks a running server for this verdict.
  if (path === '/financements/verification') return query.get('format') === 'json';
  return /\.[a-z]+$|^\/(api|attestations)(\/|$)/.test(path);
}

export const areaOffWords: Said = {
  fr: 'Cette partie du site est désactivée. Ses données sont conservées. L’administrateur peut la réactiver dans les réglages.',
  en: 'This part of the site is switched off. Its data is kept. The administrator can switch it on again in the settings.',
};
