import { sql } from 'kysely';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type PlainParts, plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { listOrganisations } from '#people/public.ts';
import { keptFindings, mainTown } from '#register/public.ts';
import { type PageContent, type PageName, placeOf } from '../core/page.rules.ts';
import { identityOf, isRoot, ownedBySite, siteState } from '../core/site.queries.ts';
import type { SiteTables } from '../core/tables.ts';
import type { Post } from '../posts/queries.ts';
import { withPost } from './added.rules.ts';
import { defaultPages, type SiteFacts } from './defaults.rules.ts';

export interface Page {
  readonly name: PageName | 'added';
  readonly post?: Post | undefined;
  /** 0 while the page has its default content. */
  readonly number: number;
  readonly content: PageContent;
  readonly draft?: true;
}

type Which = 'published' | 'latest';
type Version = Pick<Page, 'number' | 'content' | 'draft'>;

/** Only the versions that have this section, or that go up to this number. */
interface Earlier {
  readonly section?: string;
  readonly upTo?: number;
}

/** The last version of each of these pages of the site being read. */
async function lastVersions(
  ctx: Ctx,
  keys: readonly string[],
  which: Which,
  { section, upTo }: Earlier = {},
): Promise<Map<string, Version>> {
  const holding = JSON.stringify([{ id: section }]);
  const rows = await ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.page_version')
    .distinctOn('page')
    .select(['page', 'number', 'content', 'draft'])
    .select(plainParts('page', 'territory_id', 'page', 'number').as('plain'))
    .where('draft', 'in', [false, which === 'latest'])
    .where(sql<boolean>`page = any(${keys}::text[])`)
    .where(await ownedBySite(ctx))
    .$if(section !== undefined, (all) => all.where(sql<boolean>`content -> 'sections' @> ${holding}::jsonb`))
    .$if(upTo !== undefined, (all) => all.where('number', '<=', upTo ?? 0))
    .orderBy('page')
    .orderBy('territory_id', (order) => order.asc().nullsLast())
    .orderBy('number', 'desc')
    .execute();
  return new Map(
    rows.map(({ page, number, content, plain, draft }) => [
      page,
      { number, content: inMarkdown(content, plain), ...(draft && { draft }) },
    ]),
  );
}

/** A page of the site being read. Its `latest` version may be a draft. */
export async function findPage(ctx: Ctx, name: PageName, which: Which = 'published'): Promise<Page> {
  const stored = (await lastVersions(ctx, [name], which)).get(name);
  return { name, ...(stored ?? { number: 0, content: defaultPages[name](await factsFor(ctx, name)) }) };
}

/** The pages of these posts, in the same order. */
export async function findAddedPages(
  ctx: Ctx,
  posts: readonly Post[],
  which: Which = 'published',
): Promise<(Page & { readonly post: Post })[]> {
  const ids = posts.map((post) => post.id);
  const versions = await lastVersions(ctx, ids, which);
  return posts.map((post) => {
    const stored = versions.get(post.id);
    return { name: 'added', post, number: 0, ...stored, content: withPost(stored?.content, post) };
  });
}

export async function findAddedPage(ctx: Ctx, post: Post, which?: Which): Promise<Page> {
  return present((await findAddedPages(ctx, [post], which))[0], 'each post has a page');
}

/** What the page held in its last version of this kind, draft or not, or else before its first. */
export async function earlierContent(ctx: Ctx, page: Page, earlier: Earlier): Promise<PageContent> {
  const { name, post } = page;
  const { key } = placeOf(page);
  const stored = (await lastVersions(ctx, [key], 'latest', earlier)).get(key)?.content;
  if (name === 'added') return withPost(stored, present(post, 'an added page has its post'));
  return stored ?? defaultPages[name](await factsFor(ctx, name));
}

function inMarkdown(content: PageContent, plain: PlainParts): PageContent {
  if (!plain) return content;
  const sections = content.sections.map((section) => {
    const { id, text } = section;
    if (!text) return section;
    const [fr, en] = [asMarkdown(text.fr, plain[`${id}/fr`]), asMarkdown(text.en, plain[`${id}/en`])];
    return { ...section, text: { fr, en } };
  });
  return { ...content, sections };
}

interface ImageUse {
  readonly territoryId: string | null;
  readonly page: PageName | 'added';
  /** Whether the page that visitors see shows it. */
  readonly published: boolean | null;
}

/** The pages of any site to which this file was ever added. */
export async function imageUses(ctx: Ctx, sha256: string): Promise<ImageUse[]> {
  const { rows } = await sql<ImageUse>`
    select i.territory_id as "territoryId", case when post.id is null then i.page else 'added' end as page,
      (post.id is null or (post.kind = 'page' and post.id not in (select post_id from site.post_withdrawal))) and (
      select jsonb_path_exists(v.content, '$.**.sha256 ? (@ == $hash)', jsonb_build_object('hash', i.sha256))
      from site.page_version as v
      where v.territory_id is not distinct from i.territory_id and v.page = i.page and not v.draft
      order by v.number desc limit 1) as published
    from site.page_image as i left join site.post as post on post.id::text = i.page
    where i.sha256 = ${sha256}`.execute(ctx.db);
  return rows;
}

async function factsFor(ctx: Ctx, page: PageName): Promise<SiteFacts> {
  const state = await siteState(ctx);
  const { runs, identities } = state;
  if (page === 'legal') return { runs, name: null, contacts: state.legal.contacts };
  if (page === 'programme')
    return {
      runs,
      name: (await listOrganisations(ctx)).find((one) => one.kind === 'programme_office')?.name ?? null,
    };
  const { name } = identityOf(state, ctx.territory);
  const town = page === 'territory' ? await mainTown(ctx) : null;
  const hasFindings = page === 'home' && (await keptFindings(ctx)).length > 0;
  if (!isRoot(state, ctx.territory)) return { name, town, hasFindings, runs: ['territory'] };
  const isNamed = identities.has(null) || identities.has(state.root?.id ?? null);
  return { runs, town, hasFindings, name: isNamed ? name : null };
}
