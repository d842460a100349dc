// The values of the table's rows, and whom a message to them goes to.

import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { type AreaState, hasArea } from '#kit/context/areas.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { idList } from '#kit/db/parameters.ts';
import { type Recipient, reminderParameter } from '#kit/lists/list.ts';
import { deadAmong } from '#people/public.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import { isNeedKey } from '#register/actors/needs/cells.rules.ts';
import { withNeeds } from '#register/actors/needs/queries.ts';
import { listClaimants } from '#register/actors/updates/claimants.queries.ts';
import { duesAddressees, generalAddressees } from '#register/community/companies/people.rules.ts';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { contactKeys, contactNamesField, isContactKey } from '#register/community/contacts/cells.rules.ts';
import { readFollowUps } from '#register/community/contacts/follow-up.queries.ts';
import { followUpCells, isFollowUpKey } from '#register/community/contacts/follow-up-cells.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { lastReminders } from '#register/community/contacts/sent-mail.queries.ts';
import {
  isDuesReminder,
  type ListAddress,
  namedDuesYear,
} from '#register/community/contacts/sent-mail.rules.ts';
import {
  isMembershipKey,
  membershipKeyYear,
  reminderColumn,
} from '#register/community/memberships/cells.rules.ts';
import { aboutDues } from '#register/community/memberships/mail-topics.queries.ts';
import {
  membershipRows,
  membershipYears,
  readMemberships,
  withMemberships,
} from '#register/community/memberships/queries.ts';
import { owesDues, withoutDuplicates } from '#register/community/memberships/rules.ts';
import { isFigure, tableFields } from './columns.rules.ts';
import { enteredFigures, withFigures } from './figures.queries.ts';
import { withLinkCells } from './links/queries.ts';
import { linkKeyType } from './links/rules.ts';
import { type TableYears, tableYears } from './years.rules.ts';

export interface TableReader extends Reader {
  now(): Date;
}

export function currentYear(ctx: TableReader): number {
  return Number(civilDay(ctx.now()).slice(0, 4));
}

const noFigures = { headcount: [], turnover: [], enteredIn: null };

/** With `keys` that name no figure, the figures' years are not read. */
export async function readTableYears(
  ctx: TableReader & AreaState,
  keys?: readonly string[],
): Promise<TableYears> {
  const figures = (keys?.some(isFigure) ?? true) ? await enteredFigures(ctx) : noFigures;
  return tableYears(figures, hasArea(ctx, 'members') ? await membershipYears(ctx) : [], currentYear(ctx));
}

/** With `keys`, only the columns that they name are sure to be there. */
export async function readTableFields(
  ctx: TableReader & AreaState,
  keys?: readonly string[],
): Promise<Field[]> {
  return tableFields(await actorFields(ctx), await readTableYears(ctx, keys));
}

/** Null unless `keys` names a figure. */
async function figureYearsFor(
  ctx: Reader,
  keys: readonly string[],
  year: number,
): Promise<TableYears | null> {
  return keys.some(isFigure) ? tableYears(await enteredFigures(ctx), [], year) : null;
}

type WhichActors = { readonly ids: readonly string[] } | { readonly ranks: readonly number[] };

/** Actors with their values. Memberships, contacts and figures, confidential ones included, are read only if `keys` names one. */
export async function readActors(
  ctx: TableReader,
  which: WhichActors,
  keys: readonly string[],
): Promise<StoredActor[]> {
  const figureYears = await figureYearsFor(ctx, keys, currentYear(ctx));
  return withLinkedValues(ctx, await storedActors(ctx, which), keys, figureYears);
}

