import { sql } from 'kysely';
import type { ReadDb } from '#kit/db/database.ts';
import { idList } from '#kit/db/parameters.ts';
import { placeKey } from '../fields/change.rules.ts';
import type { Side } from '../publishing/rules.ts';
import { needKey } from './cells.rules.ts';
import type { Need } from './need.rules.ts';
import { purchaseEndingNeed } from './purchase.queries.ts';
import { lastDayOfRaising, type RecordedPurchase } from './purchase.rules.ts';
import type { HeldNeed } from './visibility.rules.ts';

export interface NeedRow extends HeldNeed {
  readonly id: string;
  readonly actorId: string;
  /** The profile on which it is stored, which may be merged into the actor. */
  readonly profileId: string;
  readonly key: string;
  readonly at: Date;
}

type Row = Omit<Need, 'endsOn'> &
  Pick<NeedRow, 'id' | 'actorId' | 'profileId' | 'at'> & {
    readonly endsOn: string | null;
    readonly side: Side | null;
    readonly purchase: RecordedPurchase | null;
  };

/** These actors' needs, removed ones included, by `placeKey`. */
export async function readHeldNeeds(db: ReadDb, actorIds: readonly string[]): Promise<Map<string, NeedRow>> {
  if (actorIds.length === 0) return new Map();
  const those = sql`actor_id = any(${idList([...new Set(actorIds)])})`;
  const { rows } = await sql<Row>`
    select n.id, shown.actor_id as "actorId", n.actor_id as "profileId", n.at, h.side,
      n.kind, n.public as "isPublic", n.ends_on::text as "endsOn", n.note, n.countries, ${purchaseEndingNeed} as purchase
    from (select id, actor_id from register.standing_need where ${those}
      union all select id, actor_id from register.need where ${those} and ends_on is null) as shown
    join register.need as n on n.id = shown.id left join register.hidden_item as h on h.id = n.id
    order by n.ends_on nulls first`.execute(db);
  return new Map(
    rows.map(({ id, actorId, profileId, at, side, endsOn, purchase, ...rest }) => {
      const need =
        endsOn === null ? null : { ...rest, endsOn: purchase ? lastDayOfRaising(endsOn, purchase) : endsOn };
      const hiddenBy = side ?? (need?.isPublic === false ? 'team' : null);
      const row = { id, actorId, profileId, key: needKey(rest.kind), at, need, hiddenBy };
      return [placeKey(row), row];
    }),
  );
}
