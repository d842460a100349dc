import { type RawBuilder, sql } from 'kysely';
import { timeOfId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import { plainText } from '#kit/base/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { predates } from '#kit/context/releases.ts';
import { found } from '#kit/http/stop.ts';
import { hasSecret, readErasedAddresses } from '#people/public.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { subscriberLinkKind } from './link-kind.rules.ts';
import { removalKey, type Subscriber, type SubscribeSettings, subscriberLimits } from './rules.ts';
import { subscriberColumns } from './tables.ts';

type TimedReader = Pick<Ctx, 'db' | 'territory' | 'now'>;

/** On the territory's `register.company_settings`. An upgrade opens no form. */
const isOpen: RawBuilder<boolean> = sql`coalesce((content #>> '{subscribing,isOpen}')::boolean, not ${predates('2190')})`;

export async function readSubscribeSettings(ctx: Reader): Promise<SubscribeSettings> {
  const { rows } = await sql<{ stored: Partial<SubscribeSettings> | null; isOpen: boolean }>`
    select content -> 'subscribing' as stored, ${isOpen} as "isOpen"
    from (select (select content from register.company_settings where ${owned(ctx)})) as settings`.execute(
    ctx.db,
  );
  return {
    profiles: [],
    welcomeFr: null,
    welcomeEn: null,
    ...rows[0]?.stored,
    isOpen: rows[0]?.isOpen ?? false,
  };
}

/** The ids of the territories whose public form is open. */
export async function territoriesTakingSubscribers({ db }: Pick<Ctx, 'db'>): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`select o.id from people.organisation as o
    left join register.company_settings on territory_id = o.id where o.kind = 'territory' and ${isOpen}`.execute(
    db,
  );
  return new Set(rows.map((row) => row.id));
}

/** The territory's listed people who have one of these addresses, by address. */
export async function readSubscribers(
  ctx: Reader,
  emails: readonly string[],
): Promise<Map<string, Subscriber>> {
  const { rows } = await sql<Subscriber>`select ${sql.raw(subscriberColumns)} from register.subscriber
    where ${owned(ctx)} and state = 'listed' and email in (select unnest(${emails}::text[]))`.execute(ctx.db);
  return new Map(rows.map((row) => [row.email, row]));
}

/** Gives a tag the spelling that the territory already uses for it, or the first that it was given. */
export async function readTagSpelling(ctx: Reader): Promise<(tag: string) => string> {
  const { rows } = await sql<{ tag: string }>`select distinct unnest(tags) as tag from register.subscriber
    where ${owned(ctx)} and state = 'listed' order by tag`.execute(ctx.db);
  const known = new Map(rows.map(({ tag }) => [plainText(tag), tag]));
  return (tag) => {
    const spelt = known.get(plainText(tag)) ?? tag;
    known.set(plainText(tag), spelt);
    return spelt;
  };
}

/** Tells whether the team removed an address's consent in the last year. No file gives it back. */
export async function readRemovedConsents(ctx: Reader): Promise<(email: string) => boolean> {
  const isNoted = await readErasedAddresses(ctx);
  return (email) => isNoted(removalKey('consent', found(ctx.territory).id, email));
}

export interface PeopleImport {
  readonly id: string;
  readonly at: Date;
  /** The people whom it gave, and who are still listed. */
  readonly count: number;
}

/** The last ten that can be undone. */
export async function readPeopleImports(ctx: Reader): Promise<PeopleImport[]> {
  const { rows } = await sql<Omit<PeopleImport, 'at'>>`select import_id as id, count(*)::int as count
    from register.subscriber_statement join register.subscriber on id = subscriber_id
    where ${owned(ctx)} and import_id is not null group by import_id order by import_id desc limit 10`.execute(
    ctx.db,
  );
  return rows.map((row) => ({ ...row, at: present(timeOfId(row.id), 'an import’s id has its time') }));
}

export interface LinkedSubscriber extends Subscriber {
  readonly state: 'requested' | 'listed';
  /** For a request to change address: the person who asked. */
  readonly replaces: string | null;
}

export async function findByLink(ctx: TimedReader, secret: string): Promise<LinkedSubscriber | null> {
  const { rows } = await sql<LinkedSubscriber>`select ${sql.raw(subscriberColumns)}, state, replaces
    from register.subscriber as link
    where ${owned(ctx)} and ${hasSecret(subscriberLinkKind, secret)} and expires_at > ${ctx.now()}`.execute(
    ctx.db,
  );
  return rows[0] ?? null;
}

/** When the territory takes another request; null if it does now. Those made with a registration have that form's limits. */
export async function territoryRetryAt(ctx: TimedReader): Promise<Date | null> {
  const { rows } = await sql<{ retryAt: Date }>`
    select created_at + interval '24 hours' as "retryAt" from register.subscriber
    where ${owned(ctx)} and state = 'requested' and consent_source is distinct from 'event'
      and created_at > ${ctx.now()}::timestamptz - interval '24 hours'
    order by created_at desc offset ${subscriberLimits.unconfirmedRequests - 1} limit 1`.execute(ctx.db);
  return rows[0]?.retryAt ?? null;
}
