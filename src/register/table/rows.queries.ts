// Which actors the table shows, in which order, and their values.

import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import { isId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { idList } from '#kit/db/parameters.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { List, Recipient } from '#kit/lists/list.ts';
import type { ListQuery } from '#kit/lists/query.ts';
import { filteredRows } from '#kit/lists/rows.ts';
import { contactName, readContacts } from '../contacts/queries.ts';
import { cachedRows, type Those } from '../core/cache.queries.ts';
import { plainText } from '../core/plain-text.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';
import { actorFields, storedActors } from '../fields/queries.ts';
import { figureDependencies } from '../figure-data/cache.queries.ts';
import { readFacts } from '../figure-data/figures.queries.ts';
import { latestOf } from '../figure-data/summary.rules.ts';
import { withMemberships } from '../memberships/queries.ts';
import { everyActor, type Facet } from '../model/filters.rules.ts';
import { matchedActors } from '../search/filters.queries.ts';
import { listClaimants } from '../updates/claimants.queries.ts';
import { cellText, isFigure, tableFields } from './columns.rules.ts';
import { inNameOrder } from './name-order.queries.ts';

export interface TableReader extends Reader {
  now(): Date;
}

export function currentYear(ctx: TableReader): number {
  return Number(civilDay(ctx.now()).slice(0, 4));
}

export async function readTableFields(ctx: TableReader): Promise<Field[]> {
  return tableFields(await actorFields(ctx), currentYear(ctx));
}

/** Actors with their values. Figures, confidential ones included, are read only if one of `keys` is a figure. */
export async function readActors(
  ctx: TableReader,
  which: { readonly ids: readonly string[] } | { readonly ranks: readonly number[] },
  keys: readonly string[],
): Promise<StoredActor[]> {
  const plain = await storedActors(ctx, which);
  const asksMembers = keys.includes('member') || keys.includes('membership');
  const stored = asksMembers ? await withMemberships(ctx, plain, currentYear(ctx)) : plain;
  const actors = keys.includes('contact') ? await withMainContact(ctx, stored) : stored;
  if (!keys.some(isFigure)) return actors;
  const held = await readFacts(
    ctx,
    'team',
    actors.map((one) => one.id),
  );
  const lastYear = String(currentYear(ctx) - 1);
  return actors.map((actor) => {
    const facts = held.get(actor.id);
    if (!facts) return actor;
    const values: Record<string, CellValue> = { ...actor.values };
    for (const { date, number } of facts.headcount) values[`headcount_${date}`] = number?.toString() ?? null;
    values['turnover'] = facts.turnover.find((one) => one.date === lastYear)?.euroCents?.toString() ?? null;
    values['funds_raised'] = latestOf(facts).raised.euroCents?.toString() ?? null;
    return { ...actor, values };
  });
}

async function withMainContact(ctx: Reader, actors: readonly StoredActor[]): Promise<StoredActor[]> {
  const contacts = await readContacts(
    ctx,
    actors.map((one) => one.id),
  );
  const names = new Map(contacts.filter((one) => one.main).map((one) => [one.actorId, contactName(one)]));
  return actors.map((one) => ({ ...one, values: { ...one.values, contact: names.get(one.id) ?? null } }));
}

/** Those of these ids that name an actor which the territory lists or, if asked, has archived. */
export async function listedIds(
  ctx: Reader,
  ids: readonly string[],
  { withArchived = false }: { readonly withArchived?: boolean } = {},
): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where id = any(${idList(ids.filter(isId))}) and ${owned(ctx)}
      and (state = 'listed' or ${withArchived} and archive_reason is not null)`.execute(ctx.db);
  return new Set(rows.map((row) => row.id));
}

const batchSize = 500;

/** The actors with these ranks, in that order. */
export async function* actorBatches(
  ctx: TableReader,
  ranks: readonly number[],
  keys: readonly string[],
): AsyncGenerator<StoredActor[]> {
  for (let from = 0; from < ranks.length; from += batchSize) {
    const some = ranks.slice(from, from + batchSize);
    const actors = new Map((await readActors(ctx, { ranks: some }, keys)).map((one) => [one.rank, one]));
    yield some.flatMap((rank) => actors.get(rank) ?? []);
  }
}

/** The filters that the search index answers, by column. */
export const indexedFacets: Readonly<Record<string, Facet>> = {
  kind: 'kind',
  layer: 'layer',
  domains: 'domain',
  commune: 'commune',
};

/** The ranks of the actors that the query keeps, in its order. Only a filter or an order that the index lacks reads their values. */
export async function matchingRanks(
  ctx: TableReader,
  list: List<StoredActor>,
  fields: readonly Field[],
  query: ListQuery<StoredActor>,
  lang: Lang,
): Promise<readonly number[]> {
  const chosen = query.choices.filter((one) => one.value !== '');
  // The index does not know the territory's own kinds.
  const indexed = chosen.filter(
    ({ filter, value }) => filter.id in indexedFacets && !(filter.id === 'kind' && value.includes('.')),
  );
  const facets = Object.fromEntries(indexed.map((one) => [indexedFacets[one.filter.id], [one.value]]));
  const filters = { ...everyActor, ...facets };
  const byName = query.sort?.id === 'name';
  const own = await ownMatches(ctx, fields, query.search, lang);
  const { total, ranks, match } = await matchedActors(ctx, { ...filters, q: query.search });
  const byRelevance = query.search !== '' && !query.sort;
  let found = ranks(byRelevance ? 'relevance' : 'name', new Map(), 0, total);
  if (own.size > 0) {
    // Names that only come close to the words give way to a column that has them.
    const exact = new Set(match === 'exact' ? found : []);
    const all = await matchedActors(ctx, filters);
    const named = all
      .ranks('name', new Map(), 0, all.total)
      .filter((rank) => own.has(rank) || exact.has(rank));
    found = byRelevance ? [...new Set([...exact, ...named])] : named;
  }
  if (!byRelevance) found = await inNameOrder(ctx, found);
  if (byName && query.sort?.descending) found.reverse();
  const rest: ListQuery<StoredActor> = {
    ...query,
    search: '',
    choices: chosen.filter((one) => !indexed.includes(one)),
    bounds: query.bounds.filter((one) => one.value !== null),
    sort: byName ? null : query.sort,
  };
  const keys = [
    ...rest.choices.map((one) => one.filter.id),
    ...rest.bounds.map((one) => one.column.id),
    ...(rest.sort ? [rest.sort.id] : []),
  ];
  if (keys.length === 0) return found;
  const values = await columnValues(ctx, [...new Set(keys)], currentYear(ctx));
  const byRank = new Map(values.map((one) => [one.rank, one]));
  const actors = found.flatMap((rank) => byRank.get(rank) ?? []);
  return filteredRows(list, actors, rest, lang).map((one) => one.rank);
}

/** The ranks of the actors whose own columns hold every word. The public index has none of them, since some are private. */
async function ownMatches(
  ctx: TableReader,
  fields: readonly Field[],
  search: string,
  lang: Lang,
): Promise<Set<number>> {
  const words = plainText(search)
    .split(/\s+/)
    .filter((word) => word !== '');
  const own = fields.filter((field) => field.own && field.type !== 'boolean');
  if (words.length === 0 || own.length === 0) return new Set();
  const actors = await columnValues(
    ctx,
    own.map((field) => field.key),
    currentYear(ctx),
  );
  const matches = (actor: StoredActor): boolean => {
    const texts = own.map((field) =>
      field.type === 'number' ? field.read(actor) : cellText(field, actor, lang),
    );
    const text = plainText(texts.join(' '));
    return words.every((word) => text.includes(word));
  };
  return new Set(actors.filter(matches).map((actor) => actor.rank));
}

/** Every listed actor with only these values, to filter and sort by. */
export const columnValues = cachedRows(
  async (ctx: Reader, those: Those, keys: readonly string[], year: number): Promise<StoredActor[]> => {
    const { rows } = await sql<{ rank: number }>`select rank from register.actor
      where state = 'listed' and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    const reader = { db: ctx.db, territory: ctx.territory, now: () => new Date(Date.UTC(year, 6)) };
    const ranks = rows.map((row) => row.rank);
    const slim: StoredActor[] = [];
    for await (const actors of actorBatches(reader, ranks, keys))
      for (const { id, rank, values } of actors)
        slim.push({
          id,
          slug: '',
          rank,
          values: Object.fromEntries(keys.map((key) => [key, values[key] ?? null])),
        });
    return slim;
  },
  { ...figureDependencies, reloadOn: [...(figureDependencies.reloadOn ?? []), 'membership'] },
);

