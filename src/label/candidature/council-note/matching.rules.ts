import { comparePledges } from '../commitments/sameness.rules.ts';
import { commitmentOf, type Pledge, type PledgeRow, rowOf, termsOf } from './rules.ts';

/** For a pledge that is known to be the council's. */
export function compareRow(row: PledgeRow, pledge: Pledge): ReturnType<typeof comparePledges> {
  return comparePledges(commitmentOf(row, pledge.owner), pledge);
}

/** Each row's pledge among one council's, used once. Unchanged rows go first, since yearly instalments may share their words. */
export function matchRows(rows: readonly PledgeRow[], pledges: readonly Pledge[]): Map<PledgeRow, Pledge> {
  const passes: ((row: PledgeRow, pledge: Pledge) => boolean)[] = [
    (row, pledge) => row.id === pledge.id,
    (row, pledge) => termsOf(row) === termsOf(rowOf(pledge)),
    (row, pledge) => compareRow(row, pledge) === 'same',
  ];
  const matches = new Map<PledgeRow, Pledge>();
  const free = new Set(pledges);
  for (const fits of passes)
    for (const row of rows) {
      const pledge = !matches.has(row) && [...free].find((one) => fits(row, one));
      if (!pledge) continue;
      matches.set(row, pledge);
      free.delete(pledge);
    }
  return matches;
}
