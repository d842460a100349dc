import { z } from 'zod';
import { readAsForm } from '#kit/api/form-fields.ts';
import { pageOf, passes } from '#kit/api/paging.ts';
import { faultsFrom } from '#kit/api/problem.ts';
import { type ApiRequest, declareResource, type Resource, type Written } from '#kit/api/resource.ts';
import { saidShape } from '#kit/api/shapes.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Scope } from '#kit/context/scope.ts';
import { eachMandate } from '#kit/context/viewer.ts';
import { toSyntax2 } from '#kit/formats/rich-text.ts';
import type { Objection } from '#kit/http/objection.ts';
import { everybody, those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { mayEditSite, sitePermissions } from '../core/permissions.ts';
import { siteRefusals } from '../core/refusals.messages.ts';
import { sitePath, siteState } from '../core/site.queries.ts';
import { correctPost, type PostDraft, publishPost, republishPost, unpublishPost } from '../posts/actions.ts';
import { imagePath, linkedBody } from '../posts/content.component.tsx';
import { newsFields, savedTexts } from '../posts/posts.page.tsx';
import { listPosts } from '../posts/queries.ts';
import { postResourceWords, postStateRefusals } from './messages.ts';
import { lockPost, postTerritory } from './queries.ts';

const stateShape = z.enum(['draft', 'published', 'unpublished']);
const happenedOn = z.string().nullable().describe('A day, a month or a year');
const textShape = z.object({
  fr: z.string(),
  en: z.string().nullable().describe('Null: English pages show the French'),
});
const givenText = z.strictObject(textShape.shape).partial();

const postRecord = z.object({
  id: z.uuid(),
  territory: z.string(),
  slug: z.string(),
  state: stateShape,
  title: textShape,
  body: textShape.describe('Markdown. A table is given as a list, and a picture inside the text as a link'),
  happenedOn,
  source: z.object({ title: z.string(), url: z.string().nullable() }).nullable(),
  publishedAt: z.iso.datetime().nullable(),
  version: z.int(),
  images: z.array(z.object({ url: z.string(), alt: saidShape, credit: z.string().nullable() })),
  url: z.string(),
  publishAt: z.iso.datetime().nullable().describe('When this draft is to be published'),
});
const postPatch = z
  .strictObject({
    state: stateShape,
    title: givenText,
    body: givenText,
    happenedOn,
    source: z.strictObject({ title: z.string(), url: z.string().nullable() }).partial().nullable(),
  })
  .partial();
type PostRecord = z.output<typeof postRecord>;
type PostInput = z.output<typeof postPatch>;

async function recordsOf(
  { ctx, viewer, publicUrl }: ApiRequest,
  territory: Scope,
  id?: string,
): Promise<PostRecord[]> {
  const site = await siteState(ctx);
  const isWriter = eachMandate(viewer).some((one) => mayEditSite(one, 'post.write', site, territory));
  const posts = await listPosts(
    { ...ctx, territory },
    { ...(id && { id }), ...(isWriter && { state: 'any' }) },
  );
  const urlOf = (path: string): string => publicUrl + sitePath(site, territory, path);
  return posts.map((post) => {
    const { titleFr, titleEn, bodyFr, bodyEn } = savedTexts({
      ...post,
      body: linkedBody(post, urlOf) ?? post.body,
    });
    const hiddenState = post.draft ? 'draft' : 'unpublished';
    return {
      id: post.id,
      territory: territory.slug,
      slug: post.slug,
      state: post.withdrawn ? hiddenState : 'published',
      title: { fr: titleFr, en: titleEn || null },
      body: { fr: bodyFr, en: bodyEn || null },
      happenedOn: post.happenedOn,
      source: post.source && { title: post.source.title, url: post.source.url || null },
      publishedAt: post.draft ? null : post.publishedAt.toISOString(),
      version: post.number,
      images: post.images.map((one) => ({
        url: urlOf(imagePath(post, one)),
        alt: one.alt,
        credit: one.credit,
      })),
      url: urlOf(post.path),
      publishAt: post.publishAt?.toISOString() ?? null,
    };
  });
}

const fieldNames = {
  titleFr: 'title.fr',
  titleEn: 'title.en',
  bodyFr: 'body.fr',
  bodyEn: 'body.en',
  sourceTitle: 'source.title',
  sourceUrl: 'source.url',
};

function refused({ lang }: ApiRequest, faults: readonly Objection<string>[]): Written {
  return refuse(...faultsFrom<string>(faults, { ...siteRefusals, ...postStateRefusals }, lang, fieldNames));
}

function textsOf(current: PostRecord | null, input: PostInput): Record<string, string | null | undefined> {
  const title = { ...current?.title, ...input.title };
  const body = { ...current?.body, ...input.body };
  const source = input.source === null ? null : { ...current?.source, ...input.source };
  return {
    titleFr: title.fr,
    titleEn: title.en,
    bodyFr: body.fr,
    bodyEn: body.en,
    happenedOn: { ...current, ...input }.happenedOn,
    sourceTitle: source?.title,
    sourceUrl: source?.url,
  };
}

async function draftOf(
  request: ApiRequest,
  current: PostRecord | null,
  input: PostInput,
): Promise<Result<PostDraft, Objection<string>>> {
  const read = await readAsForm(request, newsFields, textsOf(current, input), textsOf(current, {}));
  return read.ok ? ok({ ...read.value, once: crypto.randomUUID() }) : read;
}

/** A body that the request leaves as it was keeps its tables and pictures. */
async function withRichBodies(
  { ctx }: ApiRequest,
  current: PostRecord,
  draft: PostDraft,
): Promise<PostDraft> {
  const rich = (await listPosts(ctx, { id: current.id, state: 'any' }))[0]?.richBody;
  if (!rich) return draft;
  const kept = (lang: Lang, given: string): string =>
    given === current.body[lang]?.trim() ? rich[lang] : toSyntax2(given);
  return { ...draft, syntax: 2, bodyFr: kept('fr', draft.bodyFr), bodyEn: kept('en', draft.bodyEn) };
}

async function create(request: ApiRequest, input: PostInput): Promise<Written> {
  const { ctx, viewer } = request;
  const draft = await draftOf(request, null, input);
  const done = draft.ok
    ? await publishPost(ctx, viewer, { ...draft.value, keepAsDraft: input.state !== 'published' })
    : draft;
  if (!done.ok) return refused(request, done.refusals);
  return ok(found((await listPosts(ctx, { slug: done.value, state: 'any' }))[0]).id);
}

async function update(request: ApiRequest, current: PostRecord, input: PostInput): Promise<Written> {
  const { ctx, viewer } = request;
  const { id } = current;
  if (JSON.stringify(textsOf(current, input)) !== JSON.stringify(textsOf(current, {}))) {
    const draft = await draftOf(request, current, input);
    const corrected = draft.ok
      ? await correctPost(
          ctx,
          viewer,
          id,
          current.version,
          await withRichBodies(request, current, draft.value),
        )
      : draft;
    if (!corrected.ok) return refused(request, corrected.refusals);
  }
  if (input.state === undefined) return ok(id);
  if (input.state === 'draft' || (input.state === 'unpublished' && current.state === 'draft'))
    return refused(request, [{ field: 'state', code: 'STATE_INVALID' }]);
  const done = await (input.state === 'published'
    ? republishPost(ctx, viewer, { id, draft: current.state === 'draft' })
    : unpublishPost(ctx, viewer, id, ''));
  return done.ok ? ok(id) : refused(request, done.refusals);
}

export const postResource: Resource = declareResource<PostRecord, { state: string[] }, PostInput>({
  name: 'posts',
  singular: 'Post',
  title: postResourceWords.title,
  description: postResourceWords.description,
  byTerritory: true,
  readers: everybody(),
  needsFullToken: true,
  record: postRecord,
  filters: { state: { shape: z.array(stateShape), said: postResourceWords.state } },
  list: async (request, { state }, page) => {
    const all = await recordsOf(request, found(request.ctx.territory));
    return pageOf(
      all.filter((one) => passes(state, one.state)),
      page,
      (one) => one,
    );
  },
  find: async (request, id) => {
    const territory = await postTerritory(request.ctx, id);
    return territory && ((await recordsOf(request, territory, id))[0] ?? null);
  },
  writes: {
    writers: those(sitePermissions, 'post.write'),
    created: postPatch.extend({
      title: givenText.required({ fr: true }),
      body: givenText.required({ fr: true }),
      state: stateShape.exclude(['unpublished']).describe('draft by default').optional(),
    }),
    patch: postPatch,
    removal: postResourceWords.removal,
    lock: (tx, _request, id) => lockPost(tx, id),
    create,
    update,
    remove: (request, current) =>
      update(request, current, current.state === 'published' ? { state: 'unpublished' } : {}),
  },
});
