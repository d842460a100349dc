import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '../base/i18n.ts';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';
import { type MenuEntry, type MenuLink, type WorkspaceMenu, waitingCountsPath } from '../http/workspace.ts';
import { ActingAs, Brand, DemoBanner, LanguageSwitch, SignOut } from './frame-parts.tsx';
import { Icon } from './menu.tsx';
import { organisationNameIn } from './organisation-name.ts';
import { SiteSearch } from './site-search.tsx';

interface Props {
  readonly visit: Visit;
  readonly menu: WorkspaceMenu;
}

/** What the law or a check may ask for. Working pages have no footer, so the account menu lists them. */
const referencePages = [
  ['/accessibilite', frameWords.accessibility],
  ['/mentions-legales', frameWords.legal],
  ['/confidentialite', frameWords.privacy],
  ['/journal', frameWords.journal],
] as const;

/** The body's classes. An applicant keeps the large type of public pages. */
export function shellAttributes({ viewer }: Visit): { readonly class: string } {
  return { class: viewer.acting?.role === 'beneficiary' ? 'shell' : 'shell compact' };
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
            <hr />
            {referencePages.map(([path, label]) => (
              <a key={path} href={visit.href(path)}>
                {label[visit.lang]}
              </a>
            ))}
          </div>
        </details>
      </div>
      {(example || visit.site.isCopy) && <DemoBanner visit={visit} />}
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
  const { entries, tabs, rareTabs } = menu;
  if (tabs.length + rareTabs.length < 2) return null;
  return (
    <nav class="shell-tabs" aria-label={entries.find((one) => one.current)?.label[lang]}>
      <ul>
        {tabs.map((tab) => (
          <li key={tab.path}>
            <MenuAnchor lang={lang} link={tab} owner={null} />
          </li>
        ))}
      </ul>
      {rareTabs.length > 0 && <RareTabs lang={lang} tabs={rareTabs} />}
    </nav>
  );
}

function RareTabs({ lang, tabs }: { lang: Lang; tabs: readonly MenuLink[] }): VNode {
  return (
    <details id="section-menu" class="menu" name="menu">
      <summary class="tool" data-state={tabs.some((one) => one.current) ? 'active' : undefined}>
        <WaitingCount paths={tabs.flatMap((one) => one.counts)} />
        {frameWords.tools[lang]}
        <Icon name="down" />
      </summary>
      <div class="menu-box">
        {tabs.map((tab) => (
          <MenuAnchor key={tab.path} lang={lang} link={tab} owner={null} />
        ))}
      </div>
    </details>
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
