import type { VNode } from 'preact';
import type { RecordTab, Visit } from '#kit/http/visit.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { isWriterPage } from '../candidatures/writer-pages.rules.ts';

type Name = keyof typeof dossierNavWords;

interface DossierPage {
  readonly name: Name;
  readonly tab: Name;
  /** Below `/candidatures/:slug/`. */
  readonly path: string;
  /** For a call of this site only, or for an external one only. */
  readonly only?: 'here' | 'external';
  /** Other pages that are under its tab. */
  readonly covers?: readonly string[];
}

/** In the order of the work. A tab leads to its first page. */
const pages: readonly DossierPage[] = [
  { tab: 'plan', name: 'plan', path: 'dossier/plan' },
  { tab: 'plan', name: 'mission', path: 'dossier/plan/equipe' },
  { tab: 'writing', name: 'tasks', path: 'dossier', covers: ['externe/appel'] },
  { tab: 'writing', name: 'write', path: 'dossier/questions' },
  { tab: 'writing', name: 'figures', path: 'dossier/chiffres' },
  { tab: 'writing', name: 'wholeDraft', path: 'dossier/lecture' },
  { tab: 'writing', name: 'pieces', path: 'dossier/pieces' },
  { tab: 'writing', name: 'governance', path: 'dossier/gouvernance' },
  { tab: 'writing', name: 'cover', path: 'dossier/couverture' },
  { tab: 'writing', name: 'word', path: 'dossier/word' },
  { tab: 'people', name: 'team', path: 'dossier/equipe' },
  { tab: 'people', name: 'owners', path: 'dossier/responsables' },
  { tab: 'support', name: 'letters', path: 'dossier/lettres' },
  { tab: 'support', name: 'commitments', path: 'dossier/engagements' },
  { tab: 'support', name: 'publicPage', path: 'dossier/annonce' },
  { tab: 'support', name: 'talk', path: 'dossier/presentation' },
  { tab: 'support', name: 'councilNote', path: 'dossier/notes', covers: ['dossier/assemblee'] },
  { tab: 'support', name: 'vote', path: 'dossier/deliberations' },
  { tab: 'sending', name: 'check', path: 'dossier/verification', covers: ['depots', 'dossier/retrait'] },
  { tab: 'sending', name: 'file', path: 'depot', only: 'here' },
  { tab: 'sending', name: 'outcome', path: 'externe', only: 'external' },
  {
    tab: 'afterwards',
    name: 'exchanges',
    path: 'dossier/echanges',
    only: 'here',
    covers: ['dossier/visites', 'dossier/observations'],
  },
  { tab: 'afterwards', name: 'challenge', path: 'dossier/recusations', only: 'here' },
  { tab: 'afterwards', name: 'decision', path: 'decision', only: 'here' },
  { tab: 'afterwards', name: 'thread', path: 'fil', only: 'here' },
  { tab: 'afterwards', name: 'progress', path: 'suivi' },
];

const tabsByPath = pages
  .flatMap(({ tab, path, only, covers = [] }) => [path, ...covers].map((root) => ({ tab, root, only })))
  .sort((a, b) => b.root.length - a.root.length);

export function opensPage({ viewer }: Visit, path: string): boolean {
  return viewer.acting?.role !== 'territory_writer' || isWriterPage(path);
}

/** The dossier's tabs, then the pages of the current one. A tab with one page takes its name. */
interface DossierLinks {
  readonly tabs: readonly RecordTab[];
  /** The pages of the current tab, when it has several. */
  readonly pages: VNode | null;
}

export function dossierLinks(visit: Visit, candidature: Candidature): DossierLinks {
  const base = `/candidatures/${candidature.slug}/`;
  const label = (name: Name): string => dossierNavWords[name][visit.lang];
  const isOpen = mayStillChange(candidature.state);
  const otherKind = candidature.isExternal ? 'here' : 'external';
  const { criteria, indicators } = candidature.call.content;
  const [firstQuestion] = criteria.flatMap((one) => one.questions);
  const offered = pages
    .filter(
      ({ name }) => (name !== 'write' || firstQuestion) && (name !== 'figures' || indicators.length > 0),
    )
    .filter(({ only }) => only !== otherKind)
    .filter(({ name }) => !['write', 'figures', 'cover', 'word'].includes(name) || isOpen)
    .filter(({ name }) => name !== 'progress' || candidature.renews === null)
    .filter(
      ({ name }) =>
        !['plan', 'talk', 'councilNote', 'publicPage'].includes(name) ||
        candidature.standing !== 'historical',
    )
    .map((one) => ({
      ...one,
      path: base + one.path + (one.name === 'write' ? `/${firstQuestion?.key}` : ''),
    }))
    .filter(({ path }) => opensPage(visit, path));
  const groups = Map.groupBy(offered, (one) => one.tab);
  const current =
    tabsByPath.find(({ root, only }) => only !== otherKind && `${visit.path}/`.startsWith(`${base}${root}/`))
      ?.tab ?? 'writing';
  const tabs = [...groups].flatMap(([tab, own]) => {
    // Letters end with the draft, and commitments go on.
    const first = own.find(({ name }) => isOpen || name !== 'letters');
    return first
      ? [{ path: first.path, label: label(own.length > 1 ? tab : first.name), current: tab === current }]
      : [];
  });
  const siblings = groups.get(current) ?? [];
  if (siblings.length < 2) return { tabs, pages: null };
  const links = (
    <nav class="side-links dossier-pages" aria-label={label(current)}>
      {siblings.map(({ name, path }) => (
        <a key={name} href={visit.href(path)} aria-current={path === visit.path ? 'page' : undefined}>
          {label(name)}
        </a>
      ))}
    </nav>
  );
  return { tabs, pages: links };
}
