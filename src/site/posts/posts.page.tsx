import type { VNode } from 'preact';
import { inLang, type Said } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { newPhotoField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { storePhoto } from '#kit/files/stored-image.ts';
import { atomFeed } from '#kit/formats/atom-feed.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { publishButtons } from '#kit/forms/publish-buttons.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { JsonLd } from '#kit/ui/json-ld.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import { askedPage, pageLinks } from '#kit/ui/paged.tsx';
import { requireEditor } from '../core/editor.actions.ts';
import { editorWords } from '../core/editor.messages.ts';
import { dateField, urlField, versionField } from '../core/fields.component.ts';
import { postVerb } from '../core/permissions.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { canEdit } from '../core/scope.page.ts';
import { sitePath, siteState } from '../core/site.queries.ts';
import { langOf, PageText, TextLink } from '../core/text.component.tsx';
import { readablePost, unpublishedPosts } from './access.page.ts';
import {
  correctPost,
  type PostDraft,
  postImageSize,
  publishPost,
  republishPost,
  unpublishPost,
} from './actions.ts';
import { imagePath, PostFigure } from './content.component.tsx';
import { PostList } from './list.component.tsx';
import { postImageRefusals, siteWords } from './messages.ts';
import { countPosts, listPosts, type Post, territoryOfPost } from './queries.ts';
import { summaryOf } from './text.rules.ts';

const pageSize = 100;

/** GET /actualites: every post, newest first, with its feed. */
export const showPosts: Screen = async (visit) => {
  const w = inLang(siteWords, visit.lang);
  const total = await countPosts(visit.ctx);
  const number = Math.min(askedPage(visit), Math.ceil(total / pageSize) || 1);
  const posts = await listPosts(visit.ctx, { limit: pageSize, offset: (number - 1) * pageSize });
  const writes = await canEdit(visit, 'post.write');
  const withdrawn = await unpublishedPosts(visit, pageSize);
  return page(visit, {
    title: w.posts,
    description: w.postsLead,
    feed: '/actualites.atom',
    heading: { lead: w.postsLead },
    actions: [
      writes && { path: '/actualites/nouvelle', label: w.write, main: true },
      { path: '/actualites.atom', label: w.feed },
    ],
    body: (
      <>
        {posts.length === 0 ? (
          <EmptyState
            title={w.noPost}
            text={w.noPostHint}
            action={writes && { href: visit.href('/actualites/nouvelle'), label: w.writeFirst }}
          />
        ) : (
          <PostList visit={visit} posts={posts} />
        )}
        {pageLinks(visit, total, { label: w.posts, size: pageSize })}
        {withdrawn.length > 0 && (
          <section aria-labelledby="unpublished">
            <h2 id="unpublished">{w.unpublishedPosts}</h2>
            <PostList visit={visit} posts={withdrawn} level="h3" />
          </section>
        )}
      </>
    ),
  });
};

/** GET /actualites/:slug: one post, its dates and its source. */
export const showPost: Screen = async (visit) => {
  const w = inLang(siteWords, visit.lang);
  const slug = visit.params['slug'] ?? '';
  const post = await readablePost(visit);
  if (!post) return redirectToOwner(visit, slug);
  const writes = await canEdit(visit, postVerb(post.labelCall));
  const figures = post.images.map((image) => (
    <PostFigure
      key={image.id}
      visit={visit}
      post={post}
      image={image}
      removalPath={writes && `${imagePath(post, image)}/retrait`}
    />
  ));
  return page(visit, {
    title: post.title[visit.lang],
    description: summaryOf(post.body[visit.lang]),
    crumbs: [{ path: '/actualites', label: w.posts }],
    body: (
      <article class="stack">
        <header class="page-head">
          {post.happenedOn && (
            <p class="page-kicker">
              {w.happened} {formatPartialDate(post.happenedOn, visit.lang)}
            </p>
          )}
          <h1 lang={langOf(post.title, visit)}>{post.title[visit.lang]}</h1>
          {writes && <PostActions visit={visit} post={post} />}
        </header>
        {post.withdrawn && <Notice kind="warning" text={post.draft ? w.draft : w.unpublished} />}
        {writes && !post.withdrawn && (
          <CopyLink lang={visit.lang} address={visit.site.publicUrl + visit.href(post.path)} />
        )}
        {figures[0]}
        <PageText visit={visit} text={post.body} topHeading={2} />
        {figures.slice(1)}
        <dl class="facts">
          <Fact term={post.draft ? w.writtenAt : w.publishedAt}>
            {formatDay(post.publishedAt, visit.lang)}
            {post.number > 1 &&
              post.versionAt >= post.publishedAt &&
              `, ${w.corrected} ${formatDay(post.versionAt, visit.lang)}`}
          </Fact>
          {post.source && (
            <Fact term={w.source}>
              <TextLink visit={visit} address={post.source.url}>
                {post.source.title}
              </TextLink>
            </Fact>
          )}
        </dl>
        {!post.withdrawn && <JsonLd data={articleData(visit, post)} />}
      </article>
    ),
  });
};

function articleData({ site, lang, href }: Visit, post: Post): object {
  const absolute = (path: string): string => site.publicUrl + href(path);
  const team = { '@type': 'Organization', name: site.identity.name, url: absolute('/') };
  return {
    '@type': 'NewsArticle',
    url: absolute(`/actualites/${post.slug}`),
    headline: post.title[lang],
    description: summaryOf(post.body[lang]),
    inLanguage: post.body.en === post.body.fr ? (post.title.lang ?? 'fr') : lang,
    datePublished: post.publishedAt,
    dateModified: updatedAt(post),
    image: post.images.length > 0 ? post.images.map((one) => absolute(imagePath(post, one))) : undefined,
    author: team,
    publisher: team,
  };
}

function updatedAt({ versionAt, publishedAt }: Post): Date {
  return versionAt.getTime() > publishedAt.getTime() ? versionAt : publishedAt;
}

function PostActions({ visit, post }: { readonly visit: Visit; readonly post: Post }): VNode {
  const w = inLang(siteWords, visit.lang);
  const actions = [
    ['modifier', w.edit],
    ['images', w.addImage],
    post.withdrawn ? ['republier', post.draft ? w.publish : w.republish] : ['depublier', w.unpublish],
  ];
  return (
    <div class="page-actions">
      {actions.map(([path, label]) => (
        <a key={path} class="button" data-kind="secondary" href={visit.href(`${visit.path}/${path}`)}>
          {label}
        </a>
      ))}
    </div>
  );
}

/** Every territory's posts once had an address without a prefix: those links keep working. */
async function redirectToOwner(visit: Visit, slug: string): Promise<Response> {
  const id = visit.address === visit.path ? await territoryOfPost(visit.ctx, slug) : null;
  const state = await siteState(visit.ctx);
  return redirect(visit, sitePath(state, found(state.territories.find((one) => one.id === id)), visit.path));
}

/** GET /actualites.atom: the same posts as the page, as a feed (RFC 4287). */
export const showFeed: Screen = async (visit) => {
  const w = inLang(siteWords, visit.lang);
  const posts = await listPosts(visit.ctx, { limit: 100 });
  const absolute = (path: string) => visit.site.publicUrl + visit.href(path);
  const body = atomFeed({
    lang: visit.lang,
    title: `${visit.site.identity.name} — ${w.posts}`,
    self: absolute('/actualites.atom'),
    home: absolute('/actualites'),
    author: visit.site.identity.name,
    updated: visit.ctx.now(),
    entries: posts.map((post) => ({
      id: post.id,
      address: absolute(`/actualites/${post.slug}`),
      title: post.title[visit.lang],
      text: post.typedBody[visit.lang],
      published: post.publishedAt,
      updated: updatedAt(post),
    })),
  });
  return new Response(body, { headers: { 'content-type': 'application/atom+xml; charset=utf-8' } });
};

const sourceFields = ask.group({
  title: ask
    .text(siteWords.sourceTitle, { max: Infinity })
    .codes({ REQUIRED: 'SOURCE_INCOMPLETE' })
    .named('sourceTitle'),
  url: urlField(siteWords.sourceUrl).named('sourceUrl').or(''),
});

type Texts = Pick<PostDraft, 'titleFr' | 'bodyFr' | 'titleEn' | 'bodyEn'>;

/** The title and the text in either language or both, of a news item or of a page. */
export const textFields: Readonly<Record<keyof Texts, FormField<string>>> = {
  titleFr: ask.text(siteWords.titleFr, { max: 200 }).ifBlankRead('titleEn'),
  bodyFr: ask
    .markdown(siteWords.bodyFr, { hint: siteWords.paragraphs, lines: 8, max: Infinity })
    .ifBlankRead('bodyEn'),
  ...ask.section(
    siteWords.english,
    {
      titleEn: ask.text(siteWords.titleEn, { max: 200 }).or(''),
      bodyEn: ask.markdown(siteWords.bodyEn, { lines: 6, max: Infinity }).or(''),
    },
    { folded: true, hint: siteWords.englishHint },
  ),
};

export const newsFields = {
  ...textFields,
  ...ask.section(
    siteWords.dateAndSource,
    {
      happenedOn: dateField(siteWords.happenedOn).or(undefined),
      source: sourceFields.optional(),
    },
    { folded: true },
  ),
};

export function savedTexts({ title, body }: Post): Texts {
  // English that only repeats the French stays blank, so it keeps following it.
  const english = ({ fr, en }: Said): string => (en === fr ? '' : en);
  return { titleFr: title.fr, titleEn: english(title), bodyFr: body.fr, bodyEn: english(body) };
}

/** What its form shows: an English text is in the English fields. */
export function editedTexts(post: Post): Texts {
  const { title, body } = post;
  return title.lang ? { titleFr: '', bodyFr: '', titleEn: title.en, bodyEn: body.en } : savedTexts(post);
}

/** Programs may send their own idempotency key, in any alphabet. */
const ownKeyField: FormField<string | null> = ask
  .hidden()
  .named('once')
  .map((key) => (/^.{8,200}$/.test(key) ? key : null));

/** Texts that another page prepared. */
export interface PreparedPost {
  readonly texts: Texts;
  readonly notice: ActPage['notice'];
  readonly labelCall?: string;
  /** Where to go once it is published. */
  next(slug: string): string;
}

/** `load` checks access. */
export function postScreens(load: (visit: Visit) => Promise<PreparedPost | null>): ActScreens {
  return fieldScreens({
    load,
    checksVersion: true,
    fields: { ...newsFields, photo: newPhotoField(), draft: ask.hidden(), ownKey: ownKeyField },
    page: (visit, prepared) => ({
      values: prepared?.texts,
      notice: prepared?.notice,
      title: siteWords.write[visit.lang],
      button: publishButtons(visit.lang),
      crumbs: crumbsTo(visit, null),
    }),
    act: async ({ ctx, viewer }, prepared, { values: { photo, draft, ownKey, ...typed }, once }) => {
      const stored = photo ? await storePhoto(ctx.files, photo, postImageSize) : ok(null);
      if (!stored.ok) return stored;
      return publishPost(ctx, viewer, {
        ...typed,
        photo: stored.value,
        labelCall: prepared?.labelCall,
        keepAsDraft: draft !== '',
        once: ownKey ?? once,
      });
    },
    refusals: { ...siteRefusals, ...imageRefusals, ...postImageRefusals },
    files: photoLimits,
    takesPlainPost: true,
    next: async (slug, { ctx }, prepared) =>
      prepared && (await listPosts(ctx, { slug, limit: 1 })).length > 0
        ? prepared.next(slug)
        : `/actualites/${slug}`,
  });
}

export const newPostScreens: ActScreens = postScreens(async ({ ctx, viewer }) => {
  await requireEditor(ctx, viewer, 'post.write');
  return null;
});

export const editPostScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  checksVersion: true,
  fields: (_, post) => ({ ...newsFields, version: versionField(post.number), ownKey: ownKeyField }),
  page: (visit, post) => ({
    title: siteWords.edit[visit.lang],
    lead: editorWords.formLead[visit.lang],
    button: siteWords.save[visit.lang],
    crumbs: crumbsTo(visit, post),
    hidden: { version: String(post.number) },
    saved: { ...editedTexts(post), happenedOn: post.happenedOn, source: post.source },
  }),
  act: ({ ctx, viewer }, post, { values: { version, ownKey, ...typed }, once }) =>
    correctPost(ctx, viewer, post.id, version, { ...typed, once: ownKey ?? once }),
  refusals: siteRefusals,
  next: (slug) => `/actualites/${slug}`,
});

