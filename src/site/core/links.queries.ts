// The one rule of where a link inside the site leads, and what links to a page, a post or an event.
import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { nobody, type Viewer } from '#kit/context/viewer.ts';
import { markdownHtml } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import { typedHref } from '#kit/ui/rich-text/typed-href.ts';
import {
  addressesInMarkup,
  addressesInText,
  type Follow,
  followInMarkup,
  ownPath,
  type SiteLink,
  siteLinkAt,
} from './links.rules.ts';
import { isRoot, type SiteState, sitePath, siteState } from './site.queries.ts';

interface Target extends Pick<SiteLink, 'section'> {
  readonly id: string;
  readonly territoryId: string | null;
  readonly slug: string;
  /** All the addresses that lead to it. */
  readonly keys: readonly string[];
  readonly documents: readonly { readonly id: string }[] | null;
  readonly isPublic: boolean;
}

const isPublished = sql`post.id not in (select post_id from site.post_withdrawal)`;

/** The pages, posts and events that have one of these addresses or ids, oldest first. */
async function readTargets({ db }: Pick<Ctx, 'db'>, asked: readonly string[]): Promise<Target[]> {
  const { rows } = await sql<Target>`
    select * from (
      select id, territory_id as "territoryId", case kind when 'page' then 'pages' else 'actualites' end as section,
        coalesce(address, slug) as slug, documents, ${isPublished} as "isPublic", published_at as at,
        case kind when 'page' then array(select address from site.page_address where post_id = id) else former_slugs || slug end as keys
      from site.post as post where kind <> 'deleted_page' and deleted_at is null
        and (kind = 'page' or slug = any(${asked}::text[]) or former_slugs && ${asked}::text[] or id::text = any(${asked}::text[]))
      union all
      select id, territory_id, 'agenda', slug, null, state <> 'draft', updated_at, former_slugs || slug || id::text from events.event
    ) as target where keys && ${asked}::text[] or id::text = any(${asked}::text[]) order by at, id`.execute(
    db,
  );
  return rows;
}

const keptTargets = cached({ dependsOn: ['site', 'events'], limit: 256, load: readTargets });

function targetOf(state: SiteState, targets: readonly Target[], link: SiteLink): Target | undefined {
  const { territory, section, key } = link;
  const unprefixed = section === 'agenda' ? state.territories.find((one) => one.main) : state.root;
  const owner = territory === null ? unprefixed : state.territories.find((one) => one.slug === territory);
  if (territory !== null && !owner) return undefined;
  const named = targets.filter((one) => one.section === section && one.keys.includes(key));
  const own = named.filter((one) => (one.territoryId ? one.territoryId === owner?.id : isRoot(state, owner)));
  // Every territory's posts once had an address without a prefix.
  const elsewhere = territory === null && section === 'actualites' ? named : [];
  return own.find((one) => one.slug === key) ?? own[0] ?? elsewhere.find((one) => one.slug === key);
}

interface LinkReading {
  /** By default, all. The program's own links are checked only if they lead to a page, a post or an event. */
  readonly typed?: readonly string[];
  /** By default, a visitor without an account. */
  readonly reader?: Viewer;
}

/** The rule for these addresses, in a page, a feed or a mail. One of another site stays as it is. */
export async function followLinks(
  { ctx, site }: Visit,
  addresses: readonly string[],
  { typed = addresses, reader = nobody }: LinkReading = {},
): Promise<Follow> {
  const pathOf = (address: string): string => ownPath(address, site.publicUrl) ?? '';
  const keys = [...new Set(addresses.flatMap((address) => siteLinkAt(pathOf(address))?.key ?? []))];
  const others = [...new Set(typed.map(pathOf))].filter((path) => path && !siteLinkAt(path));
  if (keys.length + others.length === 0) return (address) => address;
  const closed = (await site.closedPages?.(ctx, reader, others)) ?? [];
  const state = await siteState(ctx);
  const targets = keys.length > 0 ? await keptTargets(ctx, keys) : [];
  return (address) => {
    const link = siteLinkAt(pathOf(address));
    if (!link) return closed.includes(pathOf(address)) ? null : address;
    const { section, key, document } = link;
    const target = targetOf(state, targets, link);
    if (!target?.isPublic || !isOffered(state, { path: `/${section}/${key}` })) return null;
    if (document && !target.documents?.some(({ id }) => id === document)) return null;
    return key === target.id ? address : address.replace(`/${section}/${key}`, `/${section}/${target.slug}`);
  };
}

