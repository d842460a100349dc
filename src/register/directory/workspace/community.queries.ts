// The members and the subscribers, as the home page sums them up.
import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { timeOfId } from '#kit/base/ids.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { cachedByActor } from '#register/actors/core/cache.queries.ts';
import { cacheKey, owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { readImportHistory, readMemberships } from '#register/community/memberships/queries.ts';
import {
  type Membership,
  membersOfYear,
  openingYear,
  withoutDuplicates,
} from '#register/community/memberships/rules.ts';
import { countSubscribers } from '#register/community/subscribers/counts.queries.ts';

export interface MemberNews {
  readonly kind: 'joined' | 'paid';
  /** Without its name, since an erasure does not reload this cache. */
  readonly membership: Pick<Membership, 'id' | 'actorId'>;
  readonly day: string;
}

interface Members {
  readonly year: number;
  readonly count: number;
  readonly news: readonly MemberNews[];
}

const newsOfEachKind = 2;
export const recentDays = 30;

function latest(
  kind: MemberNews['kind'],
  rows: readonly Membership[],
  dayOf: (row: Membership) => string | null,
): MemberNews[] {
  return rows
    .map((one) => ({ kind, membership: { id: one.id, actorId: one.actorId }, day: dayOf(one) ?? '' }))
    .filter(({ day }) => day !== '')
    .sort((a, b) => b.day.localeCompare(a.day) || b.membership.id.localeCompare(a.membership.id))
    .slice(0, newsOfEachKind);
}

async function loadMembers(ctx: Reader, thisYear: number): Promise<Members> {
  const all = withoutDuplicates(await readMemberships(ctx));
  const year = openingYear([...new Set(all.map((one) => one.year))], thisYear);
  const { imported } = await readImportHistory(ctx);
  // A file does not say on which day somebody joined.
  const joined = [thisYear, thisYear + 1]
    .flatMap((one) => membersOfYear(all, one).joined)
    .filter(({ id }) => !imported.has(id));
  const recordedOn = ({ id }: Membership): string | null => {
    const at = timeOfId(id);
    return at && civilDay(at);
  };
  const paid = all.filter((one) => one.paid);
  return {
    year,
    count: membersOfYear(all, year).members.length,
    news: [...latest('joined', joined, recordedOn), ...latest('paid', paid, (one) => one.paidOn)],
  };
}

export const readMembers: (ctx: Reader, thisYear: number) => Promise<Members> = cachedByActor({
  reloadOn: ['membership', 'merge', 'merge_undo'],
  load: loadMembers,
  update: async (before, changed, ctx, thisYear) =>
    before.news.some(({ membership }) => changed.has(membership.actorId ?? ''))
      ? loadMembers(ctx, thisYear)
      : before,
});

interface Subscribers {
  /** Null if nobody ever agreed. */
  readonly count: number | null;
  /** Those who agreed in the recent days. An import is not counted. */
  readonly recent: number;
  readonly lastDay: string | null;
}

export const readSubscribers: (ctx: Reader, today: string) => Promise<Subscribers> = cached({
  dependsOn: ['people', 'events', 'register/contacts', 'register/memberships', 'register/submission'],
  limit: territoriesCached,
  key: (ctx: Reader, today: string) => cacheKey(ctx, today),
  load: async (ctx: Reader, today: string): Promise<Subscribers> => {
    const { rows } = await sql<Omit<Subscribers, 'count'>>`
      select count(*)::int as recent, max(consented_on)::text as "lastDay" from register.subscriber
      where ${owned(ctx)} and state = 'listed' and consent_source <> 'import'
        and consented_on > ${addDays(today, -recentDays)}::date`.execute(ctx.db);
    return { count: await countSubscribers(ctx), recent: 0, lastDay: null, ...rows[0] };
  },
});
