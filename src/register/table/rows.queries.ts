// The values of the table's rows, and whom a message to them goes to.

import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { idList } from '#kit/db/parameters.ts';
import type { CellValue } from '#kit/fields/field.ts';
import type { Recipient } from '#kit/lists/list.ts';
import { contactName, readContacts } from '../contacts/queries.ts';
import { cachedRows, type Those } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';
import { actorFields, storedActors } from '../fields/queries.ts';
import { figureDependencies } from '../figure-data/cache.queries.ts';
import { readFacts } from '../figure-data/figures.queries.ts';
import { latestOf } from '../figure-data/summary.rules.ts';
import { withMemberships } from '../memberships/queries.ts';
import { listClaimants } from '../updates/claimants.queries.ts';
import { isFigure, tableFields } from './columns.rules.ts';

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
