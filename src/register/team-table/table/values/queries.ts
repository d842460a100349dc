// A column's cells for every organisation, to filter, sort, group and search by.

import { setImmediate } from 'node:timers/promises';
import type { Lang } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import { plainText } from '#kit/base/text.ts';
import { createCache } from '#kit/cache/cache.ts';
import { PackedTexts, type TextColumn } from '#kit/cache/text-column.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type CellValue, valueList } from '#kit/fields/field.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { isNeedKey } from '#register/actors/needs/cells.rules.ts';
import { needValues } from '#register/actors/needs/queries.ts';
import { isInGlossary } from '#register/actors/search/index/glossary.rules.ts';
import { isBuiltOn, readQuery } from '#register/actors/search/index/query.rules.ts';
import { contactNamesField } from '#register/community/contacts/cells.rules.ts';
import { isFollowUpKey } from '#register/community/contacts/follow-up-cells.rules.ts';
import { lastRemindersByRank } from '#register/community/contacts/sent-mail.queries.ts';
import { reminderColumn, statusKey } from '#register/community/memberships/cells.rules.ts';
import { membershipYears } from '#register/community/memberships/queries.ts';
import { cellText } from '../columns.rules.ts';
import { isGroupKey } from '../groups/rules.ts';
import { linkValues } from '../links/queries.ts';
import { linkKeyType } from '../links/rules.ts';
import { currentYear, followUpValues, type TableReader } from '../rows.queries.ts';
import { cachedColumn, valuesOf } from './column-cache.queries.ts';
import { listedRanks } from './listed-ranks.queries.ts';
import type { Values } from './source.queries.ts';
import { valueSource } from './sources.queries.ts';

interface Column {
  readonly stored: TextColumn;
  /** A row with the values at this position of the column's texts, and nothing else. */
  rowAt(position: number): StoredActor;
}

function rowWith(values: Values): StoredActor {
  return { id: '', slug: '', rank: 0, values };
}

async function columnOf(ctx: Reader, key: string, year: number): Promise<Column> {
  const source = await valueSource(ctx, key, year);
  const stored = await cachedColumn(ctx, source);
  return { stored, rowAt: (position) => rowWith(valuesOf(source, stored.texts.at(position))) };
}

/** Other requests are answered between so many texts. */
const textsAtOnce = 2500;

/** Calls `add` until the list has an item for each of the column's texts. Several callers may fill one list. */
async function fill({ stored }: Column, count: () => number, add: (position: number) => void): Promise<void> {
  while (count() < stored.texts.count) {
    add(count());
    if (count() % textsAtOnce === 0) await setImmediate();
  }
}

interface Computed {
  readonly values: unknown[];
  /** An estimate of the heap that they take. */
  readonly bytes: number;
}

/** What `cellsByRank` computed from each text of a column. */
const computed = createCache<Computed>(12e6, ({ bytes }) => Math.max(bytes, 20_000));
/** From a larger column, each cell is computed when it is asked for. */
const computedBytesMax = 4e6;

const columnId = memoize((_column: TextColumn): string => crypto.randomUUID());

/** `read` of any organisation's row, from its rank. `name` must say all that it depends on besides the values of this column. */
export async function cellsByRank<Value>(
  ctx: TableReader,
  key: string,
  name: string,
  read: (actor: StoredActor) => Value,
): Promise<(rank: number) => Value> {
  if (isGroupKey(key)) return (rank) => read({ ...rowWith({}), rank });
  if (isFollowUpKey(key)) return fromRows(await followUpValues(ctx), read);
  if (linkKeyType(key)) return fromRows(await linkValues(ctx, key), read);
  if (key === reminderColumn.key) return fromRows(await reminderValues(ctx), read);
  if (isNeedKey(key)) return fromRows(await needValues(ctx, civilDay(ctx.now())), read);
  const column = await columnOf(ctx, key, currentYear(ctx));
  const { stored, rowAt } = column;
  const complete = async (values: unknown[]): Promise<Computed> => {
    await fill(
      column,
      () => values.length,
      (position) => values.push(read(rowAt(position))),
    );
    return { values, bytes: 32 * values.length + stored.texts.byteSize };
  };
  const { values } =
    stored.texts.byteSize > computedBytesMax
      ? { values: [read(rowAt(0))] }
      : await computed.get(
          `${columnId(stored)} ${key} ${name}`,
          String(stored.texts.count),
          () => complete([]),
          ({ value }) => complete(value.values),
        );
  return (rank) => {
    const position = stored.positionAt(rank);
    return position < values.length ? (values[position] as Value) : read(rowAt(position));
  };
}

/** Not cached with the register, which does not change when a waiting reminder is dropped. */
async function reminderValues(ctx: Reader): Promise<StoredActor[]> {
  const reminders = await lastRemindersByRank(ctx);
  return reminders.map(({ rank, day }) => ({ ...rowWith({ [reminderColumn.key]: day }), rank }));
}

