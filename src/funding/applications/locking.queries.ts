import { sql } from 'kysely';
import { prepared } from '#kit/db/connection.ts';
import { type ReadDb, readOnly, sendAhead, type Tx } from '#kit/db/database.ts';
import { awaitingRegime } from '../beneficiaries/regime.queries.ts';
import type { RelatedAccount } from '../model/account-check.rules.ts';
import { awaitingDecision } from '../model/amendment.rules.ts';
import { type Application, type Award, isAward } from '../model/application.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { Order } from '../model/order.rules.ts';
import { readRelatedAccounts } from './accounts.queries.ts';
import { readOrders } from './orders.queries.ts';
import { countedIds, countedTogether } from './queries.ts';
import { readSequels } from './rows.queries.ts';

/** An application as it is once nobody else can act on it, and the means to read more. Nothing here can write. */
export interface Held {
  readonly db: ReadDb;
  readonly application: Application;
  /** The awards among `counted`. */
  readonly awards: () => Promise<Award[]>;
  /** The applications that `ceilingsPassed` counts. */
  readonly counted: () => Promise<Application[]>;
  readonly orders: () => Promise<Order[]>;
  /** Whether the manager has yet to state its de minimis regime. */
  readonly awaitsRegime: () => Promise<boolean>;
}

/** What the queue gives a job. */
export interface HeldInQueue extends Held {
  readonly relatedAccounts: () => Promise<RelatedAccount[]>;
}

/** Its legal unit, the one to which a draft amendment would move it, and its linked units if they were read. */
export function legalUnitsOf(application: Application): string[] {
  const own = [application, awaitingDecision(application)].map(legalUnitOf);
  return [...new Set([...own, ...(application.linkedUnits ?? [])])];
}

export async function lockLegalUnits(tx: Tx, units: readonly string[]): Promise<void> {
  // One order for everybody: two envelopes that serve the same beneficiaries wait for each other instead of dying together.
  // Units share 1,024 locks, since the database holds only a few thousand at once.
  await sql`${prepared} select pg_advisory_xact_lock(140, slot)
    from (select distinct hashtext(unit) & 1023 as slot from string_to_table(${units.join()}, ',') as unit order by 1) as slots`.execute(
    tx,
  );
}

/**
 * Takes the beneficiaries of these applications, since ceilings count all that one legal unit receives, and reads them again in as many
 * statements as one takes. Their envelope is held already. Only the sequel is read: the call's version never changes, and
 * `stepAction` refuses a step on an application that was corrected meanwhile.
 */
export async function holdApplications(
  tx: Tx,
  seen: readonly Application[],
): Promise<(one: Application) => HeldInQueue> {
  await sendAhead(tx, (ahead) => lockLegalUnits(ahead, seen.flatMap(legalUnitsOf)));
  // Only terms that wait for a decision are sure to be checked against the ceilings.
  const ids = seen.some((one) => one.proposal && !one.decision)
    ? await sendAhead(tx, (ahead) => countedIds({ db: readOnly(ahead) }, seen))
    : undefined;
  const db = readOnly(tx);
  const sequelOf = await readSequels(
    { db },
    seen.map((one) => one.id),
  );
  const now = (one: Application) => ({ ...one, ...sequelOf(one.id) });
  const counted = countedTogether(db, seen, ids);
  let orders: Order[] | undefined;
  let withoutRegime: Application[] | undefined;
  let relatedTo: ((award: Application) => RelatedAccount[]) | undefined;
  return (one) => ({
    db,
    application: now(one),
    awards: async () => (await counted(one)).filter(isAward),
    counted: () => counted(one),
    orders: async () => {
      orders ??= await readOrders({ db }, seen.map(now));
      return orders.filter((order) => order.awardId === one.id);
    },
    awaitsRegime: async () => {
      withoutRegime ??= await awaitingRegime({ db }, seen.map(now));
      return withoutRegime.some(({ id }) => id === one.id);
    },
    relatedAccounts: async () => {
      relatedTo ??= await readRelatedAccounts({ db }, seen.map(now));
      return relatedTo(one);
    },
  });
}
