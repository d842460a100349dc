import type { ComponentChildren, VNode } from 'preact';
import { OpenCalls } from '#intake/parts.tsx';
import { listOpenCalls } from '#intake/public.ts';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { scopedPath } from '#kit/context/scope.ts';
import { frameWords } from '#kit/http/messages.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { StoryLink } from '#kit/ui/frame-parts.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type PageOptions, page } from '#kit/ui/page.tsx';
import { entryIds, readTerritories } from '#label/public.ts';
import { applicationCards, labelLine } from '#network/parts.tsx';
import { callListings, nationalListing, readNetwork } from '#network/public.ts';
import { hasAdministrator } from '#people/public.ts';
import {
  headingId,
  type PageContent,
  type PageHeading,
  type PageName,
  pages,
  placeOf,
} from '../core/page.rules.ts';
import { pageVerbs } from '../core/permissions.ts';
import { asVisitor } from '../core/preview.component.tsx';
import { canEdit, movedTo } from '../core/scope.page.ts';
import { filledSections, identityOf, sitePath, siteState } from '../core/site.queries.ts';
import { hrefOf, langOf } from '../core/text.component.tsx';
import { privacyNotice } from '../legal/processing.component.tsx';
import { readablePage } from '../own-pages/forms.page.tsx';
import { summaryOfPage } from './added.rules.ts';
import { announcedLinks } from './announced.component.tsx';
import { CaseFigures, type PageCase, readCase } from './case.component.tsx';
import { DraftNotice } from './draft.page.tsx';
import { loadPage, withOwnEntry } from './editing.page.ts';
import { PageFigure, PageImg } from './image.component.tsx';
import { LinkCards } from './items.component.tsx';
import { pageWords } from './messages.ts';
import { findAddedPage, findPage, type Page } from './queries.ts';
import { drawSections } from './sections.component.tsx';

interface Props {
  readonly visit: Visit;
  readonly heading: PageHeading;
  /** The path of the page's editor, for those who may use it. */
  readonly editor: string | null;
}

const heroButtonsMax = 2;

/** The opening of a home page. `signature` is the site's. Links that do not fit in the banner follow it. */
export function Hero(props: Props & { readonly signature: Said | undefined }): VNode {
  const { visit, heading, signature } = props;
  const photo = heading.images?.[0];
  const illustration = photo ? 'photo' : (heading.illustration ?? 'waves');
  const { story, joinPath } = visit.site;
  const isDirectoryEmpty = visit.site.emptyPaths?.includes('/acteurs');
  const links = offeredLinks(props).filter(({ address }) => !(isDirectoryEmpty && address === '/acteurs'));
  const room = heroButtonsMax - (story ? 1 : 0);
  const join = joinPath && !links.some(({ address }) => joinPath.endsWith(address));
  const buttons = [...links, ...(join ? [{ label: frameWords.join, address: joinPath }] : [])].slice(0, room);
  return (
    <>
      <section class="hero" data-illustration={illustration} data-section={headingId}>
        {photo && <PageImg visit={visit} image={photo} eager />}
        {illustration === 'mountains' && <Mountains />}
        <div class="hero-inner">
          <Titles {...props} heading={{ ...heading, kicker: heading.kicker ?? signature }} within="hero" />
          <Buttons visit={visit} links={buttons} first={story && <StoryLink visit={visit} />} />
        </div>
        {photo?.credit && <p class="hero-credit">{photo.credit}</p>}
      </section>
      <Buttons visit={visit} links={links.slice(room)} editor={props.editor} isAfterHero />
    </>
  );
}

/** The opening of a page that the team added, or of the territory's, which has its figures as children. */
function Banner(props: Props & { readonly children?: ComponentChildren }): VNode {
  const photo = props.heading.images?.[0];
  return (
    <section
      class="hero"
      data-size="small"
      data-illustration={photo ? 'photo' : 'waves'}
      data-section={headingId}
    >
      {photo && <PageImg visit={props.visit} image={photo} eager />}
      <div class="hero-inner">
        <Titles {...props} within="hero" />
        <Buttons visit={props.visit} links={offeredLinks(props)} editor={props.editor} />
      </div>
      {props.children}
      {photo?.credit && <p class="hero-credit">{photo.credit}</p>}
    </section>
  );
}