/** Whom a message to these actors goes to: the main contact, or else all contacts, or else the confirmed holders of a personal link. */
export async function actorRecipients(
  ctx: TableReader,
  actors: readonly StoredActor[],
): Promise<Recipient[]> {
  const claimants = await listClaimants(ctx, ctx.now());
  const confirmed = Map.groupBy(
    claimants.filter((one) => one.state === 'by_domain' || one.state === 'by_team'),
    (one) => one.slug,
  );
  const contacts = await readContacts(
    ctx,
    actors.map((one) => one.id),
  );
  const reachable = Map.groupBy(
    contacts.filter((one) => one.email !== null),
    (one) => one.slug,
  );
  const mainNames = new Map(contacts.filter((one) => one.main).map((one) => [one.slug, one.name]));
  return actors.map(({ id, slug, values }) => {
    const own = reachable.get(slug);
    const people: readonly { email: string | null }[] =
      (own?.[0]?.main ? own.slice(0, 1) : own) ?? confirmed.get(slug) ?? [];
    return {
      name: String(values['name']),
      addresses: [...new Set(people.flatMap((one) => one.email ?? []))],
      personName: (address) => own?.find((one) => one.email?.toLowerCase() === address)?.name ?? null,
      organisation: String(values['name']),
      actorId: id,
      mergeValues: { contact: mainNames.get(slug) ?? null },
      showAddresses: true,
    };
  });
}
