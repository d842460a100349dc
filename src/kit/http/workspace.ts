import type { Said } from '../base/i18n.ts';
import type { Area } from '../context/areas.ts';
import type { Ctx } from '../context/ctx.ts';
import type { Mandate, Viewer } from '../context/viewer.ts';
import type { SectionName, TabGroup } from './workspace-sections.ts';

export interface Link {
  readonly path: string;
  readonly label: Said;
  /** Hides it while this area is off. Not needed where the path is one of the area's. */
  readonly area?: Area;
}

/** A page of daily work. The menu shows its section, and the section's pages are its tabs. */
export interface TabTool extends Link {
  readonly kind: 'tab';
  readonly section: SectionName;
  /** Public pages at or below these paths open in the shell too. Pages below `path` that need a sign-in always do. */
  readonly covers: readonly string[];
  /** Listed in a menu after the section's tabs. */
  readonly isRare?: boolean;
  /** Pages of one group share a tab, and are listed in a row under it. */
  readonly group?: TabGroup;
  /** Left out of the menu on a site that cannot send mail. */
  readonly needsMail?: boolean;
}

export interface SettingTool extends Link {
  readonly kind: 'setting';
  /** One line that says what is set there. */
  readonly about: Said;
  /** As for a tab. */
  readonly covers?: readonly string[];
  /** The areas that the menu offers to switch on, by a post to `path`. */
  readonly offers?: readonly { readonly area: Area; readonly label: Said }[];
}

/** A page of a record that only the search lists. */
interface SearchedTool extends Link {
  readonly kind: 'searched';
  /** The record's name. */
  readonly place: Said;
  /** What people come there for, in both languages. */
  readonly words: string;
}

/** Shortcuts are under the first page's « Créer » button, and guides in its side column. */
export type Tool = TabTool | SettingTool | SearchedTool | (Link & { readonly kind: 'shortcut' | 'guide' });

export function tab(
  section: SectionName,
  path: string,
  label: Said,
  covers: readonly string[] = [],
): TabTool {
  return { kind: 'tab', section, path, label, covers };
}

export function rareTab(section: SectionName, path: string, label: Said): TabTool {
  return { ...tab(section, path, label), isRare: true };
}

export function groupedTab(group: TabGroup, ...page: Parameters<typeof tab>): TabTool {
  return { ...tab(...page), group };
}

export function setting(path: string, label: Said, about: Said): SettingTool {
  return { kind: 'setting', path, label, about };
}

export function shortcut(path: string, label: Said): Tool {
  return { kind: 'shortcut', path, label };
}

export type HomeIcon = 'document' | 'euro' | 'handshake' | 'mail' | 'megaphone' | 'people';

/** Something that waits for a person. `due` is a day, YYYY-MM-DD; null when there is no deadline. */
export interface Task extends Link {
  readonly due: string | null;
  /** What to do or whom to ask, when its page cannot say. */
  readonly detail?: Said;
  /** How many items it stands for, when it is a whole queue. */
  readonly count?: number;
  /** It can wait: listed last, and never counted in the menu. */
  readonly isHousekeeping?: boolean;
  /** By default, that of its entry in the menu. */
  readonly icon?: HomeIcon | undefined;
  /** On its button, in the place of « Ouvrir ». */
  readonly verb?: 'review' | 'reply' | 'write' | undefined;
  /** A button that leads elsewhere than its label. */
  readonly action?: Link | undefined;
}

/** Something under way, after the tasks on the first page. Lines with the same `card` title are shown together. */
export interface HomeLine extends Link {
  readonly card: Said;
  readonly detail?: Said;
  /** Its next step. */
  readonly action?: Link | undefined;
}

/** A fault in the way the instance is hosted, which its administrator must see. */
export interface HostingProblem {
  readonly code:
    | 'example'
    | 'backup'
    | 'held'
    | 'signing-key'
    | 'missing-files'
    | 'file-store'
    | 'temporary-database'
    | 'temporary-files';
  readonly title: Said;
  /** Always in view. It gives the way out when there are no `steps`. */
  readonly text: Said;
  /** Folded on a page, with the steps. */
  readonly cause?: Said;
  readonly steps?: readonly Said[];
}

/** A step of setting up an instance. */
export interface FirstStep extends Link {
  readonly done: boolean;
  /** Listed before the others, whatever its mandate. */
  readonly isFirst?: boolean;
  readonly detail?: Said;
}

