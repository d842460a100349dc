import type { ComponentChildren, VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { inLang } from '../base/i18n.ts';
import { assert } from '../base/result.ts';
import { isOffered } from '../context/areas.ts';
import { timeZone } from '../dates/instant.ts';
import { frameScriptPath } from '../http/embeds.ts';
import { markFrench } from '../http/french-texts.ts';
import { type Confirmation, confirmationOf, savedCookieRemoval } from '../http/just-saved.ts';
import { frameWords } from '../http/messages.ts';
import { drawnVersion, isAnnounced } from '../http/stream.ts';
import { withTermsExplained } from '../http/terms.ts';
import { frenchSpaces, wholeArticles } from '../http/typography.ts';
import type { Visit } from '../http/visit.ts';
import { withOneFictitiousKey } from './fictitious-name.tsx';
import {
  hasConfirmation,
  withConfirmationFocused,
  withErrorsFocused,
  withWarningFocused,
} from './form-outcome.ts';
import { Breadcrumb, type Crumb as BreadcrumbEntry, shownCrumbs } from './frame/breadcrumb.tsx';
import { PageTop, SiteMark, showsSectionTabs, Trail } from './frame/page-top.tsx';
import { SiteFooter, SiteHeader } from './frame/public-frame.tsx';
import { withIndexingRule } from './indexing.ts';
import { type ListHead, ListPageHead, leadsFromTop, listLead, takeListPart } from './list-page.tsx';
import { Notice, type NoticeProps } from './notice.tsx';
import { type Heading, type PageAction, PageHead, type Tab, Tabs } from './page-head.tsx';
import { type Stage, Stages } from './record/stages.tsx';
import { type SharedImage, SharingTags } from './sharing-tags.tsx';
import { GroupedPages, SectionTabs, ShellHeader, shellAttributes } from './shell.tsx';

export type Crumb = BreadcrumbEntry;

export interface PageOptions {
  readonly title: string;
  /** With `heading` (even empty) or `actions`, the frame writes the h1 and the body must not. */
  readonly heading?: Heading | undefined;
  readonly actions?: readonly PageAction[] | undefined;
  /** A record's stages, in the header. */
  readonly stages?: readonly Stage[] | undefined;
  readonly tabs?: readonly Tab[] | undefined;
  /** A list of the menu that is filtered on one record has that record's breadcrumb and tabs, and not its section's. */
  readonly isOfRecord?: boolean;
  /** Shown between the heading and the body. */
  readonly notice?: NoticeProps | false | null | undefined;
  readonly body: ComponentChildren;
  /** The cards of the side column, which follows the body on a narrow screen. */
  readonly side?: ComponentChildren;
  /** Under both columns: what few readers come for. */
  readonly below?: ComponentChildren;
  readonly description?: string;
  /** For link previews, in place of the site's. */
  readonly image?: SharedImage | null;
  /** The path and query under which a filtered list is a page of its own. Other queries are not indexed. */
  readonly listedAt?: string | undefined;
  readonly crumbs?: readonly Crumb[];
  readonly status?: number;
  /** A journal subject that is announced: the page fetches itself again when something happens to it. */
  readonly live?: string;
  /**
   * `hall` is the screen of a council hall: no header, no footer, the whole window. `lent` is shown inside another site's page:
   * nothing around, and its links open elsewhere, since our pages let nobody frame them.
   */
  readonly frame?: 'site' | 'hall' | 'lent';
  /** What the main column looks like: a page, one whose heading is a banner, the home's full width, the narrow desk of a member's phone, a company's one column, or the directory's whole window. */
  readonly layout?: 'page' | 'banner page' | 'home' | 'desk page' | 'company page' | 'explorer page';
  readonly feed?: string;
  /** The browser loads the page again after so many seconds, without scripts too. The page must offer a way to stop that. */
  readonly reloadSeconds?: number | undefined;
  /** Where scripts do not run, a link before all others: each reload sends the focus back to the top. */
  readonly firstLink?: { readonly href: string; readonly label: string } | undefined;
  readonly headers?: Readonly<Record<string, string>>;
}

/** A whole page: the only place that writes the frame around what a screen shows. */
export function page(visit: Visit, given: PageOptions): Response {
  const list = takeListPart(visit);
  if (list && 'redirect' in list)
    return new Response(null, { status: 303, headers: { location: list.redirect } });
  const options: DrawnOptions = { ...given, ...list };
  const confirmation = confirmationOf(visit);
  const drawn = withIndexingRule(markupOf(visit, options, confirmation), visit, options.listedAt);
  const markup = options.frame === 'hall' ? drawn : withTermsExplained(drawn, visit.lang);
  const spaced = visit.lang === 'fr' ? frenchSpaces(markup) : withFrenchMarked(visit, markup);
  const response = new Response(`<!doctype html>${wholeArticles(withOneFictitiousKey(spaced))}`, {
    status: options.status ?? 200,
    headers: {
      'content-type': 'text/html; charset=utf-8',
      'content-language': visit.lang,
      ...(options.reloadSeconds && { refresh: String(options.reloadSeconds) }),
      ...options.headers,
    },
  });
  if (confirmation) response.headers.append('set-cookie', savedCookieRemoval(visit));
  if (options.head?.cookie) response.headers.append('set-cookie', options.head.cookie);
  return response;
}

/** After a form, the focus is on its errors or on its confirmation: the page's own, or else a general one. */
function markupOf(visit: Visit, options: DrawnOptions, confirmation: Confirmation | null): string {
  const { lang, request } = visit;
  const { status = 200, live } = options;
  const draw = (confirmed?: Confirmed): string =>
    renderToString(
      <Document visit={options.isOfRecord ? belowMenu(visit) : visit} options={{ ...options, confirmed }} />,
    );
  const markup = draw();
  if (request.method === 'POST')
    return (
      withErrorsFocused(markup, status, frameWords.errorPrefix[lang]) ??
      withConfirmationFocused(markup, false)
    );
  if (!confirmation || status !== 200) return markup;
  const text = frameWords[confirmation][lang];
  if (confirmation === 'pdfCut' || confirmation === 'pdfEncrypted')
    return withWarningFocused(draw({ text, isShown: true, kind: 'warning' }));
  // A notice would move a live desk's buttons at each act, and leave at the next refresh.
  if (live && confirmation === 'recorded')
    return withConfirmationFocused(draw({ text, isShown: false }), true);
  return withConfirmationFocused(hasConfirmation(markup) ? markup : draw({ text, isShown: true }), false);
}

function belowMenu(visit: Visit): Visit {
  const { site } = visit;
  return site.menu ? { ...visit, site: { ...site, menu: { ...site.menu, isListed: false } } } : visit;
}

/** The general confirmation. One that is not shown is still said by screen readers. */
interface Confirmed {
  readonly text: string;
  readonly isShown: boolean;
  readonly kind?: 'warning';
}

function ConfirmedNotice({ kind, text }: Confirmed): VNode {
  return kind ? <Notice kind={kind} role="alert" text={text} /> : <Notice kind="success" text={text} />;
}

interface DrawnOptions extends PageOptions {
  readonly confirmed?: Confirmed | undefined;
  /** What the page's list asks for: its heading, or one of its frames alone. */
  readonly head?: ListHead;
  readonly listFrame?: VNode;
}

function withFrenchMarked({ site, url }: Visit, markup: string): string {
  return site.frenchTexts
    ? markFrench(markup, site.frenchTexts, [...url.searchParams].flat().join(' '))
    : markup;
}

function Document({ visit, options }: { visit: Visit; options: DrawnOptions }) {
  const { site, lang } = visit;
  if (options.listFrame) return <site.PageForms visit={visit}>{options.listFrame}</site.PageForms>;
  const w = inLang(frameWords, lang);
  const { name, logo, palette } = site.identity;
  // On the body, which Turbo replaces: a style in the head would follow the reader to another territory.
  const brand = palette && { 'data-brand': '', style: palette };
  const skipLink = (
    <>
      {options.firstLink && (
        <noscript>
          <a class="skip" href={options.firstLink.href}>
            {options.firstLink.label}
          </a>
        </noscript>
      )}
      <a class="skip" href="#main">
        {w.skip}
      </a>
    </>
  );
  return (
    <html lang={lang} data-light={options.frame === 'lent' || undefined}>
      <head>
        <meta charset="utf-8" />
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <title>{options.title === name ? name : `${options.title} · ${name}`}</title>
        {options.description && <meta name="description" content={options.description} />}
        <meta name="time-zone" content={timeZone()} />
        <meta name="color-scheme" content="light dark" />
        <meta name="turbo-refresh-method" content="morph" />
        <meta name="turbo-refresh-scroll" content="preserve" />
        {/* A prefetch is not counted as a view, and the click that follows it would send no request. */}
        {visit.viewer.mandates.length === 0 && <meta name="turbo-prefetch" content="false" />}
        {/* A visit by Turbo would ignore the `Refresh` header. */}
        {options.reloadSeconds && <meta name="turbo-visit-control" content="reload" />}
        {site.fontHref && (
          <link rel="preload" as="font" type="font/woff2" href={site.fontHref} crossorigin="anonymous" />
        )}
        <link rel="stylesheet" href={site.styleHref} />
        <link rel="icon" href={logo ?? '/assets/mark.svg'} />
        {isIndexed(visit, options) && !site.isCopy ? (
          <SharingTags
            visit={visit}
            title={options.title}
            description={options.description}
            image={options.image}
            listedAt={options.listedAt}
          />
        ) : (
          <meta name="robots" content="noindex" />
        )}
        {options.feed && isOffered(site, { path: options.feed }) && (
          <link
            rel="alternate"
            type="application/atom+xml"
            title={options.title}
            href={visit.href(options.feed)}
          />
        )}
        {options.frame === 'lent' && <base target="_blank" />}
        {options.frame === 'lent' && <script type="module" src={frameScriptPath} />}
        <script type="module" src={site.scriptHref} />
      </head>
      {options.frame === 'hall' ? (
        <body class="hall" {...liveOf(visit, options)}>
          <Content visit={visit} options={options} />
        </body>
      ) : options.frame === 'lent' ? (
        <body class="framed" data-turbo="false" {...brand}>
          <main class="page" id="main" tabindex={-1}>
            <Content visit={visit} options={options} />
          </main>
        </body>
      ) : options.head?.isMainOnly && site.menu ? (
        <body data-main-only="">
          <Main visit={visit} options={options} />
        </body>
      ) : site.menu ? (
        <body {...shellAttributes(visit)} {...brand} {...liveOf(visit, options)}>
          {skipLink}
          <ShellHeader visit={visit} menu={site.menu} />
          {site.story?.bar}
          <Main visit={visit} options={options} />
        </body>
      ) : (
        <body {...brand} {...liveOf(visit, options)}>
          {skipLink}
          <SiteHeader visit={visit} />
          {site.story?.bar}
          <Main visit={visit} options={options} />
          <SiteFooter visit={visit} />
        </body>
      )}
    </html>
  );
}

function Main({ visit, options }: { visit: Visit; options: DrawnOptions }): VNode {
  const { heading = {}, notice, body, head } = options;
  const { menu } = visit.site;
  if (!head)
    return (
      <main class={options.layout ?? 'page'} id="main" tabindex={-1}>
        {!menu && <PublicBreadcrumb visit={visit} options={options} />}
        <Content visit={visit} options={options} />
      </main>
    );
  return (
    <main class="page list-page" id="main" tabindex={-1}>
      <ListTop visit={visit} options={options} head={head} />
      {options.confirmed?.isShown && <ConfirmedNotice {...options.confirmed} />}
      {notice && <Notice {...notice} />}
      <listLead.Provider value={leadsFromTop(heading, head) ? null : heading.lead}>
        <visit.site.PageForms visit={visit}>{body}</visit.site.PageForms>
      </listLead.Provider>
    </main>
  );
}

function PublicBreadcrumb({ visit, options }: { visit: Visit; options: DrawnOptions }): VNode | null {
  const { crumbs, title } = options;
  return crumbs ? <Breadcrumb lang={visit.lang} links={shownCrumbs(visit, crumbs)} title={title} /> : null;
}

function ListTop({ visit, options, head }: { visit: Visit; options: DrawnOptions; head: ListHead }): VNode {
  const { title, heading = {}, actions = [], tabs = [], stages = [], crumbs } = options;
  const { menu } = visit.site;
  const parts = { visit, title, actions, tabs, head };
  if (!menu) {
    const breadcrumb = crumbs?.length ? <PublicBreadcrumb visit={visit} options={options} /> : null;
    return <ListPageHead {...parts} heading={heading} breadcrumb={breadcrumb} />;
  }
  return (
    <>
      <div class="page-top">
        <ListPageHead
          {...parts}
          heading={{ ...heading, kicker: null }}
          breadcrumb={<Trail visit={visit} menu={menu} options={options} />}
          mark={<SiteMark visit={visit} />}
          stages={<Stages lang={visit.lang} stages={stages} />}
        />
        {showsSectionTabs(menu) && <SectionTabs visit={visit} menu={menu} />}
      </div>
      {showsSectionTabs(menu) && <GroupedPages visit={visit} menu={menu} />}
    </>
  );
}

function Content({ visit, options }: { visit: Visit; options: DrawnOptions }): VNode {
  const { heading, notice, body, side } = options;
  const { menu, record, PageForms } = visit.site;
  return (
    <>
      {menu && (options.frame ?? 'site') === 'site' ? (
        <PageTop visit={visit} menu={menu} options={options} />
      ) : (
        <PublicTop visit={visit} options={options} />
      )}
      {options.confirmed?.isShown && <ConfirmedNotice {...options.confirmed} />}
      {heading && record?.notice}
      {notice && <Notice {...notice} />}
      <PageForms visit={visit}>
        {side ? (
          <div class="page-columns">
            <div class="page-main">{body}</div>
            <div class="page-side">{side}</div>
          </div>
        ) : (
          body
        )}
        {options.below}
      </PageForms>
    </>
  );
}

function PublicTop({ visit, options }: { visit: Visit; options: DrawnOptions }): VNode {
  const { title, heading, actions, stages = [] } = options;
  const tabs = (heading && visit.site.record?.tabs) ?? options.tabs ?? [];
  return (
    <>
      {(heading || actions) && (
        <PageHead visit={visit} title={title} heading={heading ?? {}} actions={actions ?? []} />
      )}
      <Stages lang={visit.lang} stages={stages} />
      {tabs.length > 0 && <Tabs visit={visit} tabs={tabs} />}
    </>
  );
}

/** Errors, answers to forms, frames and personal links are neither indexed nor previewed. */
function isIndexed(
  { request, params }: Visit,
  { status = 200, frame = 'site', headers }: PageOptions,
): boolean {
  const personal = 'token' in params || headers?.['x-robots-tag'] !== undefined;
  return status === 200 && request.method !== 'POST' && frame === 'site' && !personal;
}

/** What the page follows, and how far what it shows had come when this visit began. */
function liveOf({ ctx, began, viewer }: Visit, { live, confirmed }: DrawnOptions) {
  if (!live) return {};
  assert(isAnnounced(live), `a page follows ${live}, which is never announced`);
  return {
    'data-live': live,
    'data-confirmation': confirmed?.isShown === false ? confirmed.text : undefined,
    'data-live-version': drawnVersion(ctx.live, live, began),
    'data-live-public': viewer.personId === null ? '' : undefined,
  };
}