export const unpublishScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  fields: { reason: ask.text(siteWords.reason, { max: Infinity }).or('') },
  page: (visit, post) => {
    const w = inLang(siteWords, visit.lang);
    return { title: w.unpublish, lead: w.unpublishLead, crumbs: crumbsTo(visit, post) };
  },
  act: ({ ctx, viewer }, post, { values }) => unpublishPost(ctx, viewer, post.id, values.reason),
  refusals: siteRefusals,
});

export const republishScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  page: (visit, post) => {
    const w = inLang(siteWords, visit.lang);
    const [title, lead] = post.draft ? [w.publish, w.publishLead] : [w.republish, w.republishLead];
    return { title, lead, crumbs: crumbsTo(visit, post) };
  },
  act: ({ ctx, viewer }, post) => republishPost(ctx, viewer, post),
  refusals: siteRefusals,
});

export async function loadPost({ ctx, viewer, params }: Visit): Promise<Post | null> {
  const slug = params['slug'];
  const [post] = slug === undefined ? [] : await listPosts(ctx, { slug, limit: 1, state: 'any' });
  await requireEditor(ctx, viewer, postVerb(post?.labelCall));
  return slug === undefined ? null : found(post);
}

export function crumbsTo({ lang }: Visit, post: Post | null): Crumb[] {
  const list = { path: '/actualites', label: siteWords.posts[lang] };
  return post ? [list, { path: `/actualites/${post.slug}`, label: post.title[lang] }] : [list];
}
