import type { Selectable, SelectQueryBuilder } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { type CallContent, wholeContent } from '../../model/call-content.rules.ts';
import { noCallSlug } from '../../model/no-call.rules.ts';
import type { LabelTables } from '../../model/tables.ts';
import { callDoor } from './opening-period.rules.ts';

/** An edition as the pages show it. */
export function callOf(row: Selectable<LabelTables['label.edition']>): Call {
  const { id, slug, version, kind, opens, closes, content } = row;
  return {
    ...{ id, slug, version, kind, opens, closes },
    name: { fr: row.name_fr, en: row.name_en },
    numerusClausus: row.numerus_clausus,
    content: wholeContent(content),
  };
}

function publishedEditions(ctx: Pick<Ctx, 'db'>): SelectQueryBuilder<LabelTables, 'label.edition', object> {
  return ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.edition')
    .where('organisation_id', 'is', null)
    .where('slug', '<>', noCallSlug);
}

/** The version of a call that a submitted version answered, published or not. The caller may read that submission. */
export async function answeredCall(
  ctx: Pick<Ctx, 'db'>,
  { slug, version }: Pick<Call, 'slug' | 'version'>,
): Promise<Call> {
  const row = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.edition')
    .selectAll()
    .where('slug', '=', slug)
    .where('version', '=', version)
    .executeTakeFirstOrThrow();
  return callOf(row);
}

/** The version in force of a call, null when there is no such call. */
export async function lastEdition(ctx: Pick<Ctx, 'db'>, slug: string): Promise<Call | null> {
  const row = await publishedEditions(ctx)
    .selectAll()
    .where('slug', '=', slug)
    .orderBy('version', 'desc')
    .limit(1)
    .executeTakeFirst();
  return row ? callOf(row) : null;
}

/** The version of a call that was in force at that moment; null if none was published yet. */
export async function editionAt(ctx: Pick<Ctx, 'db'>, slug: string, at: Date): Promise<Call | null> {
  const row = await publishedEditions(ctx)
    .selectAll()
    .where('slug', '=', slug)
    .where('added_at', '<=', at)
    .orderBy('version', 'desc')
    .limit(1)
    .executeTakeFirst();
  return row ? callOf(row) : null;
}

export interface OpenEdition {
  readonly id: string;
  readonly slug: string;
  readonly name: Said;
  readonly content: CallContent;
}

/** The last version of each call that still takes candidatures today. */
export async function openEditions(ctx: Pick<Ctx, 'db' | 'now'>): Promise<OpenEdition[]> {
  const rows = await publishedEditions(ctx)
    .select(['id', 'slug', 'name_fr', 'name_en', 'kind', 'opens', 'closes', 'content'])
    .distinctOn('slug')
    .orderBy('slug')
    .orderBy('version', 'desc')
    .execute();
  return rows
    .filter((row) => callDoor(row, ctx.now()).kind !== 'closed')
    .map(({ id, slug, name_fr: fr, name_en: en, content }) => ({
      ...{ id, slug, name: { fr, en } },
      content: wholeContent(content),
    }));
}

/** A version of a call, the last one by default, and how many versions there are. Null when there is no such call. */
export async function findCall(
  ctx: Pick<Ctx, 'db'>,
  slug: string,
  version?: number,
): Promise<{ readonly call: Call; readonly versions: readonly number[] } | null> {
  const rows = await publishedEditions(ctx).selectAll().where('slug', '=', slug).orderBy('version').execute();
  const row = version === undefined ? rows.at(-1) : rows.find((one) => one.version === version);
  if (!row) return null;
  return { versions: rows.map((one) => one.version), call: callOf(row) };
}

/** The last version of every call, those that opened first first; without a known opening, by their closing, then by name. */
export const listCalls: (ctx: Pick<Ctx, 'db'>) => Promise<readonly Call[]> = cached({
  dependsOn: ['label'],
  load: readCalls,
});

async function readCalls(ctx: Pick<Ctx, 'db'>): Promise<readonly Call[]> {
  const rows = await publishedEditions(ctx)
    .selectAll()
    .distinctOn('slug')
    .orderBy('slug')
    .orderBy('version', 'desc')
    .execute();
  const when = (call: Call): string => call.opens ?? call.closes ?? call.slug.replace(/\D/g, '');
  return rows
    .map(callOf)
    .sort((a, b) => (when(a) < when(b) ? -1 : when(a) > when(b) ? 1 : a.slug < b.slug ? -1 : 1));
}

/** When a version of an edition was published here. */
export async function publishedAt(ctx: Pick<Ctx, 'db'>, editionId: string): Promise<Date> {
  const row = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.edition')
    .select('added_at')
    .where('id', '=', editionId)
    .executeTakeFirstOrThrow();
  return row.added_at;
}

/** One version of a call. `opens`, `closes` and `numerusClausus` are null when there is none. */
export interface Call {
  readonly id: string;
  readonly slug: string;
  readonly version: number;
  readonly name: Said;
  readonly kind: 'permanent' | 'dated';
  readonly opens: PartialDate | null;
  readonly closes: PartialDate | null;
  readonly numerusClausus: number | null;
  readonly content: CallContent;
}