/** Adds the values that are not stored with an actor. */
async function withLinkedValues(
  ctx: TableReader,
  stored: StoredActor[],
  keys: readonly string[],
  figureYears: TableYears | null,
): Promise<StoredActor[]> {
  let actors = stored;
  if (actors.length === 0) return actors;
  const years = [...new Set(keys.flatMap((key) => membershipKeyYear(key) ?? []))];
  if (keys.includes('member') || keys.some(isMembershipKey))
    actors = await withMemberships(ctx, actors, currentYear(ctx), years);
  if (keys.includes(reminderColumn.key)) actors = await withLastReminder(ctx, actors);
  if (keys.some(isFollowUpKey)) actors = await withFollowUps(ctx, actors);
  if (keys.some(isNeedKey)) actors = await withNeeds(ctx, actors, civilDay(ctx.now()));
  if (keys.some(linkKeyType)) actors = await withLinkCells(ctx, actors);
  if (keys.some(isContactKey)) actors = await withMainContact(ctx, actors);
  if (keys.includes(contactNamesField.key)) actors = await withContactNames(ctx, actors);
  return figureYears ? withFigures(ctx, actors, figureYears) : actors;
}

/** The rows that an edit names, by id: listed actors, and members outside the directory. Of the own columns, only `keys` are read. */
export async function readEditedRows(
  ctx: TableReader,
  ids: readonly string[],
  keys: readonly string[],
  options?: { readonly withArchived: boolean },
): Promise<Map<string, StoredActor>> {
  const listed = await listedIds(ctx, ids, options);
  const others = keys.some(isMembershipKey) ? ids.filter((id) => !listed.has(id)) : [];
  const stored = await storedActors(ctx, { ids: [...listed] }, keys);
  const rows = [
    ...(await withLinkedValues(ctx, stored, keys, await figureYearsFor(ctx, keys, currentYear(ctx)))),
    ...(await membershipRows(ctx, others)),
  ];
  return new Map(rows.map((row) => [row.id, row]));
}

function idsOf(actors: readonly StoredActor[]): string[] {
  return actors.map((one) => one.id);
}

async function withMainContact(ctx: Reader, actors: readonly StoredActor[]): Promise<StoredActor[]> {
  const contacts = await readContacts(ctx, idsOf(actors));
  const mains = new Map(contacts.filter((one) => one.main).map((one) => [one.actorId, one]));
  return actors.map((actor) => {
    const cells = Object.entries(contactKeys).map(([key, field]) => [
      key,
      mains.get(actor.id)?.[field] ?? null,
    ]);
    return { ...actor, values: { ...actor.values, ...Object.fromEntries(cells) } };
  });
}

async function withContactNames(ctx: Reader, actors: readonly StoredActor[]): Promise<StoredActor[]> {
  const contacts = Map.groupBy(await readContacts(ctx, idsOf(actors)), (one) => one.actorId);
  return actors.map((actor) => {
    const names = contacts.get(actor.id)?.flatMap((one) => [one.firstName, one.name]) ?? [];
    return { ...actor, values: { ...actor.values, [contactNamesField.key]: names.join(' ') || null } };
  });
}

async function withFollowUps(ctx: TableReader, actors: readonly StoredActor[]): Promise<StoredActor[]> {
  const open = Map.groupBy(await readFollowUps(ctx, idsOf(actors)), (one) => one.actorId);
  return actors.map((one) => ({
    ...one,
    values: { ...one.values, ...followUpCells(open.get(one.id) ?? []) },
  }));
}

/** The organisations that have an open follow-up, with only those values. The rows are new at each call: the filters depend on the reader. */
export async function followUpValues(ctx: TableReader): Promise<StoredActor[]> {
  return [...Map.groupBy(await readFollowUps(ctx), (one) => one.rank)].map(([rank, open]) => ({
    id: open[0]?.actorId ?? '',
    slug: '',
    rank,
    values: followUpCells(open),
  }));
}

