import { sql } from 'kysely';
import type { Said, WrittenText } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { timeZone } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown, withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { languageOf } from '#register/public.ts';
import { ownPagePath, type Placement } from '../core/menu.rules.ts';
import { ownedBySite } from '../core/site.queries.ts';
import type { PageDocument, PostKind, PostSource, SiteTables } from '../core/tables.ts';

export interface PostImage {
  readonly id: string;
  readonly sha256: string;
  readonly width: number;
  readonly height: number;
  readonly alt: Said;
  readonly credit: string | null;
}

export interface Post {
  readonly id: string;
  /** The last part of `path`. */
  readonly slug: string;
  readonly path: string;
  /** Null for a news item. */
  readonly placement: Placement | null;
  readonly happenedOn: PartialDate | null;
  readonly publishedAt: Date;
  /** When the version shown was written: later than the publication when the post was corrected. */
  readonly versionAt: Date;
  readonly number: number;
  readonly title: WrittenText;
  /** Markdown. */
  readonly body: Said;
  /** The body as its author typed it, for where it is not rendered. */
  readonly typedBody: Said;
  readonly source: PostSource | null;
  /** Hidden from the public: unpublished, or a draft. */
  readonly withdrawn: boolean;
  /** Never published yet. */
  readonly draft: boolean;
  readonly images: readonly PostImage[];
  readonly documents: readonly PageDocument[];
  /** The slug of the call whose labels it announces. */
  readonly labelCall: string | null;
}

const images = sql<PostImage[]>`(
  select coalesce(jsonb_agg(jsonb_build_object('id', id, 'sha256', sha256, 'width', width, 'height', height,
    'alt', jsonb_build_object('fr', alt_fr, 'en', alt_en), 'credit', credit) order by added_at, id), '[]')
  from site.post_image where post_id = post.id)`;

interface PostFilter {
  /** News unless said. */
  readonly kind?: PostKind;
  readonly id?: string;
  /** Of a news item. */
  readonly slug?: string;
  readonly labelCall?: string;
  readonly limit?: number;
  readonly offset?: number;
  readonly state?: 'withdrawn' | 'any';
}

/** A title is often too short to show its language, so it is read with the text. */
function isEnglishOnly({ title_fr, title_en, body_fr, body_en }: SiteTables['site.post_version']): boolean {
  return title_fr === title_en && body_fr === body_en && languageOf(`${title_fr} ${body_fr}`) === 'en';
}

/** The posts of the site being read, each in its last version: news newest first, pages in the team's order. */
export async function listPosts(ctx: Ctx, options: PostFilter): Promise<Post[]> {
  const { kind = 'news' } = options;
  let query = ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.post as post')
    .innerJoin('site.post_version as version', 'version.post_id', 'post.id')
    .leftJoin('site.post_withdrawal as withdrawal', 'withdrawal.post_id', 'post.id')
    .leftJoin('site.post_draft as draft', 'draft.post_id', 'post.id')
    .selectAll('version')
    .select(['post.id', 'post.slug', 'post.happened_on', 'post.published_at', 'post.source'])
    .select(['post.address', 'post.placement', 'post.label_call', 'post.documents'])
    .select(['withdrawal.at as withdrawn_at', 'draft.post_id as draft_id', images.as('images')])
    .select(plainParts('post', 'version.post_id', 'version.number').as('plain'))
    .where(await ownedBySite(ctx))
    .where('post.kind', '=', kind)
    .where('version.number', '=', (last) =>
      last
        .selectFrom('site.post_version as later')
        .select((all) => all.fn.max('later.number').as('number'))
        .whereRef('later.post_id', '=', 'post.id'),
    )
    .$if(kind === 'page', (pages) => pages.orderBy('post.sort_order').orderBy('post.id'))
    // The day the thing happened orders the page; the day it was written only when the former is not known.
    .orderBy(
      sql`coalesce(post.happened_on, to_char(post.published_at at time zone ${timeZone()}, 'YYYY-MM-DD'))`,
      'desc',
    )
    .orderBy('post.id', 'desc')
    .offset(options.offset ?? 0);
  if (options.limit !== undefined) query = query.limit(options.limit);
  if (options.state !== 'any')
    query = query.where('withdrawal.post_id', options.state ? 'is not' : 'is', null);
  if (options.slug !== undefined) query = query.where('post.slug', '=', options.slug);
  if (options.id !== undefined) query = query.where('post.id', '=', options.id);
  if (options.labelCall !== undefined) query = query.where('post.label_call', '=', options.labelCall);
  const rows = await query.execute();
  return rows.map((row) => ({
    id: row.id,
    slug: row.address ?? row.slug,
    path: row.address === null ? `/actualites/${row.slug}` : ownPagePath(row.address),
    placement: row.placement,
    happenedOn: row.happened_on,
    publishedAt: row.published_at,
    versionAt: row.at,
    number: row.number,
    title: { fr: row.title_fr, en: row.title_en, ...(isEnglishOnly(row) && { lang: 'en' as const }) },
    body: { fr: asMarkdown(row.body_fr, row.plain?.['fr']), en: asMarkdown(row.body_en, row.plain?.['en']) },
    typedBody: { fr: withoutLiteralMarks(row.body_fr), en: withoutLiteralMarks(row.body_en) },
    source: row.source,
    withdrawn: row.withdrawn_at !== null,
    draft: row.draft_id !== null,
    images: row.images,
    documents: row.documents ?? [],
    labelCall: row.label_call,
  }));
}

/** How many posts the public can read on this site. */
export async function countPosts(ctx: Ctx): Promise<number> {
  const { count } = await ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.post as post')
    .select(sql<number>`count(*)::int`.as('count'))
    .where(await ownedBySite(ctx))
    .where('post.kind', '=', 'news')
    .where(sql<boolean>`post.id not in (select post_id from site.post_withdrawal)`)
    .executeTakeFirstOrThrow();
  return count;
}

/** The territory that first published a post at this slug, if it is still published. */
export async function territoryOfPost(ctx: Pick<Ctx, 'db'>, slug: string): Promise<string | null> {
  const { rows } = await sql<{ territory_id: string | null }>`
    select territory_id from site.post
    where slug = ${slug} and kind = 'news' and id not in (select post_id from site.post_withdrawal)
      and id = (select id from site.post where slug = ${slug} order by published_at, id limit 1)`.execute(
    ctx.db,
  );
  return rows[0]?.territory_id ?? null;
}
