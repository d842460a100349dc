import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '../base/i18n.ts';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';
import { type MenuEntry, type MenuLink, type WorkspaceMenu, waitingCountsPath } from '../http/workspace.ts';
import { ActingAs, Brand, DemoBanner, LanguageSwitch, SignOut } from './frame-parts.tsx';
import { organisationNameIn } from './organisation-name.ts';
import { SiteSearch } from './site-search.tsx';

interface Props {
  readonly visit: Visit;
  readonly menu: WorkspaceMenu;
}

/** The side menu and the top bar of a working page. */
export function ShellHeader({ visit, menu }: Props): VNode {
  const w = inLang(frameWords, visit.lang);
  const { identity, example } = visit.site;
  return (
    <header class="shell-header">
      <div class="shell-side">
        <Brand visit={visit} path="/mon-espace" />
        <button class="shell-menu-button" type="button" popovertarget="shell-menu">
          Menu
        </button>
        {/* A popover on narrow screens only: the style sheet keeps it in view on the others. */}
        <div class="shell-menu" id="shell-menu" popover="auto">
          <SideMenu visit={visit} entries={menu.entries} />
          <ActingAs visit={visit} />
        </div>
      </div>
      <div class="shell-bar">
        <SiteSearch visit={visit} />
        <a href={visit.href(identity.home)}>{w.viewSite}</a>
        <LanguageSwitch visit={visit} />
        <details class="account-menu">
          <summary>{visit.viewer.name ?? w.account}</summary>
          <div>
            <a href={visit.href('/mon-compte')}>{w.account}</a>
            <SignOut visit={visit} />
          </div>
        </details>
      </div>
      {example && <DemoBanner visit={visit} />}
    </header>
  );
}

function SideMenu({ visit, entries }: { visit: Visit; entries: readonly MenuEntry[] }): VNode {
  const { lang } = visit;
  return (
    <nav
      aria-label={frameWords.workspaceNav[lang]}
      data-counts-from={waitingCountsPath}
      data-person={visit.viewer.personId}
      data-waiting={frameWords.waiting[lang]}
    >
      <ul>
        {entries.map((entry, rank) => (
          <li key={entry.path}>
            {entry.group && entry.group !== entries[rank - 1]?.group && (
              <p class="shell-group">{entry.group[lang]}</p>
            )}
            <MenuAnchor lang={lang} link={entry} owner={entry.owner} />
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** The pages of the current menu entry, when it has several. */
export function SectionTabs({ visit: { lang }, menu }: Props): VNode | null {
  if (menu.tabs.length < 2) return null;
  return (
    <nav class="shell-tabs" aria-label={menu.entries.find((one) => one.current)?.label[lang]}>
      <TabRow lang={lang} tabs={menu.tabs} />
      {menu.subTabs.length > 0 && <TabRow lang={lang} tabs={menu.subTabs} />}
    </nav>
  );
}

function TabRow({ lang, tabs }: { lang: Lang; tabs: readonly MenuLink[] }): VNode {
  return (
    <ul>
      {tabs.map((tab) => (
        <li key={tab.path}>
          <MenuAnchor lang={lang} link={tab} owner={null} />
        </li>
      ))}
    </ul>
  );
}

function MenuAnchor({ lang, link, owner }: { lang: Lang; link: MenuLink; owner: string | null }): VNode {
  const { path, label, counts, current } = link;
  return (
    <a href={addressIn(lang, path)} aria-current={current ? 'true' : undefined}>
      <span>
        {label[lang]} {owner && <small>{organisationNameIn(owner, lang)}</small>}
      </span>
      <WaitingCount paths={counts} />
    </a>
  );
}

/** Empty until `menu-counts.island.ts` fills it. */
export function WaitingCount({ paths }: { paths: readonly string[] }): VNode {
  return <span class="waiting-count" data-counts={paths.join(' ')} />;
}