/** For the columns that few organisations have, and whose rows are cached elsewhere. */
function fromRows<Value>(
  rows: readonly StoredActor[],
  read: (actor: StoredActor) => Value,
): (rank: number) => Value {
  const values = new Map(rows.map((row) => [row.rank, read(row)]));
  const missing = read(rowWith({}));
  return (rank) => (values.has(rank) ? (values.get(rank) as Value) : missing);
}

/** The towns of the listed organisations, as their cells hold them. */
export async function listedTowns(ctx: TableReader): Promise<Set<string>> {
  const townAt = await cellsByRank(ctx, 'commune', 'stored', ({ values }) => values['commune']?.toString());
  const towns = new Set<string>();
  for (const rank of (await listedRanks(ctx)).byName) {
    const town = townAt(rank);
    if (town) towns.add(town);
  }
  return towns;
}

export function isSearched(field: Field): boolean {
  return field.own && field.type !== 'boolean';
}

/** In each language, where the labels of choices differ. */
const searchedTextsOf = memoize((_column: TextColumn) => recentResults<PackedTexts>(2));

/** An own column's texts as a search compares them, at the same positions. */
async function searchedTexts(column: Column, field: Field, lang: Lang): Promise<PackedTexts> {
  const labels = field.choices.map(({ code, label }) => [code, label[lang]]);
  const texts = searchedTextsOf(column.stored)(JSON.stringify([field.type, labels]), () => new PackedTexts());
  const isNew = texts.count === 0;
  const textOf = (actor: StoredActor): string =>
    field.type === 'number' ? String(field.read(actor) ?? '') : cellText(field, actor, lang);
  await fill(
    column,
    () => texts.count,
    (position) => texts.add(plainText(textOf(column.rowAt(position)))),
  );
  if (isNew) texts.trim();
  return texts;
}

/**
 * What a text that has these letters must also pass. A short known word must be whole, as in the directory: "AI" is not in « domaine ».
 * A contact's name is found by its start, or whole if it is a known word.
 */
function closerTest(word: string, field: Field): ((text: string) => boolean) | null {
  if (!/^[a-z]+$/.test(word)) return null;
  const partsOf = (text: string): string[] => text.split(/[^a-z]+/);
  if (field === contactNamesField)
    return isInGlossary(word)
      ? (text) => partsOf(text).includes(word)
      : (text) => partsOf(text).some((part) => part.startsWith(word));
  const [typed] = readQuery(word).words;
  return typed?.isWhole ? (text) => partsOf(text).some((part) => isBuiltOn(typed, part)) : null;
}

/** The ranks of the organisations whose own columns together hold every word. The words have passed through `plainText`. */
export async function ranksWithWords(
  ctx: TableReader,
  fields: readonly Field[],
  words: readonly string[],
  lang: Lang,
): Promise<Set<number>> {
  const { byName } = await listedRanks(ctx);
  const sought = words.map((word) => ({ word, isInRow: new Uint8Array(byName.length) }));
  for (const field of fields) {
    const column = await columnOf(ctx, field.key, currentYear(ctx));
    const texts = await searchedTexts(column, field, lang);
    for (const { word, isInRow } of sought) {
      const isInText = texts.containing(word);
      if (!isInText.includes(1)) continue;
      const test = closerTest(word, field);
      if (test)
        isInText.forEach((isIn, position) => {
          if (isIn && !test(texts.at(position))) isInText[position] = 0;
        });
      byName.forEach((rank, at) => {
        if (isInText[column.stored.positionAt(rank)]) isInRow[at] = 1;
      });
    }
  }
  return new Set(byName.filter((_rank, at) => sought.every(({ isInRow }) => isInRow[at])));
}

/** Loads a column before somebody asks for it. */
export async function loadColumn(ctx: TableReader, key: string): Promise<TextColumn> {
  return (await columnOf(ctx, key, currentYear(ctx))).stored;
}

/** The same for what a search reads of an own column. */
export async function loadSearchedTexts(ctx: TableReader, field: Field): Promise<PackedTexts> {
  return searchedTexts(await columnOf(ctx, field.key, currentYear(ctx)), field, 'fr');
}

/** Every listed actor with only these values. `member` is the membership of `year`. */
export async function columnValues(
  ctx: Reader,
  keys: readonly string[],
  year: number,
): Promise<StoredActor[]> {
  const rows = [...(await listedRanks(ctx)).byId].map(([id, rank]) => {
    const values: Record<string, CellValue> = {};
    return { id, slug: '', rank, values };
  });
  for (const key of keys) {
    const storedKey = key === 'member' ? statusKey(year) : key;
    const isKnown = key !== 'member' || (await membershipYears(ctx)).includes(year);
    const { stored, rowAt } = await columnOf(ctx, storedKey, year);
    const byPosition = new Map<number, CellValue>();
    for (const { rank, values } of rows) {
      const position = stored.positionAt(rank);
      if (!byPosition.has(position)) byPosition.set(position, rowAt(position).values[storedKey] ?? null);
      const value = isKnown ? (byPosition.get(position) ?? null) : null;
      values[key] = key === 'member' ? (valueList(value)[0] ?? null) : value;
    }
  }
  return rows.sort((a, b) => a.rank - b.rank);
}
