import { inLang, type Said } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldScreens } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { newPhotoField, photoLimits } from '#kit/fields/image-fields.ts';
import { imageRefusals } from '#kit/files/images.ts';
import { storePhoto } from '#kit/files/stored-image.ts';
import { atomFeed } from '#kit/formats/atom-feed.ts';
import { toSyntax2 } from '#kit/formats/rich-text.ts';
import type { ActPage, ActScreens } from '#kit/forms/act-screens.tsx';
import { publishButtons } from '#kit/forms/publish-buttons.ts';
import { redirect } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { CopyLink } from '#kit/ui/copy-link.tsx';
import { EmptyState } from '#kit/ui/empty-state.tsx';
import { Fact } from '#kit/ui/fact.tsx';
import { JsonLd } from '#kit/ui/json-ld.tsx';
import { type Crumb, page } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { askedPage, pageLinks } from '#kit/ui/paged.tsx';
import { addressFrom } from '../core/address.rules.ts';
import { requireEditor } from '../core/editor.actions.ts';
import { editorWords } from '../core/editor.messages.ts';
import { dateField, urlField, versionField } from '../core/fields.component.ts';
import { LinksTo } from '../core/links.component.tsx';
import { htmlWithLinksChecked } from '../core/links.queries.ts';
import { postTextMax } from '../core/page.rules.ts';
import { postVerb } from '../core/permissions.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { canEdit, movedTo } from '../core/scope.page.ts';
import { sitePath, siteState } from '../core/site.queries.ts';
import { langOf, TextLink } from '../core/text.component.tsx';
import { readablePost, unpublishedPosts } from './access.page.ts';
import {
  correctPost,
  type PostDraft,
  postImageSize,
  publishPost,
  republishPost,
  unpublishPost,
} from './actions.ts';
import { imagePath, linkedBody, PostFigure, PostText } from './content.component.tsx';
import { PostList } from './list.component.tsx';
import { postImageRefusals, siteWords, stateRefusals } from './messages.ts';
import { countPosts, listPosts, openingLength, type Post, territoryOfPost } from './queries.ts';
import { publishAtField, scheduleData } from './schedule.component.ts';
import { schedulePost } from './states.actions.ts';
import { postListPath, summaryOf } from './text.rules.ts';
import { richEditorData } from './text-pictures.page.ts';

const pageSize = 100;

