// The white header of a working page: its breadcrumb, title, state and actions, then its stages and one row of tabs.
import type { ComponentChildren, VNode } from 'preact';
import { addressIn } from '../../base/i18n.ts';
import { frameWords } from '../../http/messages.ts';
import type { Visit } from '../../http/visit.ts';
import type { WorkspaceMenu } from '../../http/workspace.ts';
import { type Heading, type PageAction, PageHead, type Tab, Tabs } from '../page-head.tsx';
import { type Stage, Stages } from '../record/stages.tsx';
import { GroupedPages, SectionTabs } from '../shell.tsx';
import { Breadcrumb, type Crumb, type CrumbLink, shownCrumbs } from './breadcrumb.tsx';

export interface TopOptions {
  readonly title: string;
  readonly heading?: Heading | undefined;
  readonly actions?: readonly PageAction[] | undefined;
  readonly stages?: readonly Stage[] | undefined;
  readonly tabs?: readonly Tab[] | undefined;
  readonly crumbs?: readonly Crumb[];
}

interface Props {
  readonly visit: Visit;
  readonly menu: WorkspaceMenu;
  readonly options: TopOptions;
}

export function PageTop({ visit, menu, options }: Props): VNode {
  const { title, heading, actions, stages = [] } = options;
  const tabs = (heading && visit.site.record?.tabs) ?? options.tabs ?? [];
  const trail = <Trail visit={visit} menu={menu} options={options} />;
  const hasSectionTabs = showsSectionTabs(menu);
  return (
    <>
      <div class="page-top">
        {heading || actions ? (
          <PageHead
            {...{ visit, title, trail }}
            heading={{ ...heading, kicker: null }}
            actions={actions ?? []}
            mark={<SiteMark visit={visit} />}
          />
        ) : (
          <div class="page-title">
            {trail}
            <SiteMark visit={visit} />
          </div>
        )}
        <Stages lang={visit.lang} stages={stages} />
        {hasSectionTabs ? (
          <SectionTabs visit={visit} menu={menu} />
        ) : (
          tabs.length > 0 && <Tabs visit={visit} tabs={tabs} />
        )}
      </div>
      {hasSectionTabs && <GroupedPages visit={visit} menu={menu} />}
      {hasSectionTabs && tabs.length > 0 && <Tabs visit={visit} tabs={tabs} kind="views" />}
      {options.tabs && options.tabs !== tabs && options.tabs.length > 0 && (
        <Tabs visit={visit} tabs={options.tabs} kind="views" />
      )}
    </>
  );
}

/** A page of the menu has its section's tabs. A page below one has a breadcrumb, and its own tabs. */
export function showsSectionTabs({ isListed, tabs, rareTabs }: WorkspaceMenu): boolean {
  return isListed && tabs.length + rareTabs.length > 1;
}

/** The breadcrumb, then the heading's kicker unless a crumb says the same. */
export function Trail({ visit, menu, options: { title, heading, crumbs = [] } }: Props): VNode | null {
  const own = shownCrumbs(visit, crumbs);
  const links = menu.isListed ? [] : [...sectionCrumb(visit, menu, own), ...own];
  const kicker: ComponentChildren = links.some(({ label }) => label === heading?.kicker)
    ? null
    : heading?.kicker;
  if (links.length === 0 && !kicker) return null;
  return (
    <div class="page-trail">
      {links.length > 0 && <Breadcrumb lang={visit.lang} links={links} title={title} />}
      {kicker && <p class="page-kicker">{kicker}</p>}
    </div>
  );
}

/** Leads back to the section's tab from a page that has no breadcrumb of its own. */
function sectionCrumb({ lang }: Visit, menu: WorkspaceMenu, own: readonly CrumbLink[]): CrumbLink[] {
  const tab = [...menu.groupedPages, ...menu.tabs, ...menu.rareTabs].find((one) => one.current);
  return tab && own.length === 0 ? [{ href: addressIn(lang, tab.path), label: tab.label[lang] }] : [];
}

/** Says once that the site is the example or a test copy. */
export function SiteMark({ visit: { lang, site } }: { readonly visit: Visit }): VNode | null {
  if (!site.isCopy && !site.example) return null;
  return (
    <span class="site-mark" data-kind={site.isCopy ? 'copy' : undefined}>
      {frameWords[site.isCopy ? 'testCopy' : 'exampleMark'][lang]}
    </span>
  );
}
