// The cost and the financing of each filed plan, for the office to compare them.
import type { Lang } from '#kit/base/i18n.ts';
import { roundedPercent } from '#kit/base/numbers.ts';
import { exactValue, valueText } from '#kit/blocks/value.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import type { PlanSums } from '../candidature/plan/sums.rules.ts';
import { fileExportNames } from './export-names.rules.ts';

/** `sumsOf` gives nothing for a file that its reader may not read. */
export function planColumns<Row>(lang: Lang, sumsOf: (row: Row) => PlanSums | undefined): DataColumn<Row>[] {
  const share = (
    id: 'part-acquise' | 'part-privee',
    name: 'securedShare' | 'privateShare',
  ): DataColumn<Row> => ({
    type: 'number',
    id,
    head: fileExportNames[id][lang],
    value: (row) => {
      const ratio = sumsOf(row)?.[name] ?? null;
      return ratio === null ? null : roundedPercent(ratio, 0);
    },
    summed: false,
    pageOnly: true,
  });
  const cost: DataColumn<Row> = {
    type: 'money',
    id: 'cout',
    head: fileExportNames.cout[lang],
    value: (row) => {
      const costs = sumsOf(row)?.costs;
      return costs?.precision === 'exact' ? BigInt(costs.amount) : null;
    },
    cell: (row) => valueText(sumsOf(row)?.costs ?? exactValue(null, 'cents'), lang),
    pageOnly: true,
  };
  return [cost, share('part-acquise', 'securedShare'), share('part-privee', 'privateShare')];
}