/** A number on the first page, with a link to what it counts. */
export interface KeyFigure extends Link {
  readonly value: number | Said;
  /** Under the value: its period, or a part of it. */
  readonly note?: Said | undefined;
  /** Counts with the same name are shown as one, whatever their module and mandate. */
  readonly partOf?: 'own pending applications' | undefined;
}

/** A recent decision on an application of the reader's organisation. `day` is YYYY-MM-DD. */
export interface RecentDecision extends Link {
  readonly day: string;
}

/** Something that happened in a team's community, or an application that came in. Its label follows its `name`, if it has one. `day` is YYYY-MM-DD. */
export interface Happening extends Link {
  readonly name?: Said | undefined;
  readonly day: string;
  readonly icon: HomeIcon;
}

/** How the first page lists journal entries of one event, written by the reader's own organisation. */
export interface ChangeKind extends Link {
  readonly event: string;
  /** The name and page of the entry's subject; null when it is gone. */
  readonly find?: (ctx: Ctx, subject: string) => Promise<{ name: string | Said; path: string } | null>;
}

/** What a module adds to the workspace. Called once per mandate; paths get the prefix of its territory or council. */
export interface WorkspaceSource {
  /**
   * The journal subjects (`module` or `module/kind`) that its tools and tasks are read from. The menu reads them again only
   * after an entry on one of these, or on a new day. Without it, they are read again after any entry.
   */
  readonly dependsOn?: readonly string[];
  /** Whether entries on these whole subjects left this person's tasks as they were, where that is quicker to tell than to read them. */
  isUnchangedBy?(subjects: readonly string[], ctx: Ctx, viewer: Viewer): Promise<boolean>;
  tools(viewer: Viewer, ctx: Ctx): readonly Tool[] | Promise<readonly Tool[]>;
  /** With `isForHome`, a source leaves out the tasks that one of its cards shows. */
  tasks(ctx: Ctx, viewer: Viewer, isForHome?: boolean): Promise<readonly Task[]>;
  firstSteps?(ctx: Ctx, viewer: Viewer): Promise<readonly FirstStep[]>;
  lines?(ctx: Ctx, viewer: Viewer): Promise<readonly HomeLine[]>;
  figures?(ctx: Ctx, viewer: Viewer): Promise<readonly KeyFigure[]>;
  decisions?(ctx: Ctx, viewer: Viewer): Promise<readonly RecentDecision[]>;
  happenings?(ctx: Ctx, viewer: Viewer): Promise<readonly Happening[]>;
  changes?(viewer: Viewer): readonly ChangeKind[];
}

export interface MandateWorkspace {
  readonly mandate: Mandate;
  readonly tools: readonly Tool[];
  readonly tasks: readonly Task[];
}

export interface MandateTools extends Omit<MandateWorkspace, 'tasks'> {
  /** Those of these links that the mandate may open, with its prefix. */
  admitted<T extends Link>(links: readonly T[]): T[];
}

export interface MenuLink extends Link {
  /** The paths of the pages whose waiting things it counts. */
  readonly counts: readonly string[];
  readonly current: boolean;
}

export interface MenuEntry extends MenuLink {
  readonly section: SectionName | 'home' | 'settings';
  /** The heading above it, in a team's menu or a long one. */
  readonly group: Said | null;
  /** The territory or council, when the menu has this section for several. */
  readonly owner: string | null;
}

/** Answers how many things wait on each page of the menu, by path. */
export const waitingCountsPath = '/mon-espace/en-attente.json';

/** The side menu as one page shows it. Its paths already have their prefix. */
export interface WorkspaceMenu {
  readonly entries: readonly MenuEntry[];
  /** The entries that are folded under the others. */
  readonly folded: readonly MenuEntry[];
  /** The pages of the current section. */
  readonly tabs: readonly MenuLink[];
  /** The pages that share the current tab, if there are several. */
  readonly groupedPages: readonly MenuLink[];
  /** Its rare pages, in a menu after the tabs. */
  readonly rareTabs: readonly MenuLink[];
  /** This page is an entry or a tab, and not a page below one. */
  readonly isListed: boolean;
  readonly settings: readonly (SettingTool & Pick<MenuEntry, 'owner'>)[];
}

/** Where « Voir le site » is posted. */
export const viewSitePath = '/voir-le-site';
