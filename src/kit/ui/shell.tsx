import type { VNode } from 'preact';
import { addressIn, inLang, type Lang } from '../base/i18n.ts';
import { frameWords } from '../http/messages.ts';
import type { Visit } from '../http/visit.ts';
import { type MenuLink, viewSitePath, type WorkspaceMenu, waitingCountsPath } from '../http/workspace.ts';
import { iconOf } from './frame/section-icons.ts';
import { ActingAs, Brand, LanguageSwitch, SignOut } from './frame-parts.tsx';
import { Icon, type IconName } from './icons/icon.tsx';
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

/** The side menu of a working page: the search, the entries and the account. */
export function ShellHeader({ visit, menu }: Props): VNode {
  return (
    <header class="shell-header">
      <Brand visit={visit} path={menu.entries[0]?.path ?? '/mon-espace'} />
      <button class="shell-menu-button" type="button" popovertarget="shell-menu">
        Menu
      </button>
      {/* A popover on narrow screens only: the style sheet keeps it in view on the others. */}
      <div class="shell-side" id="shell-menu" popover="auto">
        <SiteSearch visit={visit} />
        <SideMenu visit={visit} menu={menu} />
        <div class="shell-foot">
          {/* Not through Turbo, which would show its copies of the team's pages. */}
          <form method="post" action={visit.href(viewSitePath)} data-turbo="false">
            <button type="submit" name="vers" value={visit.site.identity.home}>
              <Icon name="external" />
              {frameWords.viewSite[visit.lang]}
            </button>
          </form>
          <LanguageSwitch visit={visit} />
          <AccountMenu visit={visit} />
        </div>
      </div>
    </header>
  );
}

function AccountMenu({ visit }: { visit: Visit }): VNode {
  const w = inLang(frameWords, visit.lang);
  return (
    <details class="account-menu" name="menu">
      <summary>
        <Icon name="account" />
        {visit.viewer.name ?? w.account}
      </summary>
      <div>
        <ActingAs visit={visit} />
        <a href={visit.href('/mon-compte')}>{w.account}</a>
        <SignOut visit={visit} />
        <hr />
        {referencePages.map(([path, label]) => (
          <a key={path} href={visit.href(path)}>
            {label[visit.lang]}
          </a>
        ))}
        {visit.site.example && <p class="acting-as">{w.demo}</p>}
      </div>
    </details>
  );
}

function SideMenu({ visit, menu }: Props): VNode {
  const { lang } = visit;
  const items = menu.entries.map((entry, rank, entries) => (
    <li key={entry.path}>
      {entry.group && entry.group !== entries[rank - 1]?.group && (
        <p class="shell-group">{entry.group[lang]}</p>
      )}
      <MenuAnchor lang={lang} link={entry} owner={entry.owner} icon={iconOf(entry)} />
    </li>
  ));
  return (
    <nav
      class="shell-menu"
      aria-label={frameWords.workspaceNav[lang]}
      data-counts-from={waitingCountsPath}
      data-person={visit.viewer.personId}
      data-waiting={frameWords.waiting[lang]}
    >
      <ul>
        {items.slice(0, -1)}
        {menu.folded.length > 0 && (
          <li>
            <FoldedPart visit={visit} menu={menu} />
          </li>
        )}
        {items.at(-1)}
      </ul>
    </nav>
  );
}

/** A button for each area that the reader may switch on, then the folded entries. */
function FoldedPart({ visit: { lang }, menu }: Props): VNode {
  const w = inLang(frameWords, lang);
  const { path = '', offers = [] } = menu.settings.find((one) => one.offers) ?? {};
  return (
    <div class="shell-more">
      {offers.length > 0 && (
        <form method="post" action={addressIn(lang, path)}>
          <input type="hidden" name="act" value="switch-on" />
          <p class="shell-group">{w.whenNeeded}</p>
          {offers.map(({ area, label }) => (
            <button key={area} type="submit" name="area" value={area}>
              <Icon name="plus" />
              <span class="visually-hidden">{w.switchOn} </span>
              {label[lang]}
            </button>
          ))}
        </form>
      )}
      <details>
        <summary>{w.otherPages}</summary>
        {menu.folded.map((entry) => (
          <MenuAnchor key={entry.path} lang={lang} link={entry} owner={entry.owner} icon={iconOf(entry)} />
        ))}
      </details>
    </div>
  );
}

/** The pages of the current menu entry. */
export function SectionTabs({ visit: { lang }, menu }: Props): VNode {
  const { entries, tabs, rareTabs } = menu;
  return (
    <nav class="shell-tabs" aria-label={entries.find((one) => one.current)?.label[lang]}>
      <ul class="section-tabs">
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

/** The pages that share the current tab. */
export function GroupedPages({ visit: { lang }, menu: { tabs, groupedPages } }: Props): VNode | null {
  if (groupedPages.length === 0) return null;
  return (
    <nav class="list-views tab-pages no-print" aria-label={tabs.find((one) => one.current)?.label[lang]}>
      <ul class="view-tabs">
        {groupedPages.map((link) => (
          <li key={link.path}>
            <MenuAnchor lang={lang} link={link} owner={null} />
          </li>
        ))}
      </ul>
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

interface AnchorProps {
  readonly lang: Lang;
  readonly link: MenuLink;
  readonly owner: string | null;
  readonly icon?: IconName;
}

function MenuAnchor({ lang, link, owner, icon }: AnchorProps): VNode {
  const { path, label, counts, current } = link;
  return (
    <a href={addressIn(lang, path)} aria-current={current ? 'true' : undefined}>
      {icon && <Icon name={icon} />}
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
