import { plainWords } from '#kit/base/text.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import { type Criterion, criteriaOf, type Panel } from '../model/jury.rules.ts';
import { jurorsMax } from './addresses.rules.ts';

export type Settings = Pick<Panel, 'grid' | 'readers' | 'dueOn'>;

/** A criterion as typed on the form's row of this index. */
export interface TypedCriterion extends Pick<Criterion, 'name' | 'weight' | 'guidance'> {
  readonly row: number;
}

/** As many as a label's call may have. */
const criteriaMax = 200;

/** How many rows the form offers: thirty more than the jury has. */
export function criterionRows(before: Settings | null): number {
  return Math.min(criteriaMax, (before ? criteriaOf(before).length : 0) + 30);
}

/** Reads the criteria, the scale and who reads what. `before` is null for a new jury. */
export function readSettings(read: FormReader<string>, before: Settings | null): Settings {
  const rows = read.rows('criterion', 1, criteriaMax).filter((row, rank, all) => {
    // Emptying its name removes a criterion that exists.
    const isSaved = rowIndex(row) < (before ? criteriaOf(before).length : 0);
    return !isSaved || read.has(`${row}name`) || (rank === 0 && !all.some((one) => read.has(`${one}name`)));
  });
  const isWeighted = rows.some((row) => read.has(`${row}weight`));
  const names = new Set<string>();
  const typed = rows.map((row): TypedCriterion => {
    const name = read.text(`${row}name`, 120);
    if (names.has(comparable(name))) read.object(`${row}name`, 'CRITERION_TWICE', { text: name });
    names.add(comparable(name));
    return {
      row: rowIndex(row),
      name,
      weight: isWeighted ? readWeight(read, `${row}weight`) : 1,
      guidance: read.has(`${row}guidance`) ? read.text(`${row}guidance`, 500) : '',
    };
  });
  const min = read.count('scaleMin', 0, 1);
  const scale = { min, max: read.count('scaleMax', min + 1, 100), step: 1 };
  const isSpread = read.choice('sharing', ['all', 'spread']) === 'spread';
  return {
    grid: { criteria: withKeys(typed, before?.grid.criteria ?? []), scale },
    readers: isSpread ? read.count('readers', 1, jurorsMax) : null,
    dueOn: read.optional('day', 'dueOn'),
  };
}

const rowIndex = (prefix: string): number => Number(prefix.split('-')[1]) - 1;
const comparable = (name: string): string => plainWords(name) || name;

function readWeight(read: FormReader<string>, field: string): number {
  const typed = read.has(field) ? /^(\d{1,3}(?:[.,]\d{1,2})?)\s?%?$/.exec(read.text(field))?.[1] : undefined;
  const weight = Number(typed?.replace(',', '.') ?? 0);
  if (weight <= 0) read.object(field, 'WEIGHT_INVALID');
  return weight;
}

/** A criterion keeps its key, and so its scores, when its name or its row is the same. A key is never given to another. */
export function withKeys(typed: readonly TypedCriterion[], before: readonly Criterion[]): Criterion[] {
  const byName = new Map(before.toReversed().map((one) => [comparable(one.name), one.key]));
  const named = new Set(typed.flatMap((one) => byName.get(comparable(one.name)) ?? []));
  const shown = before.filter((one) => !one.isRemoved);
  let count = before.length;
  const criteria = typed.map(({ row, ...one }): Criterion => {
    const onRow = shown[row]?.key;
    const key = byName.get(comparable(one.name)) ?? (onRow && !named.has(onRow) ? onRow : `C${++count}`);
    return { ...one, key, isRemoved: false };
  });
  const removed = before.filter(({ key }) => !criteria.some((one) => one.key === key));
  return [...criteria, ...removed.map((one) => ({ ...one, isRemoved: true }))];
}

/** The settings as their form holds them. */
export function settingsValues(settings: Settings): Record<string, string> {
  const { grid, readers, dueOn } = settings;
  const criteria = criteriaOf(settings).flatMap(({ name, weight, guidance }, rank) =>
    Object.entries({ name, weight: String(weight), guidance }).map(([field, value]) => [
      `criterion-${rank + 1}-${field}`,
      value,
    ]),
  );
  return {
    ...Object.fromEntries(criteria),
    scaleMin: String(grid.scale.min),
    scaleMax: String(grid.scale.max),
    sharing: readers === null ? 'all' : 'spread',
    readers: String(readers ?? 2),
    dueOn: dueOn ?? '',
  };
}
