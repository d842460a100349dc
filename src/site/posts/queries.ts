import { type RawBuilder, sql } from 'kysely';
import type { Said, WrittenText } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { inBoth } from '#kit/context/public-pages.ts';
import { siteMaySendUnaskedSql } from '#kit/context/site-mode.ts';
import { timeZone } from '#kit/dates/instant.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { type PlainParts, plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown, withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { asSyntax1, type Embed } from '#kit/formats/rich-text.ts';
import { languageOf } from '#register/public.ts';
import { ownPagePath, type Placement } from '../core/menu.rules.ts';
import { ownedBySite } from '../core/site.queries.ts';
import type { PageDocument, PostKind, PostSource, SiteTables } from '../core/tables.ts';
import { picturesNamedIn, readTextPictures, type TextPicture } from './text-pictures.queries.ts';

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
  /** Markdown of syntax 1: without its pictures, and with its tables as lists. */
  readonly body: Said;
  /** The body in syntax 2, if it has a table or a picture. */
  readonly richBody: Said | null;
  /** The body as its author typed it, for where it is not rendered. */
  readonly typedBody: Said;
  readonly source: PostSource | null;
  /** Hidden from the public: unpublished, or a draft. */
  readonly withdrawn: boolean;
  /** Never published yet. */
  readonly draft: boolean;
  /** When this draft is to be published. */
  readonly publishAt: Date | null;
  /** Its date is not followed: see `isHeld`. */
  readonly isHeld: boolean;
  readonly deletedAt: Date | null;
  /** Shown before and after the text. */
  readonly images: readonly PostImage[];
  /** Shown inside it. */
  readonly pictures: readonly PostImage[];
  /** For cards and previews: the first image, or else the first picture. */
  readonly cover: PostImage | null;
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
  readonly ids?: readonly string[];
  /** Of a news item: its present one, or an earlier one. */
  readonly slug?: string;
  readonly labelCall?: string;
  readonly limit?: number;
  readonly offset?: number;
  /** Reads only so many characters of each body, and its first picture. */
  readonly textMax?: number;
  /** Only what is public, unless said. */
  readonly state?: 'withdrawn' | 'held' | 'any' | 'deleted too';
}

/** The one rule of what visitors read. A scheduled post is a draft, and so withdrawn, until `publishDuePosts` publishes it. */
export const isPublic = sql<boolean>`(post.deleted_at is null and post.id not in (select post_id from site.post_withdrawal))`;

/**
 * A site that is not confirmed publishes no scheduled post. One that was scheduled before a restore or a move waits until a person
 * schedules it again, since the original site may have called it off.
 */
export const isHeld: RawBuilder<boolean> = sql`(post.publish_at is not null and (not ${siteMaySendUnaskedSql} or exists (
  select from totem.site_state where since is not null and not exists (select from journal.entry
    where subject = 'site/post/' || post.id and event = 'post.scheduled' and entry.at > site_state.since))))`;

/** The `textMax` of a card or a search result, which show the first paragraph. */
export const openingLength = 1500;

function bodyColumn(name: 'body_fr' | 'body_en', textMax: number | undefined): RawBuilder<string> {
  const body = sql.ref<string>(`version.${name}`);
  if (textMax === undefined) return body;
  if (textMax === 0) return sql`''::text`;
  return sql`case when length(${body}) <= ${textMax} then ${body} else left(${body}, ${textMax}) || '…' || case version.syntax
    when 2 then coalesce(chr(10) || chr(10) || substring(${body} from '(?n)^!\\[.*\\]\\(image:[\\w-]+\\)'), '') else '' end end`;
}

/** The day the thing happened orders the news; the day it was written only when the former is not known. */
export function postDay(): RawBuilder<string> {
  return sql`coalesce(post.happened_on, to_char(post.published_at at time zone ${timeZone()}, 'YYYY-MM-DD'))`;
}

type Version = SiteTables['site.post_version'];

/** A title is often too short to show its language, so it is read with the text. */
function isEnglishOnly({ title_fr, title_en, body_fr, body_en }: Version): boolean {
  return title_fr === title_en && body_fr === body_en && languageOf(`${title_fr} ${body_fr}`) === 'en';
}

