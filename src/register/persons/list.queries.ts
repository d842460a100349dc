// The rows of « Personnes ». They are kept in memory until the next write, so that a long list filters as fast as a short one.
import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type MailStatus, mailStatusesOf, refusalsVersion } from '#people/public.ts';
import { cacheKey } from '../core/territory.queries.ts';
import { type ListedPerson, listedPerson, type PersonRecord, whyNotMailed } from './list.rules.ts';
import { personRows, preferredFirst, type Registrants } from './queries.ts';

type Reader = Pick<Ctx, 'db' | 'territory' | 'now' | 'areasOff'>;

const yearOf = (ctx: Reader): number => Number(civilDay(ctx.now()).slice(0, 4));

/** Of everybody, or of these addresses. */
export async function readPeople(
  ctx: Reader,
  registrants: Registrants,
  emails?: readonly string[],
): Promise<ListedPerson[]> {
  const { rows } =
    await sql<PersonRecord>`select id, kind, key, email, name, organisation, actor_id as "actorId", year,
      attended, lang, first_name as "firstName", tags, consent
    from ${personRows(ctx, registrants)} where ${emails ? sql`email in (select unnest(${emails}::text[]))` : sql`true`}
    order by ${preferredFirst}`.execute(ctx.db);
  const year = yearOf(ctx);
  return [...Map.groupBy(rows, (row) => row.key).values()].map((records) => listedPerson(records, year));
}

interface People {
  /** By name, or by address without one. */
  readonly rows: readonly ListedPerson[];
  /** Each spelling that is in use. */
  readonly tags: readonly string[];
}

const allPeople = cached({
  limit: 4,
  key: (ctx: Reader, _registrants: Registrants) => cacheKey(ctx, yearOf(ctx), ctx.areasOff),
  load: async (ctx: Reader, registrants: Registrants): Promise<People> => {
    const keyed = (await readPeople(ctx, registrants)).map((row) => ({
      row,
      key: `${plainText(row.name ?? row.email ?? '')}\n${row.email ?? row.id}`,
    }));
    const rows = keyed.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)).map((one) => one.row);
    const tags = [...new Set(rows.flatMap((row) => row.tags))];
    return { rows, tags: tags.sort((a, b) => a.localeCompare(b, 'fr')) };
  },
});

const statusCacheOf = memoize((_people: People) => createCache<ReadonlyMap<string, MailStatus>>(1));

export interface PersonList extends People {
  /** By address. One that gets mailings is absent. */
  readonly statuses: ReadonlyMap<string, MailStatus>;
}

/** Refusals have a version of their own, since a bounce writes no journal entry. */
export async function readPersonList(ctx: Reader, registrants: Registrants): Promise<PersonList> {
  const people = await allPeople(ctx, registrants);
  const load = (): Promise<ReadonlyMap<string, MailStatus>> =>
    mailStatusesOf(
      ctx,
      people.rows.map((row) => row.email),
    );
  return { ...people, statuses: await statusCacheOf(people).get('', await refusalsVersion(ctx), load) };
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