/** GET /actualites: every post, newest first, with its feed. */
export const showPosts: Screen = async (visit) => {
  const w = inLang(siteWords, visit.lang);
  const total = await countPosts(visit.ctx);
  const number = Math.min(askedPage(visit), Math.ceil(total / pageSize) || 1);
  const posts = await listPosts(visit.ctx, {
    textMax: openingLength,
    limit: pageSize,
    offset: (number - 1) * pageSize,
  });
  const writes = await canEdit(visit, 'post.write');
  const withdrawn = await unpublishedPosts(visit, pageSize);
  const { subscribePath, joinPath } = visit.site;
  return page(visit, {
    title: w.posts,
    description: w.postsLead,
    feed: '/actualites.atom',
    layout: 'banner page',
    heading: { lead: w.postsLead },
    actions: [
      writes && { path: '/actualites/nouvelle', label: w.write, main: true },
      writes && { path: postListPath, label: w.manage },
      !writes &&
        Boolean(subscribePath && joinPath) && {
          path: `${joinPath}?souhait=news`,
          label: w.subscribe,
          main: true,
        },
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
  if (post.slug !== slug) return movedTo(visit, post.path);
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
  const others = (await listPosts(visit.ctx, { limit: 4, textMax: openingLength }))
    .filter(({ id }) => id !== post.id)
    .slice(0, 3);
  return page(visit, {
    title: post.title[visit.lang],
    description: summaryOf(post.body[visit.lang]),
    crumbs: [{ path: '/actualites', label: w.posts }],
    layout: 'banner page',
    heading: {
      kicker: post.happenedOn && `${w.happened} ${formatPartialDate(post.happenedOn, visit.lang)}`,
      lang: langOf(post.title, visit),
    },
    actions: writes ? postActions(visit, post) : [],
    notice: post.withdrawn && { kind: 'warning', text: hiddenNotice(visit, post) },
    body: (
      <>
        <article class="article stack">
          {writes && !post.withdrawn && (
            <CopyLink lang={visit.lang} address={visit.site.publicUrl + visit.href(post.path)} />
          )}
          {figures[0]}
          <PostText visit={visit} post={post} showsMissing={writes} />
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
        {others.length > 0 && !visit.site.menu && (
          <section aria-labelledby="other-posts">
            <h2 id="other-posts">{w.otherPosts}</h2>
            <PostList visit={visit} posts={others} level="h3" />
          </section>
        )}
      </>
    ),
  });
};

function articleData({ site, lang, href }: Visit, post: Post): object {
  const absolute = (path: string): string => site.publicUrl + href(path);
  const images = [...post.images, ...post.pictures];
  const team = { '@type': 'Organization', name: site.identity.name, url: absolute('/') };
  return {
    '@type': 'NewsArticle',
    url: absolute(`/actualites/${post.slug}`),
    headline: post.title[lang],
    description: summaryOf(post.body[lang]),
    inLanguage: post.body.en === post.body.fr ? (post.title.lang ?? 'fr') : lang,
    datePublished: post.publishedAt,
    dateModified: updatedAt(post),
    image: images.length > 0 ? images.map((one) => absolute(imagePath(post, one))) : undefined,
    author: team,
    publisher: team,
  };
}

function updatedAt({ versionAt, publishedAt }: Post): Date {
  return versionAt.getTime() > publishedAt.getTime() ? versionAt : publishedAt;
}

function postActions({ lang }: Visit, { path, withdrawn, draft, publishAt }: Post): PageAction[] {
  const w = inLang(siteWords, lang);
  const publish = publishAt ? w.reschedule : draft ? w.publish : w.republish;
  return [
    { path: `${path}/modifier`, label: w.edit, icon: 'document', main: !withdrawn },
    withdrawn && { path: `${path}/republier`, label: publish, main: true },
    { path: `${path}/images`, label: w.addImage },
    (!withdrawn || publishAt) && { path: `${path}/depublier`, label: publishAt ? w.unschedule : w.unpublish },
    { path: `${path}/supprimer`, label: w.delete, destroys: true },
  ];
}

function hiddenNotice({ lang }: Visit, { draft, publishAt, isHeld }: Post): string {
  const w = inLang(siteWords, lang);
  if (publishAt) return w[isHeld ? 'held' : 'scheduled'](formatInstant(publishAt, lang));
  return draft ? w.draft : w.unpublished;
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
  const texts = await htmlWithLinksChecked(
    visit,
    posts.map((post) => linkedBody(post, absolute)?.[visit.lang] ?? post.body[visit.lang]),
  );
  const body = atomFeed({
    lang: visit.lang,
    title: `${visit.site.identity.name} — ${w.posts}`,
    self: absolute('/actualites.atom'),
    home: absolute('/actualites'),
    author: visit.site.identity.name,
    updated: visit.ctx.now(),
    entries: posts.map((post, rank) => ({
      id: post.id,
      address: absolute(`/actualites/${post.slug}`),
      title: post.title[visit.lang],
      text: texts[rank] ?? '',
      isHtml: true,
      published: post.publishedAt,
      updated: updatedAt(post),
    })),
  });
  return new Response(body, { headers: { 'content-type': 'application/atom+xml; charset=utf-8' } });
};

const sourceFields = ask.group({
  title: ask
    .text(siteWords.sourceTitle, { max: 500 })
    .codes({ REQUIRED: 'SOURCE_INCOMPLETE' })
    .named('sourceTitle'),
  url: urlField(siteWords.sourceUrl).named('sourceUrl').or(''),
});

type Texts = Pick<PostDraft, 'titleFr' | 'bodyFr' | 'titleEn' | 'bodyEn'>;

/** The title and the text in either language or both. */
const textFields: Readonly<Record<keyof Texts, FormField<string>>> = {
  titleFr: ask.text(siteWords.titleFr, { max: 200 }).ifBlankRead('titleEn'),
  bodyFr: ask
    .markdown(siteWords.bodyFr, { hint: siteWords.paragraphs, lines: 8, max: postTextMax })
    .ifBlankRead('bodyEn'),
  ...ask.section(
    siteWords.english,
    {
      titleEn: ask.text(siteWords.titleEn, { max: 200 }).or(''),
      bodyEn: ask.markdown(siteWords.bodyEn, { lines: 6, max: postTextMax }).or(''),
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
function editedTexts(post: Post): Texts {
  const { title, body } = post;
  return title.lang ? { titleFr: '', bodyFr: '', titleEn: title.en, bodyEn: body.en } : savedTexts(post);
}

/** The programme office may announce its labels on a territory's site, but not use that site's pictures. */
function editorData(visit: Visit, labelCall: string | null | undefined): Record<string, string> {
  return { ...richEditorData(visit), ...(labelCall && visit.ctx.territory && { images: '' }) };
}

function inSyntax2(post: Post): Post {
  return { ...post, body: post.richBody ?? { fr: toSyntax2(post.body.fr), en: toSyntax2(post.body.en) } };
}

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
    fields: (visit) => ({
      ...newsFields,
      ...ask.section(siteWords.later, { publishAt: publishAtField(visit) }, { folded: true }),
      photo: newPhotoField(),
      publish: ask.hidden(),
    }),
    page: (visit, prepared) => ({
      values: prepared?.texts,
      notice: prepared?.notice,
      title: siteWords.write[visit.lang],
      button: publishButtons(visit.lang),
      crumbs: crumbsTo(visit, null),
      data: { ...editorData(visit, prepared?.labelCall), ...scheduleData(visit) },
    }),
    act: async ({ ctx, viewer }, prepared, { values: { photo, publish, ...typed }, once }) => {
      if (!publish && typed.publishAt)
        return refuse({ field: 'publishDay', code: 'DRAFT_WITH_DATE' } as const);
      const stored = photo ? await storePhoto(ctx.files, photo, postImageSize) : ok(null);
      if (!stored.ok) return stored;
      return publishPost(ctx, viewer, {
        ...typed,
        photo: stored.value,
        labelCall: prepared?.labelCall,
        syntax: 2,
        keepAsDraft: !publish,
        once,
      });
    },
    refusals: { ...siteRefusals, ...imageRefusals, ...postImageRefusals, ...stateRefusals },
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

/** A stored address that is left as it is may be longer than a new one. */
function addressField({ slug }: Post): FormField<string> {
  return ask
    .text(siteWords.address, { hint: siteWords.addressHint, max: 200 })
    .parse((text) => (text === slug ? slug : addressFrom(text) || null), 'PAGE_ADDRESS_INVALID', String)
    .or('');
}

export const editPostScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  checksVersion: true,
  fields: (_, post) => ({
    ...newsFields,
    address: post.draft ? ask.fixed('') : addressField(post),
    version: versionField(post.number),
  }),
  page: (visit, post) => ({
    title: siteWords.edit[visit.lang],
    lead: editorWords.formLead[visit.lang],
    button: siteWords.save[visit.lang],
    crumbs: crumbsTo(visit, post),
    hidden: { version: String(post.number) },
    data: editorData(visit, post.labelCall),
    saved: {
      ...editedTexts(inSyntax2(post)),
      happenedOn: post.happenedOn,
      source: post.source,
      address: post.slug,
    },
  }),
  act: ({ ctx, viewer }, post, { values: { version, ...typed }, once }) =>
    correctPost(ctx, viewer, post.id, version, { ...typed, syntax: 2, once }),
  refusals: siteRefusals,
  next: (slug) => `/actualites/${slug}`,
});

export const unpublishScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  fields: (_, post) => ({
    reason: ask.text(siteWords.reason, { max: 2000 }).or('').askedIf(!post.publishAt),
  }),
  page: (visit, post) => {
    const w = inLang(siteWords, visit.lang);
    const [title, lead] = post.publishAt ? [w.unschedule, w.unscheduleLead] : [w.unpublish, w.unpublishLead];
    return { title, lead, crumbs: crumbsTo(visit, post), before: <LinksTo visit={visit} ids={[post.id]} /> };
  },
  act: ({ ctx, viewer }, post, { values }) =>
    post.publishAt
      ? schedulePost(ctx, viewer, post.id, null)
      : unpublishPost(ctx, viewer, post.id, values.reason),
  refusals: { ...siteRefusals, ...stateRefusals },
});

export const republishScreens: ActScreens = fieldScreens({
  load: async (visit) => found(await loadPost(visit)),
  fields: (visit, post) => ({ publishAt: publishAtField(visit).askedIf(post.draft) }),
  page: (visit, post) => {
    const w = inLang(siteWords, visit.lang);
    const [title, lead] = post.draft ? [w.publish, w.publishLead] : [w.republish, w.republishLead];
    const { publishAt } = post;
    return {
      title,
      lead,
      crumbs: crumbsTo(visit, post),
      ...(publishAt
        ? { values: { publishAt }, button: w.save }
        : post.draft && { data: scheduleData(visit) }),
    };
  },
  act: ({ ctx, viewer }, post, { values: { publishAt } }) =>
    publishAt ? schedulePost(ctx, viewer, post.id, publishAt) : republishPost(ctx, viewer, post),
  refusals: { ...siteRefusals, ...stateRefusals },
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
