import type { Said } from '#kit/base/i18n.ts';
import { type Scope, splitScope } from '#kit/context/scope.ts';
import { frameWords } from '#kit/http/messages.ts';
import type {
  MandateWorkspace,
  MenuEntry,
  MenuLink,
  SettingTool,
  TabTool,
  Tool,
  WorkspaceMenu,
} from '#kit/http/workspace.ts';
import {
  callsAndApplications,
  hostSections,
  leadingSections,
  type SectionName,
  sectionGroups,
  sections,
  tabGroups,
} from '#kit/http/workspace-sections.ts';
import { tasksByDueDate } from './tasks.rules.ts';

const homePath = '/mon-espace';
const homeLabel: Said = { fr: 'Accueil', en: 'Home' };
/** Where the workspace opens on an application, the first page is drawn only at an address that has a query. */
const tasksPath = `${homePath}?a-traiter`;
const requestsLabel: Said = { fr: 'Demandes reçues', en: 'Requests received' };
const settingsPath = '/reglages';

const applicationSections = ['application', 'directory', 'site'];
const foldedSections = ['inbox', 'people', 'mail', 'champions', 'figures', 'ownApplications'];

/** A territory's team has headings in its menu, and so has anybody with more sections than this. */
const sectionsWithoutGroups = 8;

export type MenuPage = (TabTool | SettingTool) & {
  /** The territory or council that its prefix names. */
  readonly owner: string | null;
};

/** The page being read. */
export interface Place {
  /** Without the prefix of its territory or council. */
  readonly path: string;
  readonly scope: Pick<Scope, 'slug' | 'main'> | undefined;
  readonly isPublic: boolean;
}

/** Each tab and setting once. A page that is both is a tab, and a section's own tab comes before a hosted one. */
export function menuPagesOf(workspaces: readonly Pick<MandateWorkspace, 'mandate' | 'tools'>[]): MenuPage[] {
  const byPath = new Map<string, MenuPage>();
  for (const { mandate, tools } of workspaces)
    for (const tool of tools) {
      if (tool.kind !== 'tab' && tool.kind !== 'setting') continue;
      // A page without a prefix stays with the other tabs of its section.
      const related = tool.kind === 'tab' ? tools.filter((one) => isTabOf(one, tool.section)) : [tool];
      const isOwned = related.some(({ path }) => splitScope(path).slug === mandate.organisationSlug);
      const owner = isOwned ? mandate.organisationName : null;
      const known = byPath.get(tool.path);
      if (!known || precedence(tool) > precedence(known)) byPath.set(tool.path, { ...tool, owner });
    }
  return [...byPath.values()];
}

function isTabOf(tool: Tool, section: SectionName): boolean {
  return tool.kind === 'tab' && tool.section === section;
}

function precedence(tool: TabTool | SettingTool): number {
  if (tool.kind === 'setting') return 0;
  return tool.section in hostSections ? 1 : 2;
}

/** How many things wait on each tab and setting, by its path. The first page counts the tasks. Housekeeping is left out. */
export function waitingCounts(workspaces: readonly MandateWorkspace[]): Record<string, number> {
  const tasks = tasksByDueDate(workspaces).filter((one) => !one.isHousekeeping);
  const find = linkFinder(workspaces);
  const counts: Record<string, number> = { [homePath]: tasks.length };
  for (const task of tasks) {
    const page = find(task.path);
    if (page) counts[page.path] = (counts[page.path] ?? 0) + (task.count ?? 1);
  }
  return counts;
}

