// The ledger's long runs. Options: HOMES; KILLS (100) for crashes; HISTORIES (2000) and SEED (1000); ENTRIES (1000000) for balances.
import assert from 'node:assert/strict';
import { balancesOn } from '#funding/ledger/entries.queries.ts';
import { moves } from '#funding/model/entry.rules.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { crashWhilePosting } from '../test/crash/crash-while-posting.ts';
import { Chance } from '../test/ledger/chance.ts';
import { assertIntact, freshLedger, homes } from '../test/ledger/fresh-ledger.ts';
import type { Ledger } from '../test/ledger/open-ledger.ts';
import { playHistory } from '../test/ledger/play-history.ts';
import { orderer, runSql, someBooks } from '../test/ledger/some-books.ts';

const knob = (name: string, usual: number) => Number(process.env[name] ?? usual);

/** Two databases run side by side: to time one, name it alone in HOMES. */
function benchOn(usual: string, work: (ledger: Ledger) => Promise<string>) {
  return async (say: (line: string) => void) => {
    const wanted = homes.filter((one) => (process.env['HOMES'] ?? usual).includes(one));
    const runs = wanted.map(async (home) => {
      await using ledger = await freshLedger(home);
      say(`ledger, ${home}: ${ledger ? await work(ledger) : 'none to be had here'}`);
    });
    await Promise.all(runs);
  };
}

export const benchLedgerCrash = benchOn('PostgreSQL,embedded', async (ledger) => {
  const kills = knob('KILLS', 100);
  const { acknowledged, sentAgain } = await crashWhilePosting(ledger, kills);
  return `the posting process killed ${kills} times: ${acknowledged} entries acknowledged and stored once each, ${sentAgain} sent again, journal and books intact`;
});

export const benchLedgerHistories = benchOn('PostgreSQL', async ({ ctx }) => {
  const [count, first] = [knob('HISTORIES', 2000), knob('SEED', 1000)];
  const seeds = Array.from({ length: count }, (_, index) => first + index).values();
  const outcomes: string[] = [];
  const play = async () => {
    for (const seed of seeds) outcomes.push(...(await playHistory(ctx, seed)));
  };
  await Promise.all([play(), play(), play(), play()]);
  await assertIntact(ctx);
  const taken = outcomes.filter((one) => one in moves).length;
  return `${count} random histories from seed ${first}: ${outcomes.length} operations, of which ${taken} accepted postings, all answered as the model says, journal and books intact`;
});

/** One envelope, filled through the ledger's trigger, without the journal, which a balance does not read. */
export const benchLedgerBalances = benchOn('PostgreSQL', async ({ ctx }) => {
  const [start, days] = ['2015-01-01', 3650];
  const daily = Math.ceil(knob('ENTRIES', 1_000_000) / days / 5);
  const {
    envelopeId: id,
    tranches: [{ awardId, trancheId }],
  } = await someBooks(ctx, 1e12);
  // Day by day: a statement that spans several makes the trigger replay the award's past.
  for (let day = 0; day < days; day++)
    await runSql(
      ctx,
      `insert into funding.entry (id, key, kind, envelope_id, award_id, tranche_id, cents, on_day, act, person_id, at)
      select gen_random_uuid(), concat_ws('/', ${day}, n, kind), kind, '${id}', case when rank > 2 then '${awardId}'::uuid end,
        case when rank > 2 then '${trancheId}'::uuid end, 100 - rank, date '${start}' + ${day}, 'Essai', '${orderer}', now()
      from generate_series(1, ${daily}) as n,
        unnest(array['authorisation', 'appropriation', 'commitment', 'validation', 'order']) with ordinality as kinds (kind, rank)`,
    );
  const chance = new Chance(1);
  const times: number[] = [];
  while (times.length < 1000) {
    const [day, began] = [chance.below(days), performance.now()];
    const { ordered } = (await balancesOn(ctx, [id], addDays(start, day)))(id);
    times.push(performance.now() - began);
    assert.equal(ordered, BigInt(95 * daily * (day + 1)));
  }
  const ms = times.sort((a, b) => a - b).map((one) => one.toFixed(1));
  return `${daily * days * 5} entries over ten years, balances at 1000 random dates: median ${ms[499]} ms, p95 ${ms[949]} ms (target 20)`;
});