/** The opening of any other editable page. */
export function PageHead(props: Props): VNode {
  return (
    <header class="page-head" data-section={headingId}>
      <Titles {...props} within="page" />
      <Buttons visit={props.visit} links={offeredLinks(props)} editor={props.editor} />
    </header>
  );
}

type Placed = Props & { readonly within: 'hero' | 'page' };

function Titles({ visit, heading: { kicker, title, lead }, within }: Placed): VNode {
  return (
    <>
      {kicker && (
        <p class={`${within}-kicker`} lang={langOf(kicker, visit)}>
          {kicker[visit.lang]}
        </p>
      )}
      <h1 lang={langOf(title, visit)}>{title?.[visit.lang] ?? visit.site.identity.name}</h1>
      {lead && (
        <p class="lead" lang={langOf(lead, visit)}>
          {lead[visit.lang]}
        </p>
      )}
    </>
  );
}

type Links = NonNullable<PageHeading['links']>;

function offeredLinks({ visit, heading: { links = [] } }: Props): Links {
  return links.filter(({ address }) => isOffered(visit.ctx, { path: address }));
}

interface ButtonsProps {
  readonly visit: Visit;
  readonly links: Links;
  readonly editor?: string | null;
  /** The main button, in place of the first link. */
  readonly first?: VNode | undefined;
  readonly isAfterHero?: boolean;
}

function Buttons({ visit, links, editor, first, isAfterHero }: ButtonsProps): VNode | null {
  if (links.length === 0 && !editor && !first) return null;
  const lesser = isAfterHero ? 'quiet' : 'secondary';
  return (
    <div class="page-actions">
      {first}
      {links.map(({ label, address }, at) => (
        <a
          key={address}
          class="button"
          data-kind={at > 0 || first || isAfterHero ? lesser : undefined}
          href={hrefOf(visit, address)}
          lang={langOf(label, visit)}
        >
          {label[visit.lang]}
        </a>
      ))}
      {editor && (
        <a class="button" data-kind={lesser} href={visit.href(editor)}>
          {pageWords.edit[visit.lang]}
        </a>
      )}
    </div>
  );
}

function Mountains(): VNode {
  return (
    <>
      <div class="hero-ridge" aria-hidden="true" />
      <svg class="hero-totem" viewBox="0 0 32 60" aria-hidden="true">
        <path class="brand-lit" d="M18 1 27 11H5L11.5 5.5 14 7.2z" />
        <path
          class="brand-ink"
          fill-rule="evenodd"
          d="M3 12.5h26v8H3zM10.5 14.1a2.4 2.4 0 1 0 0 4.8 2.4 2.4 0 0 0 0-4.8zM21.5 14.1a2.4 2.4 0 1 0 0 4.8 2.4 2.4 0 0 0 0-4.8zM6 22h20v9H6zM11 25.6h10v1.8H11zM4 32.5h24v8H4zM7.5 34.5v4h4v-4zM16 34.3a2.2 2.2 0 1 0 0 4.4 2.2 2.2 0 0 0 0-4.4zM22.5 33.7l2.8 2.8-2.8 2.8-2.8-2.8zM7 42h18v5H7zM2 48.5h28V60H2z"
        />
      </svg>
    </>
  );
}

/** Lets a higher module put its own content between the parts of an editable page. */
export type PageLayout = (
  visit: Visit,
  content: PageContent,
  parts: Readonly<Record<'head' | 'photo' | 'links' | 'sections', ComponentChildren>>,
) => Promise<Pick<PageOptions, 'body' | 'status'>>;

const plainLayout: PageLayout = async (_visit, _content, { head, photo, links, sections }) => ({
  body: [head, photo, links, sections],
});

