// The header and the footer of public pages.

import type { VNode } from 'preact';
import { inLang, type Said } from '../../base/i18n.ts';
import { splitScope } from '../../context/scope.ts';
import { isCompanyRole } from '../../context/viewer.ts';
import { accessibilityLevels, frameWords } from '../../http/messages.ts';
import type { NavLink, Visit } from '../../http/visit.ts';
import { sections } from '../../http/workspace-sections.ts';
import { ActingAs, Brand, DemoBanner, LanguageSwitch, SignOut } from '../frame-parts.tsx';
import { menuHref } from '../rich-text/typed-href.ts';
import { SiteSearch } from '../site-search.tsx';

const allSections: Said = { fr: 'Plan du site', en: 'Site map' };

/** The way in, or the way out. */
function SignInTools({ visit }: { visit: Visit }): VNode {
  const w = inLang(frameWords, visit.lang);
  if (visit.viewer.personId === null) {
    return (
      <>
        {visit.site.demo && <a href={visit.href('/entrer-comme')}>{w.enterAs}</a>}
        <a href={visit.href('/connexion')}>{w.signIn}</a>
      </>
    );
  }
  return (
    <>
      {visit.viewer.mandates.some((one) => isCompanyRole(one.role)) && (
        <a href={visit.href('/mon-entreprise')}>{sections.company.label[visit.lang]}</a>
      )}
      <a href={visit.href('/mon-espace')}>{w.workspace}</a>
      <SignOut visit={visit} />
    </>
  );
}

function isUnder(path: string, link: NavLink): boolean {
  return [splitScope(link.path).path, ...(link.also ?? [])].some(
    (one) => path === one || path.startsWith(`${one}/`),
  );
}

export function SiteHeader({ visit }: { visit: Visit }): VNode {
  const w = inLang(frameWords, visit.lang);
  const { site, path } = visit;
  const current =
    site.nav.find((link) => splitScope(link.path).path === path) ??
    site.nav.find((link) => isUnder(path, link));
  return (
    <header class="site-header">
      {site.isVisitorView && (
        <p class="visitor-view">
          {w.visitorView}{' '}
          <a href={visit.href('/mon-espace')} data-turbo="false">
            {w.backToWorkspace}
          </a>
        </p>
      )}
      {(site.example || site.isCopy) && <DemoBanner visit={visit} />}
      <div class="site-header-bar">
        <Brand visit={visit} path={site.identity.home} />
        {/* A popover on narrow screens only: the style sheet keeps it in view on the others. */}
        <div class="site-menu" id="site-menu" popover="auto">
          <nav class="site-nav" aria-label={w.mainNav}>
            <ul>
              {site.nav.map((link) => (
                <li key={link.path}>
                  <a
                    href={menuHref(visit, link)}
                    aria-current={link === current ? 'page' : undefined}
                    data-button={link.path === site.joinPath ? '' : undefined}
                  >
                    {link.label}
                  </a>
                </li>
              ))}
            </ul>
          </nav>
          <SiteSearch visit={visit} />
          <div class="site-tools">
            <SignInTools visit={visit} />
          </div>
          <ActingAs visit={visit} />
        </div>
        <LanguageSwitch visit={visit} />
        <button class="menu-button" type="button" popovertarget="site-menu">
          Menu
        </button>
      </div>
    </header>
  );
}

function SiteOwner({ visit: { site, lang } }: { visit: Visit }): VNode {
  const { name, logo, hidesName, address, links = [] } = site.identity;
  return (
    <div class="site-owner">
      {logo && <img class="brand-logo" src={logo} alt={hidesName ? name : ''} loading="lazy" />}
      {!(logo && hidesName) && <p class="brand-name">{name}</p>}
      {address && <p>{address}</p>}
      {links.length > 0 && (
        <nav class="no-print" aria-label={frameWords.socialLinks[lang]}>
          <ul>
            {links.map(({ label, url }) => (
              <li key={url}>
                <a href={url} rel="external me">
                  {label}
                </a>
              </li>
            ))}
          </ul>
        </nav>
      )}
    </div>
  );
}

export function SiteFooter({ visit }: { visit: Visit }): VNode {
  const w = inLang(frameWords, visit.lang);
  const { example, identity, footer = [], accessibility = 'none' } = visit.site;
  const items = (links: readonly NavLink[]): VNode[] =>
    links.map((link) => (
      <li key={link.path}>
        <a href={menuHref(visit, link)}>{link.label}</a>
      </li>
    ));
  const legalPages = [
    {
      path: '/accessibilite',
      label: `${w.accessibilityIs} ${accessibilityLevels[accessibility][visit.lang]}`,
    },
    { path: '/mentions-legales', label: w.legal },
    { path: '/confidentialite', label: w.privacy },
  ];
  return (
    <footer class="site-footer" data-example={example && !identity.palette ? '' : undefined}>
      <div class="site-footer-inner" data-section="site-footer">
        <SiteOwner visit={visit} />
        {footer.length > 0 && (
          <nav class="site-sections" aria-label={allSections[visit.lang]}>
            <ul>{items(footer)}</ul>
          </nav>
        )}
        <ul>
          {items(legalPages)}
          <li>{w.licence}</li>
        </ul>
      </div>
    </footer>
  );
}
