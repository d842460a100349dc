// The database finds the posts that hold a query's words, through the index `post_version_words`.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageSearch } from '#kit/context/public-pages.ts';
import { type SoughtTerm, soughtTerms } from '#register/public.ts';
import { ownedBySite } from '../core/site.queries.ts';
import { isPublic, postDay } from './queries.ts';

const words = sql`site.post_words(title_fr || ' ' || title_en, body_fr || ' ' || coalesce(nullif(body_en, body_fr), ''))`;

/** The migration that defines `site.post_words` explains the marks. */
function tsquery(terms: readonly SoughtTerm[], operator: '&' | '|', mark: '' | '!' = ''): string {
  const lexeme = (text: string): string =>
    `'${mark}${text.slice(0, 41).toWellFormed().replace(/['\\]/g, '$&$&')}'`;
  const word = ({ forms, part }: SoughtTerm['wordings'][number][number]): string =>
    [
      ...forms.map((form) => lexeme(`=${form}`)),
      ...(part ? [`${lexeme(`=${part}`)}:*`, `${lexeme(part)}:*`] : []),
    ].join('|');
  const term = ({ wordings }: SoughtTerm): string =>
    wordings.map((all) => all.map((one) => `(${word(one)})`).join('&')).join('|');
  return terms.map((one) => `(${term(one)})`).join(operator);
}

/**
 * The posts whose last version matches. The subquery hides the words from the planner: for a word of most posts it would leave
 * the index, and compute each post's words again.
 */
function holding(query: string): RawBuilder<boolean> {
  return sql`post.id in (select post_id from site.post_version as version where ${words} @@ (select ${query}::tsquery)
    and not exists (select from site.post_version where post_id = version.post_id and number > version.number))`;
}

interface PostSearch extends PageSearch {
  readonly withUnpublished: boolean;
}

/** Those found by their title first, then the latest. Without a word, every post. */
export async function searchPosts(ctx: Ctx, search: PostSearch): Promise<{ total: number; ids: string[] }> {
  const { query, isPartial, withUnpublished, offset, limit } = search;
  const terms = soughtTerms(query);
  const sought = isPartial ? terms.filter((one) => !one.isGeneric) : terms;
  if (isPartial && (terms.length < 2 || sought.length === 0)) return { total: 0, ids: [] };
  const operator = isPartial ? '|' : '&';
  const matching = tsquery(sought, operator);
  const [found, titled] =
    terms.length === 0
      ? [sql`true`, sql`null::boolean`]
      : [
          holding(isPartial ? `(${matching}) & !(${tsquery(terms, '&')})` : matching),
          holding(tsquery(sought, operator, '!')),
        ];
  const { rows } = await sql<{ id: string; total: number }>`
    select id, count(*) over ()::int as total from site.post as post
    where ${await ownedBySite(ctx)} and kind = 'news' and ${withUnpublished ? sql`deleted_at is null` : isPublic} and ${found}
    order by ${titled} desc, ${postDay()} desc, id desc offset ${offset} limit ${limit}`.execute(ctx.db);
  return { total: rows[0]?.total ?? 0, ids: rows.map(({ id }) => id) };
}