/** The screen that shows one of the fixed pages. With `?apercu`, its editors get its draft. */
export function showPage(name: PageName, layout: PageLayout = plainLayout): Screen {
  return async (visit) => {
    const edits = await canEdit(visit, pageVerbs[name]);
    const previews = edits && visit.url.searchParams.has('apercu');
    return drawPage(visit, await findPage(visit.ctx, name, previews ? 'latest' : 'published'), layout, edits);
  };
}

/** GET /pages/:slug. An earlier address leads to the present one. */
export const showAddedPage: Screen = async (visit) => {
  const post = await readablePage(visit);
  if (post.slug !== visit.params['slug']) return movedTo(visit, post.path);
  const shown = await findAddedPage(visit.ctx, post, post.withdrawn ? 'latest' : 'published');
  return drawPage(visit, shown, plainLayout, await canEdit(visit, 'post.write'));
};

/** The editor's preview: the page with its draft, as a visitor would get it. */
export function showPreview(layout: PageLayout = plainLayout): Screen {
  return async (visit) => {
    const edited = await loadPage(visit);
    const shown = asVisitor(visit, placeOf(edited).path);
    return drawPage(await withOwnEntry(shown, edited), edited, layout, false);
  };
}

async function drawPage(visit: Visit, shown: Page, layout: PageLayout, edits: boolean): Promise<Response> {
  const { name, content } = shown;
  const { heading } = content;
  const notice = edits && (shown.draft || shown.post?.withdrawn) && (
    <DraftNotice visit={visit} edited={shown} />
  );
  const { signature } = identityOf(await siteState(visit.ctx), visit.ctx.territory);
  const top = {
    visit,
    heading,
    editor: edits ? editorPath(visit, shown) : null,
  };
  const pageCase = await readCase(visit, shown);
  const about = {
    title: heading.title?.[visit.lang] ?? visit.site.identity.name,
    description: (heading.lead ?? signature)?.[visit.lang] ?? visit.site.identity.name,
  };
  if (pageCase.isOpening) return page(visit, { ...about, ...(await casePage(top, pageCase, notice)) });
  const calls = name === 'home' ? await listOpenCalls(visit.ctx, [...callListings, nationalListing]) : [];
  const drawn = await drawSections(visit, pageCase, <OpenCalls visit={visit} calls={calls} />);
  if (name === 'added')
    return page(visit, {
      ...about,
      description: summaryOfPage(content)[visit.lang] || about.description,
      layout: 'home',
      body: (
        <>
          {notice}
          <Banner {...top} />
          <div class="page added-page">
            {drawn}
            {edits && !shown.post?.withdrawn && (
              <CopyLink lang={visit.lang} address={visit.site.publicUrl + visit.href(visit.path)} />
            )}
          </div>
        </>
      ),
    });
  if (name !== 'home') {
    const privacy = name === 'privacy' ? await privacyNotice(visit) : null;
    const parts = {
      head: (
        <>
          {notice}
          <PageHead {...top} />
          {name === 'territory' && (await applicationCards(visit))}
        </>
      ),
      photo: heading.images?.[0] && <PageFigure visit={visit} image={heading.images[0]} />,
      links: await subsections(visit, pages[name].path),
      sections: [privacy?.before, drawn, privacy?.after],
    };
    return page(visit, { ...about, ...(await layout(visit, content, parts)) });
  }
  return page(visit, {
    ...about,
    layout: 'home',
    feed: '/actualites.atom',
    body: (
      <>
        {notice}
        <Hero {...top} signature={signature} />
        <div class="page">
          {await labelLine(visit)}
          {await announcedLinks(visit)}
          {!(await hasAdministrator(visit.ctx)) && (
            <Notice kind="info" text={pageWords.notSetUp[visit.lang]} />
          )}
          {drawn}
        </div>
      </>
    ),
  });
}

