import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type PlainParts, plainParts } from '#kit/db/plain-texts.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { listOrganisations } from '#people/public.ts';
import type { PageContent, PageName } from '../core/page.rules.ts';
import { identityOf, isRoot, ownedBySite, siteState } from '../core/site.queries.ts';
import type { SiteTables } from '../core/tables.ts';
import { defaultPages, type SiteFacts } from './defaults.rules.ts';

export interface Page {
  readonly name: PageName;
  /** 0 while the page has its default content. */
  readonly number: number;
  readonly content: PageContent;
  readonly draft?: true;
}

/** A page of the site being read. Its `latest` version may be a draft. */
export async function findPage(
  ctx: Ctx,
  name: PageName,
  which: 'published' | 'latest' = 'published',
): Promise<Page> {
  const stored = await ctx.db
    .withTables<SiteTables>()
    .selectFrom('site.page_version')
    .select(['number', 'content', 'draft'])
    .select(plainParts('page', 'territory_id', 'page', 'number').as('plain'))
    .where('draft', 'in', [false, which === 'latest'])
    .where('page', '=', name)
    .where(await ownedBySite(ctx))
    .orderBy('territory_id', (order) => order.asc().nullsLast())
    .orderBy('number', 'desc')
    .limit(1)
    .executeTakeFirst();
  if (!stored) return { name, number: 0, content: defaultPages[name](await factsFor(ctx, name)) };
  const { draft, number, content, plain } = stored;
  return { name, number, content: inMarkdown(content, plain), ...(draft && { draft }) };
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
  readonly page: PageName;
  /** Whether the page that visitors see shows it. */
  readonly published: boolean | null;
}

/** The pages of any site to which this file was ever added. */
export async function imageUses(ctx: Ctx, sha256: string): Promise<ImageUse[]> {
  const { rows } = await sql<ImageUse>`
    select i.territory_id as "territoryId", i.page, (
      select jsonb_path_exists(v.content, '$.**.sha256 ? (@ == $hash)', jsonb_build_object('hash', i.sha256))
      from site.page_version as v
      where v.territory_id is not distinct from i.territory_id and v.page = i.page and not v.draft
      order by v.number desc limit 1) as published
    from site.page_image as i where i.sha256 = ${sha256}`.execute(ctx.db);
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
  if (!isRoot(state, ctx.territory)) return { name, runs: ['territory'] };
  return { runs, name: identities.has(null) || identities.has(state.root?.id ?? null) ? name : null };
}
