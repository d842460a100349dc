import { scopedPath } from '#kit/context/scope.ts';
import type { RecordTab, Visit } from '#kit/http/visit.ts';
import { findingsPath } from '#register/public.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { isTeamRole } from '../candidatures/membership.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { isWriterPage } from '../candidatures/writer-pages.rules.ts';
import { resumeParameter } from '../dossier/answers/rules.ts';
import {
  importListPath,
  isTerritoryPage,
  type StepKey,
  selectionsPath,
  withStepParameter,
} from './steps.rules.ts';

type Name = keyof typeof dossierNavWords;
type Tab = StepKey | 'overview';

interface DossierPage {
  readonly name: Name;
  readonly tab: Tab;
  /** Below `/candidatures/:slug/`, unless it starts with a slash. */
  readonly path: string;
  /** For a call of this site only, or for an external one only. */
  readonly only?: 'here' | 'external';
  /** Other pages that are under its tab. */
  readonly covers?: readonly string[];
}

/** In the order of the work. A tab leads to its first page. */
const pages: readonly DossierPage[] = [
  { tab: 'overview', name: 'overview', path: 'dossier', covers: ['externe/appel'] },
  {
    tab: 'overview',
    name: 'exchanges',
    path: 'dossier/echanges',
    only: 'here',
    covers: ['dossier/visites', 'dossier/observations'],
  },
  { tab: 'overview', name: 'challenge', path: 'dossier/recusations', only: 'here' },
  { tab: 'overview', name: 'decision', path: 'decision', only: 'here' },
  { tab: 'overview', name: 'thread', path: 'fil', only: 'here' },
  { tab: 'overview', name: 'progress', path: 'suivi' },
  { tab: 'territory', name: 'findings', path: findingsPath },
  { tab: 'territory', name: 'importList', path: importListPath, covers: ['/acteurs/imports'] },
  { tab: 'territory', name: 'champions', path: selectionsPath, covers: ['/champions'] },
  { tab: 'plan', name: 'actions', path: 'dossier/plan' },
  { tab: 'plan', name: 'mission', path: 'dossier/plan/equipe' },
  { tab: 'plan', name: 'governance', path: 'dossier/gouvernance' },
  { tab: 'support', name: 'letters', path: 'dossier/lettres' },
  { tab: 'support', name: 'commitments', path: 'dossier/engagements' },
  { tab: 'support', name: 'councilNote', path: 'dossier/notes', covers: ['dossier/assemblee'] },
  { tab: 'support', name: 'vote', path: 'dossier/deliberations' },
  { tab: 'answers', name: 'write', path: 'dossier/questions' },
  { tab: 'answers', name: 'questionnaire', path: 'dossier/questionnaire' },
  { tab: 'answers', name: 'figures', path: 'dossier/chiffres' },
  { tab: 'answers', name: 'pieces', path: 'dossier/pieces' },
  { tab: 'answers', name: 'word', path: 'dossier/word' },
  { tab: 'answers', name: 'people', path: 'dossier/equipe' },
  { tab: 'answers', name: 'owners', path: 'dossier/responsables' },
  { tab: 'documents', name: 'wholeDraft', path: 'dossier/lecture' },
  { tab: 'documents', name: 'cover', path: 'dossier/couverture' },
  { tab: 'documents', name: 'talk', path: 'dossier/presentation' },
  { tab: 'documents', name: 'publicPage', path: 'dossier/annonce' },
  { tab: 'documents', name: 'check', path: 'dossier/verification', covers: ['depots', 'dossier/retrait'] },
  { tab: 'documents', name: 'file', path: 'depot', only: 'here' },
  { tab: 'documents', name: 'outcome', path: 'externe', only: 'external' },
];

const pagesByRoot = pages
  .flatMap((page) => [page.path, ...(page.covers ?? [])].map((root) => ({ page, root })))
  .sort((a, b) => b.root.length - a.root.length);

export function opensPage({ viewer }: Visit, path: string): boolean {
  return viewer.acting?.role !== 'territory_writer' || isWriterPage(path);
}

function offeredPages(visit: Visit, candidature: Candidature): DossierPage[] {
  const { state, standing, renews, call, isExternal } = candidature;
  const isOpen = mayStillChange(state);
  const isPast = standing === 'historical';
  const { criteria, indicators, questionnaire } = call.content;
  const [firstQuestion] = criteria.flatMap((one) => one.questions);
  const isShown: Partial<Record<Name, boolean>> = {
    write: isOpen && firstQuestion !== undefined,
    questionnaire: isOpen && Boolean(questionnaire),
    figures: isOpen && indicators.length > 0,
    cover: isOpen,
    word: isOpen,
    progress: renews === null,
    actions: !isPast,
    talk: !isPast,
    councilNote: !isPast,
    publicPage: !isPast,
  };
  return pages
    .filter(({ name, only }) => (isShown[name] ?? true) && only !== (isExternal ? 'here' : 'external'))
    .map((one) => ({
      ...one,
      path:
        fullPath(candidature, one.path) +
        (one.name === 'write' ? `/${firstQuestion?.key}?${resumeParameter}` : ''),
    }))
    .filter(({ path }) => opensPage(visit, path));
}

function fullPath({ slug }: Candidature, path: string): string {
  return path.startsWith('/') ? path : `/candidatures/${slug}/${path}`;
}

interface DossierLinks {
  readonly tabs: readonly (RecordTab & { readonly key: Tab })[];
  /** The pages of the current tab. */
  readonly pages: readonly RecordTab[];
}

export function dossierLinks(visit: Visit, candidature: Candidature): DossierLinks {
  const label = (name: Name): string => dossierNavWords[name][visit.lang];
  const groups = Map.groupBy(offeredPages(visit, candidature), (one) => one.tab);
  const open = pagesByRoot.find(({ root }) =>
    `${visit.path}/`.startsWith(`${fullPath(candidature, root)}/`),
  )?.page;
  const current = open?.tab ?? (visit.path.startsWith('/candidatures/') ? 'overview' : 'territory');
  const tabs = [...groups].flatMap(([key, own]) => {
    // Letters end with the draft, and commitments go on.
    const first = own.find(({ name }) => mayStillChange(candidature.state) || name !== 'letters');
    return first ? [{ key, path: first.path, label: label(key), current: key === current }] : [];
  });
  const own = (groups.get(current) ?? []).filter(({ name }) => name !== 'overview');
  return {
    tabs,
    pages: own.map(({ name, path }) => ({ path, label: label(name), current: name === open?.name })),
  };
}

/** Links, forms and redirects to a page of the first step name the candidature, and so keep its steps. */
export function inCandidature(visit: Visit, { slug, organisationId }: Candidature): Visit {
  const { acting, mandates } = visit.viewer;
  const isOnlyTeam = mandates.every((one) => !isTeamRole(one.role) || one.organisationId === organisationId);
  const scope = { slug: acting?.organisationSlug ?? '', main: isOnlyTeam };
  const href = (path: string): string =>
    isTerritoryPage(path)
      ? withStepParameter(visit.href(scopedPath('territory', scope, path)), slug)
      : visit.href(path);
  return { ...visit, href };
}