/** The territory's page, where it makes the case. Its other links wait until after the findings, the champions and the chain. */
async function casePage(
  top: Props,
  pageCase: PageCase,
  notice: ComponentChildren,
): Promise<Pick<PageOptions, 'layout' | 'body'>> {
  const { visit } = top;
  const links = [await applicationCards(visit), await subsections(visit, pages.territory.path)];
  const further = links.some(Boolean) ? <div class="stack">{links}</div> : undefined;
  const body = (
    <>
      {notice}
      <Banner {...top}>
        <CaseFigures visit={visit} pageCase={pageCase} />
      </Banner>
      <div class="page case-page">{await drawSections(visit, pageCase, further)}</div>
    </>
  );
  return { layout: 'home', body };
}

/** Links to the sections that belong under this page. */
async function subsections(visit: Visit, path: string): Promise<VNode | null> {
  const children = (await filledSections(visit)).filter((section) => section.parent === path);
  if (children.length === 0) return null;
  return (
    <nav aria-label={pageWords.inSection[visit.lang]}>
      <p class="row">
        <span class="muted">{pageWords.inSection[visit.lang]}</span>
        {children.map((child) => (
          <a key={child.path} href={visit.href(child.path)}>
            {child.label[visit.lang]}
          </a>
        ))}
      </p>
    </nav>
  );
}

/** An administrator's link names the territory: without a prefix it would open another one that they lead. */
function editorPath({ ctx: { territory }, viewer }: Visit, shown: Page): string {
  const main = viewer.acting?.role !== 'administrator';
  return scopedPath('territory', territory && { ...territory, main }, placeOf(shown).editor);
}

/** The labelled territories that have no site, each leading to its results. */
async function labelledCards(
  { ctx, lang }: Visit,
  hasSite: (id: string) => boolean,
): Promise<{ path: string; title: string; text: string | undefined }[]> {
  if (!isOffered(ctx, { path: '/programme/territoires' })) return [];
  const { byLabel } = await readTerritories(ctx);
  return (await readNetwork(ctx)).territories.flatMap(({ label, name, member }) => {
    const territory = byLabel.get(label?.slug ?? null);
    if (
      label?.isFictitious ||
      (territory ? entryIds(territory).some(hasSite) : member && member.kind !== 'spreadsheet')
    )
      return [];
    return {
      path: label ? `/programme/territoires/${label.slug}` : `/reseau#liste`,
      title: name[lang],
      text: label?.kind,
    };
  });
}

/** By territory's id, the kind of the label that it holds. */
async function labelKinds({ ctx }: Visit): Promise<Map<string, string | undefined>> {
  if (!isOffered(ctx, { path: '/programme/territoires' })) return new Map();
  const { byLabel } = await readTerritories(ctx);
  return new Map(
    (await readNetwork(ctx)).territories.flatMap(({ label }) => {
      const territory = byLabel.get(label?.slug ?? null);
      return territory ? entryIds(territory).map((id) => [id, label?.kind] as const) : [];
    }),
  );
}

/** GET /territoires: every territory of the instance, each leading to its site. */
export const showTerritories: Screen = async (visit) => {
  const w = inLang(pageWords, visit.lang);
  const state = await siteState(visit.ctx);
  const kinds = await labelKinds(visit);
  const sites = state.territories
    .filter((one) => state.ownSites.get(one.id) !== null)
    .map((one) => ({
      path: state.ownSites.get(one.id) ?? sitePath(state, one, '/'),
      title: one.name,
      text:
        [kinds.get(one.id), identityOf(state, one).signature?.[visit.lang]].filter(Boolean).join(' · ') ||
        undefined,
    }));
  const cards = [...sites, ...(await labelledCards(visit, (id) => state.ownSites.get(id) !== null))];
  return page(visit, {
    title: w.territories,
    description: w.territoriesLead,
    heading: { lead: w.territoriesLead },
    body: cards.length > 0 ? <LinkCards visit={visit} cards={cards} level="h2" /> : <p>{w.noTerritory}</p>,
  });
};