async function withLastReminder(ctx: Reader, actors: readonly StoredActor[]): Promise<StoredActor[]> {
  const days = await lastReminders(ctx, idsOf(actors));
  return actors.map((one) => ({
    ...one,
    values: { ...one.values, [reminderColumn.key]: days.get(one.id) ?? null },
  }));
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
/** Where only some values of each actor are kept. */
const slimBatchSize = 2000;

/** The actors with these ranks, in that order. With `isSlim` they hold only the values that `keys` name, so that a whole register can be held. */
export async function* actorBatches(
  ctx: TableReader,
  ranks: readonly number[],
  keys: readonly string[],
  isSlim = false,
): AsyncGenerator<StoredActor[]> {
  const size = isSlim ? slimBatchSize : batchSize;
  for (let from = 0; from < ranks.length; from += size) {
    const which = { ranks: ranks.slice(from, from + size) };
    const read = isSlim
      ? await readSomeValues(ctx, which, keys, await figureYearsFor(ctx, keys, currentYear(ctx)))
      : await readActors(ctx, which, keys);
    const actors = new Map(read.map((one) => [one.rank, one]));
    yield which.ranks.flatMap((rank) => actors.get(rank) ?? []);
  }
}

/** The same actors, which hold their names, with these values too. */
export async function withValues(
  ctx: TableReader,
  actors: readonly StoredActor[],
  keys: readonly string[],
): Promise<readonly StoredActor[]> {
  if (keys.every((key) => key === 'name')) return actors;
  const ranks = actors.flatMap(({ rank }) => rank ?? []);
  const batches = await Array.fromAsync(actorBatches(ctx, ranks, keys));
  const read = new Map(batches.flat().map((one) => [one.id, one]));
  return actors.map((one) => read.get(one.id) ?? one);
}

/** Actors with only these values. A reader without a clock can ask for none that depends on the day. */
export async function readSomeValues(
  ctx: Reader,
  which: WhichActors,
  keys: readonly string[],
  figureYears: TableYears | null,
): Promise<StoredActor[]> {
  const reader = { ...ctx, now: () => ctx.now?.() ?? new Date(0) };
  const actors = await withLinkedValues(reader, await storedActors(ctx, which, keys), keys, figureYears);
  return actors.map(({ id, slug, rank, values }) => ({
    id,
    slug,
    rank,
    values: Object.fromEntries(keys.map((key) => [key, values[key] ?? null])),
  }));
}

/**
 * Whom a message to these actors goes to: the main contact, or else all contacts, or else the confirmed holders of a personal link.
 * From a table that is filtered on dues, a reminder goes where dues mail does.
 */
export async function actorRecipients(
  ctx: TableReader,
  actors: readonly StoredActor[],
  address: ListAddress,
): Promise<Recipient[]> {
  const duesYear = namedDuesYear(address);
  const memberships = isDuesReminder(address)
    ? await readMemberships(
        ctx,
        actors.map((one) => one.id),
      )
    : [];
  const owed = new Map(
    withoutDuplicates(memberships)
      .filter(owesDues)
      // The last one is kept: that of the year in the filter, else the latest.
      .sort((a, b) => Number(a.year === duesYear) - Number(b.year === duesYear))
      .map((one) => [one.actorId, one]),
  );
  const isReminder = address.query.get(reminderParameter) === 'oui';
  const paymentUrl = owed.size > 0 ? (await readCompanySettings(ctx)).paymentUrl : null;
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
  const dead = await deadAmong(ctx, isReminder ? [...contacts, ...owed.values()] : []);
  const mainNames = new Map(contacts.filter((one) => one.main).map((one) => [one.slug, one.name]));
  return actors.map(({ id, slug, values }) => {
    const own = reachable.get(slug);
    const dues = owed.get(id);
    const billed = dues && isReminder ? duesAddressees(own ?? [], dues, dead) : [];
    const general = own ? generalAddressees(own) : (confirmed.get(slug) ?? []);
    const people: readonly { email: string | null }[] = billed.length > 0 ? billed : general;
    return {
      name: String(values['name']),
      addresses: [...new Set(people.flatMap((one) => one.email ?? []))],
      personName: (address) => [...billed, ...(own ?? [])].find((one) => one.email === address)?.name ?? null,
      owesDues: dues !== undefined,
      ...(dues && { about: aboutDues(dues), paymentUrl }),
      organisation: String(values['name']),
      actorId: id,
      mergeValues: { contact: mainNames.get(slug) ?? null },
      showAddresses: true,
    };
  });
}
