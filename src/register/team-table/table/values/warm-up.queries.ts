// What the table loads at its first use, for loading it before then.

import { sql } from 'kysely';
import { civilDay } from '#kit/dates/instant.ts';
import { findScope } from '#people/public.ts';
import { yearVisibilities } from '#register/actors/company-facts/visibility.queries.ts';
import { registerChanges } from '#register/actors/core/changes.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { isNeedKey } from '#register/actors/needs/cells.rules.ts';
import { currentNeeds } from '#register/actors/needs/queries.ts';
import { loadGlossary } from '#register/actors/search/index/glossary.rules.ts';
import { searchIndex } from '#register/actors/search/index/queries.ts';
import { hasFollowUps } from '#register/community/contacts/follow-up.queries.ts';
import { isMembershipKey, reminderColumn } from '#register/community/memberships/cells.rules.ts';
import { cellText, isFigure, listColumn, tableFields } from '../columns.rules.ts';
import { readActors, readTableYears, type TableReader } from '../rows.queries.ts';
import { listedRanks } from './listed-ranks.queries.ts';
import { isSearched, listedTowns, loadColumn, loadSearchedTexts } from './queries.ts';

/** With fewer organisations, the first use is quick without help. */
const largeFrom = 1000;

/** The territories that have a team and a large register, the largest first. */
export async function largeTables(ctx: TableReader): Promise<TableReader[]> {
  const today = sql`${civilDay(ctx.now())}::date`;
  const { rows } = await sql<{ id: string }>`select territory_id as id from register.actor
    where territory_id in (select organisation_id from people.mandate where role in ('territory_lead', 'territory_editor')
      and starts_on <= ${today} and (ends_on is null or ends_on > ${today}))
    group by territory_id having count(*) >= ${largeFrom} order by count(*) desc`.execute(ctx.db);
  const readers: TableReader[] = [];
  for (const { id } of rows) {
    const territory = await findScope(ctx, 'territory', id);
    if (territory) readers.push({ ...ctx, territory });
  }
  return readers;
}

/** Loads what every page of the table reads. It yields after each step. */
export async function* loadTable(ctx: TableReader): AsyncGenerator<void> {
  const { byName } = await listedRanks(ctx);
  yield;
  await listedTowns(ctx);
  yield;
  const fields = tableFields(await actorFields(ctx), await readTableYears(ctx));
  yield;
  await Promise.all([yearVisibilities(ctx), hasFollowUps(ctx), currentNeeds(ctx)]);
  yield;
  // Showing a town reads the list of France's communes.
  const keys = fields.map((field) => field.key);
  for (const actor of await readActors(ctx, { ranks: byName.slice(0, 50) }, keys))
    for (const field of fields) cellText(field, actor, 'fr');
  yield;
}

/** Of all territories together. Other columns are loaded when somebody asks for them. */
const loadedBytesMax = 16e6;

/** Loads the columns that these tables show, then what a search reads of them. It yields after each column. */
export async function* loadColumns(tables: readonly TableReader[]): AsyncGenerator<void> {
  // Some columns are read together.
  const loaded = new Set<{ readonly byteSize: number }>();
  for (const ctx of tables) {
    const years = await readTableYears(ctx);
    const shown = tableFields(await actorFields(ctx), years).filter(
      (field) => isMembershipKey(field.key) || !listColumn(field, 'fr', years).exportOnly,
    );
    const stored = shown.filter(({ key }) => !isNeedKey(key) && key !== reminderColumn.key);
    const ordered = stored.toSorted((a, b) => priority(a) - priority(b));
    const steps = [
      ...ordered.map((field) => () => loadColumn(ctx, field.key)),
      ...shown.filter(isSearched).map((field) => () => loadSearchedTexts(ctx, field)),
    ];
    for (const step of steps) {
      if ([...loaded].reduce((sum, one) => sum + one.byteSize, 0) >= loadedBytesMax) return;
      loaded.add(await step());
      yield;
    }
  }
}

/** Of all territories together. An index takes about 1 kB for each organisation. */
const indexedMax = 30_000;

/** Loads the index that a search of these tables reads. It yields after each table. */
export async function* loadIndexes(tables: readonly TableReader[]): AsyncGenerator<void> {
  let indexed = 0;
  for (const ctx of tables) {
    indexed += (await listedRanks(ctx)).byName.length;
    if (indexed > indexedMax) return;
    await searchIndex(teamReader(ctx));
    loadGlossary();
    yield;
  }
}

/** Choices are filtered most. A grouping needs every number at once. Texts take the most memory. */
function priority({ key, type }: Field): number {
  if (type === 'choice' || type === 'choices') return 0;
  if (isFigure(key) || type === 'number') return 1;
  return type === 'boolean' || type === 'date' ? 2 : 3;
}

/** Answers a function that tells whether many organisations changed since it last said so. The first time, it says so. */
export function largeChangeWatcher(): (ctx: Reader) => Promise<boolean> {
  let [series, step] = ['', 0];
  return async (ctx) => {
    const now = await registerChanges(ctx);
    let changed = 0;
    for (const at of now.actors.values()) if (at > step) changed += 1;
    if (now.series === series && changed < largeFrom / 2) return false;
    ({ series, step } = now);
    return true;
  };
}
