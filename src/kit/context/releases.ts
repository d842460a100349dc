// Which release was running when something was written, for the records that earlier releases left.
import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from './ctx.ts';

/** The number of each release's last migration. */
const lastMigration = { '27228120': 730, b8768ae6: 980, dca61ab00: 1935, c2007be21: 2299 } as const;

/** When this instance left that release, or an earlier one. Null on an instance that began later. */
export function upgradedFrom(release: keyof typeof lastMigration): RawBuilder<Date | null> {
  // One start gives all its migrations the same date.
  return sql`nullif(
    (select applied_at from totem.migration where left(name, 4)::int > ${lastMigration[release]} order by name limit 1),
    (select applied_at from totem.migration order by name limit 1))`;
}

/** Whether this instance ran that release, or an earlier one, at that moment. Never true on an instance that began later. */
export async function ranReleaseAt(
  { db }: Pick<Ctx, 'db'>,
  release: keyof typeof lastMigration,
  at: Date,
): Promise<boolean> {
  return (await sql`select where ${upgradedFrom(release)} > ${at}`.execute(db)).rows.length > 0;
}

/** Whether a document of that date was issued before release 0.9, which began to store them. */
export function issuedBefore09(ctx: Pick<Ctx, 'db'>, at: Date): Promise<boolean> {
  return ranReleaseAt(ctx, 'dca61ab00', at);
}

const appliedAt = (number: string): RawBuilder<Date> =>
  sql`(select min(applied_at) from totem.migration where name like ${`${number}-%`})`;

/** Whether this instance came from b8768ae6 or an earlier release without ever running d53429cc, whose last migration is 1325. */
export const skippedFormat5: RawBuilder<boolean> = sql`(${appliedAt('1325')} = ${appliedAt('1400')}
  and ${appliedAt('1325')} <> (select applied_at from totem.migration order by name limit 1))`;

/** Whether this instance was created before the migration with this number existed. */
export function predates(number: string): RawBuilder<boolean> {
  return sql`(${appliedAt(number)} <> (select applied_at from totem.migration order by name limit 1))`;
}
