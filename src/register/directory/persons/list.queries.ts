// The rows of « Personnes ». They are kept in memory, so that a long list filters as fast as a short one.
import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type MailStatus, mailStatusesOf, refusalsVersion } from '#people/public.ts';
import { cacheKey } from '#register/actors/core/territory.queries.ts';
import { type ListedPerson, listedPerson, type PersonRecord, whyNotMailed } from './list.rules.ts';
import { personRows, preferredFirst, type Registrants } from './queries.ts';

type Reader = Pick<Ctx, 'db' | 'territory' | 'now' | 'areasOff'>;

/** People are split into 256 groups, so that a write makes the list read only a few of them again. */
const groupOfKey = sql`(hashtext(key) & 255)`;

const yearOf = (ctx: Reader): number => Number(civilDay(ctx.now()).slice(0, 4));

async function readRecords(
  ctx: Reader,
  registrants: Registrants,
  which: RawBuilder<unknown>,
): Promise<(PersonRecord & { readonly group: number })[]> {
  const { rows } = await sql<PersonRecord & { group: number }>`
    select id, kind, key, email, name, organisation, actor_id as "actorId", year,
      attended, lang, first_name as "firstName", tags, consent, version, ${groupOfKey} as "group"
    from ${personRows(ctx, registrants)} where ${which} order by ${preferredFirst}`.execute(ctx.db);
  return rows;
}

function peopleOf(records: readonly PersonRecord[], year: number): ListedPerson[] {
  return [...Map.groupBy(records, (row) => row.key).values()].map((own) => listedPerson(own, year));
}

export async function readPeople(
  ctx: Reader,
  registrants: Registrants,
  emails: readonly string[],
): Promise<ListedPerson[]> {
  const which = sql`email in (select unnest(${emails}::text[]))`;
  return peopleOf(await readRecords(ctx, registrants, which), yearOf(ctx));
}

interface Entry {
  readonly row: ListedPerson;
  readonly group: number;
  readonly sortKey: string;
}

interface People {
  /** By name, or by address without one. */
  readonly rows: readonly ListedPerson[];
  /** Each spelling that is in use. */
  readonly tags: readonly string[];
}

interface KeptPeople extends People {
  /** In the order of `rows`. */
  readonly entries: readonly Entry[];
  /** By group, the exclusive or of its records' versions. */
  readonly versions: ReadonlyMap<number, bigint>;
}

/** Adds the groups that `which` selects to those that are kept. */
async function withGroups(
  ctx: Reader,
  registrants: Registrants,
  kept: Pick<KeptPeople, 'entries' | 'versions'>,
  which: RawBuilder<unknown>,
): Promise<KeptPeople> {
  const [entries, versions, year] = [[...kept.entries], new Map(kept.versions), yearOf(ctx)];
  for (const [group, records] of Map.groupBy(
    await readRecords(ctx, registrants, which),
    (one) => one.group,
  )) {
    versions.set(
      group,
      records.reduce((all, { version }) => all ^ version, 0n),
    );
    for (const row of peopleOf(records, year))
      entries.push({
        row,
        group,
        sortKey: `${plainText(row.name ?? row.email ?? '')}\n${row.email ?? row.id}`,
      });
  }
  entries.sort((a, b) => (a.sortKey < b.sortKey ? -1 : Number(a.sortKey > b.sortKey)));
  const tags = new Set<string>();
  for (const { row } of entries) for (const tag of row.tags) tags.add(tag);
  const rows = entries.map((one) => one.row);
  return { entries, versions, rows, tags: [...tags].sort((a, b) => a.localeCompare(b, 'fr')) };
}

const allPeople = cached({
  limit: 4,
  key: (ctx: Reader, _registrants: Registrants) => cacheKey(ctx, yearOf(ctx), ctx.areasOff),
  load: (ctx: Reader, registrants: Registrants): Promise<KeptPeople> =>
    withGroups(ctx, registrants, { entries: [], versions: new Map() }, sql`true`),
  // The journal names nobody, so the versions tell which groups to read again.
  update: async (before, _since, ctx, registrants) => {
    const { rows } = await sql<{ group: number; version: bigint }>`
      select ${groupOfKey} as "group", bit_xor(version) as version from ${personRows(ctx, registrants)} group by 1`.execute(
      ctx.db,
    );
    const isSame = ({ group, version }: (typeof rows)[number]): boolean =>
      before.versions.get(group) === version;
    const versions = new Map(rows.filter(isSame).map(({ group, version }) => [group, version]));
    const changed = rows.flatMap(({ group }) => (versions.has(group) ? [] : group));
    if (changed.length === 0 && versions.size === before.versions.size) return before;
    const entries = before.entries.filter(({ group }) => versions.has(group));
    return withGroups(
      ctx,
      registrants,
      { entries, versions },
      sql`${groupOfKey} in (select unnest(${changed}::int[]))`,
    );
  },
});

export interface PersonList extends People {
  /** By address. One that gets mailings is absent. */
  readonly statuses: ReadonlyMap<string, MailStatus>;
}

interface KeptList extends PersonList, KeptPeople {
  readonly refusals: string;
}

/** The last list that was read for each territory. */
const listsOf = memoize((_db: Reader['db']) => createCache<KeptList>(4));
const versionOf = memoize((_people: KeptPeople) => crypto.randomUUID());

/** Refusals have a version of their own, since a bounce writes no journal entry. */
export async function readPersonList(ctx: Reader, registrants: Registrants): Promise<PersonList> {
  const [people, refusals] = [await allPeople(ctx, registrants), await refusalsVersion(ctx)];
  const read = async (before?: KeptList): Promise<KeptList> => {
    const known = before?.refusals === refusals ? before : undefined;
    const same = new Set(
      [...people.versions].flatMap(([group, version]) =>
        known?.versions.get(group) === version ? group : [],
      ),
    );
    const unread = people.entries.filter(({ group }) => !same.has(group)).map(({ row }) => row.email);
    const statuses = new Map([...(known?.statuses ?? []), ...(await mailStatusesOf(ctx, unread))]);
    return { ...people, statuses, refusals };
  };
  return listsOf(ctx.db).get(cacheKey(ctx), `${versionOf(people)} ${refusals}`, read, ({ value }) =>
    read(value),
  );
}

/** Those of these addresses that are neither a subscriber's, a contact's nor a recent member's. */
export async function withoutConsentAmong(
  ctx: Reader,
  registrants: Registrants,
  emails: readonly string[],
): Promise<Set<string>> {
  const people = await readPeople(ctx, registrants, emails);
  return new Set(people.flatMap((one) => (whyNotMailed(one) === null ? [] : (one.email ?? []))));
}