/** Finds the tab or setting that a link leads under. */
export function linkFinder(workspaces: readonly MandateWorkspace[]): (link: string) => MenuPage | undefined {
  const find = pageFinder(menuPagesOf(workspaces));
  return (link) => {
    const { slug, path } = splitScope(link.replace(/[?#].*/, ''));
    return find({ path, scope: slug === null ? undefined : { slug, main: false }, isPublic: false });
  };
}

/** Finds the tab or setting that a page belongs to: the one with the longest matching path. */
function pageFinder<T extends MenuPage>(pages: readonly T[]): (place: Place) => T | undefined {
  const roots = pages
    .flatMap((page) => {
      const { slug, path } = splitScope(page.kind === 'tab' ? page.path.replace(/\?.*/, '') : page.path);
      const covers = page.covers ?? [];
      return [path, ...covers].map((root) => ({ page, slug, root, coversPublic: covers.includes(root) }));
    })
    .sort((a, b) => b.root.length - a.root.length);
  return ({ path, scope, isPublic }) =>
    roots.find(({ slug, root, coversPublic }) => {
      if (scope && (slug === null ? !scope.main : slug !== scope.slug)) return false;
      return path === root || ((coversPublic || !isPublic) && path.startsWith(`${root}/`));
    })?.page;
}

/** The menu around this page; null for a public page that is not part of the reader's work. */
export function menuAt(pages: readonly MenuPage[], place: Place): WorkspaceMenu | null {
  const current = pageFinder(pages)(place);
  if (!current && place.isPublic) return null;
  const subjects = subjectsOf(pages);
  const has = (name: SectionName): boolean => subjects.some(({ section }) => section === name);
  const grouped = !has('application') && (has('directory') || subjects.length > sectionsWithoutGroups);
  const entries = (grouped ? inGroups(subjects) : subjects).map(
    ({ section, owner, tabs }): MenuEntry => ({
      section,
      path: tabs[0]?.path ?? homePath,
      label: labelOf(section, tabs),
      counts: pathsOf(tabs),
      current: tabs.some((one) => one === current),
      group: grouped ? sections[section].group : null,
      owner: subjects.filter((one) => one.section === section).length > 1 ? owner : null,
    }),
  );
  const open = subjects.find((one) => one.tabs.some((page) => page === current));
  const inSettings = current?.kind === 'setting' || /^\/(reglages|mon-compte)/.test(place.path);
  const settings = pages.filter((one) => one.kind === 'setting');
  const home = fixedEntry(homePath, homeLabel, [homePath], place.path === homePath);
  const [shown, folded] = has('application') ? aroundApplication(home, entries) : [[home, ...entries], []];
  return {
    entries: [...shown, fixedEntry(settingsPath, frameWords.settings, pathsOf(settings), inSettings)],
    folded,
    settings,
    ...tabsOf(open?.tabs ?? [], current),
    isListed: current?.kind === 'tab' && splitScope(current.path).path.split('?')[0] === place.path,
  };
}

function labelOf(section: SectionName, tabs: Subject['tabs']): Said {
  if (section === 'application' && tabs[0]) return tabs[0].label;
  const hasBoth = section === 'calls' && tabs.some((one) => one.section === 'ownApplications');
  return hasBoth ? callsAndApplications : sections[section].label;
}

/** The entries in view and the folded ones, for a team that came for its application. The current one is always in view. */
function aroundApplication(home: MenuEntry, all: readonly MenuEntry[]): [MenuEntry[], MenuEntry[]] {
  const first = applicationSections.flatMap((name) => all.filter(({ section }) => section === name));
  const others = all
    .filter((one) => !first.includes(one))
    .map((one) => (one.section === 'inbox' ? { ...one, label: requestsLabel } : one));
  const folded = others.filter((one) => foldedSections.includes(one.section) && !one.current);
  const tasks = { ...home, path: tasksPath, label: sections.inbox.label };
  return [[...first.toSpliced(1, 0, tasks), ...others.filter((one) => !folded.includes(one))], folded];
}

/** The page on which this menu's workspace opens, if it is the team's application. */
export function applicationPath(menu: WorkspaceMenu | undefined): string | undefined {
  return menu?.entries.find(({ section }) => section === 'application')?.path;
}

/** A group's tab leads to its first page. */
function tabsOf(
  pages: Subject['tabs'],
  current: MenuPage | undefined,
): Pick<WorkspaceMenu, 'tabs' | 'groupedPages' | 'rareTabs'> {
  const linkTo = (page: MenuPage): MenuLink => ({
    path: page.path,
    label: page.label,
    counts: [page.path],
    current: page === current,
  });
  const usual = pages.filter((one) => !one.isRare);
  const groups = [...Map.groupBy(usual, (one) => one.group ?? one.path).values()];
  const open = groups.find((own) => own.some((one) => one === current)) ?? [];
  return {
    tabs: groups.flatMap((own) =>
      own.slice(0, 1).map((first) => ({
        path: first.path,
        label: first.group && own.length > 1 ? tabGroups[first.group] : first.label,
        counts: pathsOf(own),
        current: own === open,
      })),
    ),
    groupedPages: open.length > 1 ? open.map(linkTo) : [],
    rareTabs: pages.filter((one) => one.isRare).map(linkTo),
  };
}

function inGroups(subjects: readonly Subject[]): Subject[] {
  const rankOf = ({ section }: Subject): number =>
    sectionGroups.indexOf(sections[section].group) * 2 + Number(!leadingSections.includes(section));
  return subjects.toSorted((a, b) => rankOf(a) - rankOf(b));
}

interface Subject {
  readonly section: SectionName;
  readonly owner: string | null;
  readonly tabs: readonly (MenuPage & TabTool)[];
}

/** One for each section, and for each territory or council that the person has it for. Hosted sections are in their host. */
function subjectsOf(pages: readonly MenuPage[]): Subject[] {
  const tabs = pages.filter((one) => one.kind === 'tab');
  const subjects = (Object.keys(sections) as SectionName[]).flatMap((section) => {
    const own = tabs.filter((one) => one.section === section);
    return [...Map.groupBy(own, (one) => one.owner)].map(([owner, tabs]) => ({ section, owner, tabs }));
  });
  const hostOf = (guest: Subject): Subject | undefined => {
    const hosts = subjects.filter(({ section }) => section === hostSections[guest.section]);
    return hosts.length === 1 ? hosts[0] : hosts.find(({ owner }) => owner === guest.owner);
  };
  const groupRank = ({ group }: TabTool): number => Object.keys(tabGroups).indexOf(group ?? '');
  return subjects
    .filter((one) => !hostOf(one))
    .map((host) => ({
      ...host,
      tabs: [host, ...subjects.filter((one) => hostOf(one) === host)]
        .flatMap((one) => one.tabs)
        .sort((a, b) => groupRank(a) - groupRank(b)),
    }));
}

function fixedEntry(path: string, label: Said, counts: readonly string[], current: boolean): MenuEntry {
  return {
    section: path === homePath ? 'home' : 'settings',
    path,
    label,
    counts,
    current,
    group: null,
    owner: null,
  };
}

function pathsOf(pages: readonly MenuPage[]): string[] {
  return pages.map((one) => one.path);
}