/** Markdown texts as HTML for a reader outside the site, such as a feed's. */
export async function htmlWithLinksChecked(visit: Visit, texts: readonly string[]): Promise<string[]> {
  const href = (typed: string): string => typedHref(visit, typed).replace(/^\//, `${visit.site.publicUrl}/`);
  const markups = texts.map((text) => markdownHtml(text, { href }));
  const follow = await followLinks(visit, markups.flatMap(addressesInMarkup));
  return markups.map((markup) => followInMarkup(markup, follow));
}

/** A public text or menu that has a link. */
export interface LinkSource {
  readonly territoryId: string | null;
  /** `menu`, the name of a fixed page, or else a path. */
  readonly place: string;
  readonly title: Said | null;
}

function sourcesMatching(pattern: string): RawBuilder<LinkSource & { id: string | null; text: string }> {
  const title = sql`jsonb_build_object('fr', title_fr, 'en', title_en)`;
  const last = sql`lateral (select * from site.post_version where post_id = post.id order by number desc limit 1) as version`;
  return sql`select id, territory_id as "territoryId", place, title, text from (
      select id, territory_id, coalesce('/pages/' || address, '/actualites/' || slug) as place, ${title} as title,
        concat_ws(' ', body_fr, body_en, source ->> 'url', (select content::text from site.page_version
          where kind = 'page' and page = post.id::text and not draft order by number desc limit 1)) as text
      from site.post as post, ${last} where kind <> 'deleted_page' and deleted_at is null and ${isPublished}
      union all (select distinct on (territory_id, page) null::uuid, territory_id, page, null::jsonb, content::text
        from site.page_version where not draft and page !~ '-' order by territory_id, page, number desc)
      union all select null, territory_id, 'menu', null, content ->> 'menus' from site.identity
      union all select id, territory_id, '/agenda/' || slug, jsonb_build_object('fr', title, 'en', coalesce(title_en, title)),
        concat_ws(' ', description, description_en) from events.event where state <> 'draft'
    ) as source where text ~ ${pattern} order by place`;
}

/** What links to these pages, posts or events, if they are public. Their links to one another do not count. */
export async function linksTo({ ctx, site }: Visit, ids: readonly string[]): Promise<LinkSource[]> {
  const targets = (await readTargets(ctx, ids)).filter((one) => one.isPublic && ids.includes(one.id));
  if (targets.length === 0) return [];
  const state = await siteState(ctx);
  // A long selection would make too large a pattern.
  const paths =
    targets.length > 20
      ? ['pages/', 'actualites/', 'agenda/']
      : targets.flatMap((one) => one.keys.map((key) => `${one.section}/${key}`));
  const { rows } = await sourcesMatching(`/(${paths.join('|')})`).execute(ctx.db);
  const leadsThere = (owner: Scope | undefined, address: string): boolean => {
    const path = ownPath(address, site.publicUrl) ?? '';
    const link = siteLinkAt(address.startsWith('/') ? sitePath(state, owner, path) : path);
    return link !== null && targetOf(state, targets, link) !== undefined;
  };
  return rows.filter(({ id, territoryId, text }) => {
    const owner = state.territories.find((one) => one.id === territoryId);
    return !ids.includes(id ?? '') && addressesInText(text).some((address) => leadsThere(owner, address));
  });
}
