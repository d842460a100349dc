import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { frameWords } from '#kit/http/messages.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { Menu } from '#kit/ui/menu.tsx';
import { page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { canEdit } from '../core/scope.page.ts';
import { PageText } from '../core/text.component.tsx';
import { PostFigure } from '../posts/content.component.tsx';
import { postImageResponse } from '../posts/images.page.tsx';
import { siteWords } from '../posts/messages.ts';
import type { Post } from '../posts/queries.ts';
import { summaryOf } from '../posts/text.rules.ts';
import { DocumentList } from './documents.page.tsx';
import { documentWords, ownPageWords } from './messages.ts';
import { pageFormPath, pageListPath } from './paths.rules.ts';
import { findPageAt } from './queries.ts';

async function readablePage(visit: Visit): Promise<{ own: Post; isEditor: boolean }> {
  const isEditor = await canEdit(visit, 'post.write');
  const own = await findPageAt(visit.ctx, visit.params['slug'] ?? '', isEditor ? 'any' : undefined);
  return { own: found(own), isEditor };
}

/** GET /pages/:slug: a published page, or for its team the preview of any. An earlier address leads to the present one. */
export const showOwnPage: Screen = async (visit) => {
  const { lang } = visit;
  const w = inLang(ownPageWords, lang);
  const { own, isEditor } = await readablePage(visit);
  if (own.slug !== visit.params['slug']) {
    // Browsers must ask again, since the page may take this address back.
    const headers = { location: visit.href(own.path) + visit.url.search, 'cache-control': 'no-cache' };
    return new Response(null, { status: 301, headers });
  }
  const figures = own.images.map((image) => (
    <PostFigure
      key={image.id}
      visit={visit}
      post={own}
      image={image}
      removalPath={isEditor && `${pageFormPath('remove-image', own)}&image=${image.id}`}
    />
  ));
  return page(visit, {
    title: own.title[lang],
    description: summaryOf(own.body[lang]),
    actions: isEditor ? editorActions(visit, own) : [],
    notice: own.withdrawn && { kind: 'warning', text: own.draft ? w.draftNotice : w.unpublishedNotice },
    body: (
      <article class="stack">
        {isEditor && !own.withdrawn && (
          <CopyLink lang={lang} address={visit.site.publicUrl + visit.href(own.path)} />
        )}
        {figures[0]}
        <PageText visit={visit} text={own.body} topHeading={2} />
        <DocumentList visit={visit} page={own} isEditor={isEditor} />
        {figures.slice(1)}
      </article>
    ),
  });
};

/** One button and a menu, in the public frame too. */
function editorActions(visit: Visit, own: Post): PageAction[] {
  const { lang } = visit;
  const [w, shared] = [inLang(ownPageWords, lang), inLang(siteWords, lang)];
  const link = (path: string, label: string): VNode => <a href={visit.href(path)}>{label}</a>;
  return [
    own.withdrawn
      ? { path: pageFormPath('publish', own), label: shared.publish, main: true }
      : { path: pageFormPath('save', own), label: w.edit, main: true },
    <Menu key="menu" id="page-menu" icon="more" label={frameWords.moreActions[lang]}>
      {own.withdrawn && link(pageFormPath('save', own), w.edit)}
      {link(pageFormPath('add-image', own), shared.addImage)}
      {link(`${own.path}/documents`, documentWords.add[lang])}
      {!own.withdrawn && link(pageFormPath('unpublish', own), shared.unpublish)}
      {link(pageFormPath('delete', own), w.delete)}
      {link(pageListPath, w.title)}
    </Menu>,
  ];
}

/** GET /pages/:slug/images/:id: for those who may read the page. */
export const showOwnPageImage: Screen = async (visit) =>
  postImageResponse(visit, (await readablePage(visit)).own);
