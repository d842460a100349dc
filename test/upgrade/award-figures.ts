import assert from 'node:assert/strict';
import { applicationsById } from '#funding/applications/queries.ts';
import { awardTotals } from '#funding/model/application-state.rules.ts';
import { costsOf } from '#funding/model/costs.rules.ts';
import type { World } from '../harness/world.ts';
import type { Snapshot } from './snapshot.ts';

function rowsOf({ tables }: Snapshot, name: string): Record<string, string | null>[] {
  const { columns = [], rows = [] } = tables.find((one) => one.name === name) ?? {};
  return rows.map((row) =>
    Object.fromEntries(columns.map((column, rank) => [column.name, row[rank] ?? null])),
  );
}

/** Compares what today's rules give with sums over the rows that the release stored. */
export async function assertAwardFigures({
  snapshot,
  world,
}: {
  snapshot: Snapshot;
  world: World;
}): Promise<void> {
  const [entries, reports] = [rowsOf(snapshot, 'funding.entry'), rowsOf(snapshot, 'funding.report')];
  const ids = [...new Set(entries.flatMap((one) => one['award_id'] ?? []))];
  const awards = await applicationsById(world.ctx, ids);
  assert.equal(awards.length, ids.length);
  for (const award of awards) {
    const sum = (kind: string): bigint =>
      entries
        .filter((one) => one['award_id'] === award.id && one['kind'] === kind)
        .reduce((total, one) => total + BigInt(one['cents'] ?? 0) * (one['reverses'] ? -1n : 1n), 0n);
    assert.partialDeepStrictEqual(awardTotals(award), {
      committed: sum('commitment') - sum('decommitment'),
      payable: sum('validation') + sum('past_payment'),
      paid: sum('payment') + sum('past_payment'),
    });
    assert.ok(award.proposal?.tranches.every((one) => !one.basis));
    const terms = rowsOf(snapshot, 'funding.proposal').find((one) => one['id'] === award.proposal?.id);
    assert.equal(award.proposal?.yearlyReportOn, terms?.['yearly_report_on'] ?? null);
    for (const report of award.reports.filter((one) => one.kind !== 'progress')) {
      const spent = reports.find((one) => one['id'] === report.id)?.['spent_cents'] ?? null;
      const costs = costsOf(report);
      assert.deepEqual(
        costs && [costs.claimed, costs.rejected, costs.accepted],
        spent === null ? null : [BigInt(spent), 0n, BigInt(spent)],
      );
    }
  }
}