function bodiesOf(row: Version & { plain: PlainParts }): Pick<Post, 'body' | 'typedBody' | 'richBody'> {
  const stored = { fr: row.body_fr, en: row.body_en };
  const text = row.syntax === 2 ? inBoth((lang) => asSyntax1(stored[lang], () => '').trim()) : stored;
  return {
    body: inBoth((lang) => asMarkdown(text[lang], row.plain?.[lang])),
    typedBody: inBoth((lang) => withoutLiteralMarks(text[lang])),
    richBody: row.syntax === 2 ? stored : null,
  };
}

function namedPictures({ syntax, body_fr, body_en }: Version): Embed[] {
  return syntax === 2 ? picturesNamedIn(body_fr, body_en) : [];
}

function imagesOf(
  row: Version & { images: PostImage[] },
  files: readonly TextPicture[],
): Pick<Post, 'images' | 'pictures' | 'cover'> {
  const pictures = [...Map.groupBy(namedPictures(row), ({ id }) => id)].flatMap(([id, uses]) => {
    const file = files.find((one) => one.id === id);
    const alt = { fr: uses[0]?.label ?? '', en: uses.at(-1)?.label ?? '' };
    return file ? { ...file, alt, credit: null } : [];
  });
  return { images: row.images, pictures, cover: row.images[0] ?? pictures[0] ?? null };
}

/** The posts of the site being read, each in its last version: news newest first, pages in the team's order. */
export async function listPosts(ctx: Ctx, options: PostFilter): Promise<Post[]> {
  const { kind = 'news', slug } = options;
  let query = ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.post as post')
    .innerJoin('site.post_version as version', 'version.post_id', 'post.id')
    .leftJoin('site.post_withdrawal as withdrawal', 'withdrawal.post_id', 'post.id')
    .leftJoin('site.post_draft as draft', 'draft.post_id', 'post.id')
    .select([
      'version.post_id',
      'version.number',
      'version.at',
      'version.title_fr',
      'version.title_en',
      'version.syntax',
    ])
    .select((['body_fr', 'body_en'] as const).map((name) => bodyColumn(name, options.textMax).as(name)))
    .select(['post.id', 'post.slug', 'post.happened_on', 'post.published_at', 'post.source'])
    .select(['post.address', 'post.placement', 'post.label_call', 'post.documents'])
    .select(['post.publish_at', 'post.deleted_at', isHeld.as('is_held')])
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
    .$if(slug !== undefined, (all) => all.orderBy(sql`post.slug <> ${slug}`))
    .orderBy(postDay(), 'desc')
    .orderBy('post.id', 'desc')
    .offset(options.offset ?? 0);
  if (options.limit !== undefined) query = query.limit(options.limit);
  if (options.state === undefined) query = query.where(isPublic);
  if (options.state === 'withdrawn') query = query.where('withdrawal.post_id', 'is not', null);
  if (options.state === 'held') query = query.where(isHeld);
  if (options.state !== 'deleted too') query = query.where('post.deleted_at', 'is', null);
  if (slug !== undefined)
    query = query.where(sql<boolean>`(post.slug = ${slug} or ${slug} = any(post.former_slugs))`);
  if (options.ids) query = query.where(sql<boolean>`post.id = any(${options.ids}::uuid[])`);
  if (options.id !== undefined) query = query.where('post.id', '=', options.id);
  if (options.labelCall !== undefined) query = query.where('post.label_call', '=', options.labelCall);
  const rows = await query.execute();
  const files = await readTextPictures(ctx, rows.flatMap(namedPictures));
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
    ...bodiesOf(row),
    source: row.source,
    withdrawn: row.withdrawn_at !== null,
    draft: row.draft_id !== null,
    publishAt: row.publish_at,
    isHeld: row.is_held,
    deletedAt: row.deleted_at,
    ...imagesOf(row, files),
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
    .where(isPublic)
    .executeTakeFirstOrThrow();
  return count;
}

/** The territory that first published a post at this slug, if it is still published. */
export async function territoryOfPost(ctx: Pick<Ctx, 'db'>, slug: string): Promise<string | null> {
  const { rows } = await sql<{ territory_id: string | null }>`
    select territory_id from site.post
    where slug = ${slug} and kind = 'news' and ${isPublic}
      and id = (select id from site.post where slug = ${slug} and deleted_at is null order by published_at, id limit 1)`.execute(
    ctx.db,
  );
  return rows[0]?.territory_id ?? null;
}
