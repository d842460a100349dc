import { type RawBuilder, sql } from 'kysely';
import { newId } from '#kit/base/ids.ts';
import { prepared } from '#kit/db/connection.ts';
import type { Tx } from '#kit/db/database.ts';
import { newSlug } from '../core/actor.rules.ts';
import { sourceName } from '../core/source-name.rules.ts';
import type { ImportSource } from '../model/import-plan.rules.ts';
import type { RegisterTables } from '../model/tables.ts';

/** A query for the id of the stored source that says the same of itself word for word. */
export function sameSource(source: Omit<ImportSource, 'mark'>): RawBuilder<{ id: string }> {
  return sql`${prepared} select id from register.source
    where title = ${source.title} and publisher = ${source.publisher} and url is not distinct from ${source.url}
      and published is not distinct from ${source.published} and consulted_on = ${source.readOn}
      and licence is not distinct from ${source.licence} and (is_survey or ${!source.isSurvey}::boolean)
      and (${source.origin ?? null}::text is null or origin = ${source.origin ?? null}) limit 1`;
}

/** The source that these values name: the same one if it is stored, else a new one. Answers its id. */
export async function storeSource(
  tx: Tx,
  source: Omit<ImportSource, 'mark'>,
  at: Date,
  preset?: { readonly id: string; readonly slug: string },
): Promise<string> {
  const [same] = (await sameSource(source).execute(tx)).rows;
  if (same) return same.id;
  const db = tx.withTables<RegisterTables>();
  const taken = await db.selectFrom('register.source').select('slug').execute();
  const id = preset?.id ?? newId(at);
  await db
    .insertInto('register.source')
    .values({
      id,
      slug: preset?.slug ?? newSlug(sourceName(source), new Set(taken.map((one) => one.slug))),
      title: source.title,
      publisher: source.publisher,
      url: source.url,
      published: source.published,
      consulted_on: source.readOn,
      licence: source.licence,
      origin: source.origin ?? null,
      is_survey: source.isSurvey ?? false,
    })
    .execute();
  return id;
}
