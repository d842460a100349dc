import { numberIn } from '#kit/base/parse-number.ts';
import { plainWords } from '#kit/base/text.ts';
import type { RuleFault } from '#kit/fields/form-field.ts';
import { type Criterion, gridText, type ReadyCriterion } from '../model/grid.rules.ts';
import { criteriaOf, type Panel } from '../model/jury.rules.ts';

export type Settings = Pick<Panel, 'grid' | 'readers' | 'dueOn'>;

/** Null or undefined for none. */
type TypedMark = number | null | undefined;

/** A row of the form, as it was typed. */
export interface CriterionRow {
  /** From 1. */
  readonly rank: number;
  readonly name: string;
  readonly weight: string;
  readonly guidance: string;
  readonly passMark?: TypedMark;
}

/** The settings as their form holds them. */
export interface TypedSettings extends Pick<Settings, 'readers' | 'dueOn'> {
  readonly criteria: readonly CriterionRow[];
  readonly scaleMin: number;
  readonly scaleMax: number;
  readonly passMark?: TypedMark;
  readonly passRule?: 'reach' | 'exceed' | undefined;
  /** Undefined in a post that lacks it, which keeps the stored choice. */
  readonly publicGrid?: 'hidden' | 'shown' | undefined;
  readonly sharing: 'all' | 'spread';
}

/** As many as a label's call may have. */
export const criteriaMax = 200;

/** How many rows the form offers: thirty more than the jury has. */
export function criterionRows(before: Settings | null): number {
  return Math.min(criteriaMax, (before ? criteriaOf(before).length : 0) + 30);
}

const comparable = (name: string): string => plainWords(name) || name;

/** Null if it cannot be read. */
function weightOf(text: string): number | null {
  const weight = numberIn(text.replace(/%$/, ''), 'count', null, 2);
  return weight >= 0 && weight < 1000 ? weight : null;
}

/** Emptying its name removes a criterion that exists, but one must remain. `before` is null for a new jury. */
export function criteriaFaults(rows: readonly CriterionRow[], before: Settings | null): RuleFault[] {
  const savedCount = before ? criteriaOf(before).length : 0;
  const hasName = rows.some((row) => row.name !== '');
  const kept = rows.filter(({ rank, name }, index) => name || rank > savedCount || (index === 0 && !hasName));
  const isWeighted = kept.some((row) => row.weight !== '');
  const names = new Set<string>();
  const faults: RuleFault[] = [];
  for (const { rank, name, weight } of kept) {
    const field = `criterion-${rank}-name`;
    if (name === '') faults.push({ field, code: 'REQUIRED' });
    else if (names.has(comparable(name))) faults.push({ field, code: 'CRITERION_TWICE', text: name });
    names.add(comparable(name));
    if (isWeighted && weightOf(weight) === null)
      faults.push({ field: `criterion-${rank}-weight`, code: 'WEIGHT_INVALID' });
  }
  if (kept[0] && kept.every((row) => weightOf(row.weight) === 0))
    faults.push({ field: `criterion-${kept[0].rank}-weight`, code: 'WEIGHT_INVALID' });
  return faults;
}

/** A pass mark is on the scale, to two decimals as means are, and can be passed. */
export function passMarkFaults({
  criteria,
  passMark,
  passRule,
  scaleMin,
  scaleMax,
}: TypedSettings): RuleFault[] {
  const marks = [
    { field: 'passMark', mark: passMark },
    ...criteria
      .filter((row) => row.name !== '')
      .map((row) => ({ field: `criterion-${row.rank}-passMark`, mark: row.passMark })),
  ];
  return marks.flatMap(({ field, mark }): RuleFault[] => {
    if (mark === null || mark === undefined) return [];
    if (mark < scaleMin || mark > scaleMax || Number(mark.toFixed(2)) !== mark)
      return [{ field, code: 'PASS_MARK_INVALID', text: `${scaleMin}–${scaleMax}` }];
    return passRule === 'exceed' && mark === scaleMax ? [{ field, code: 'PASS_MARK_UNREACHABLE' }] : [];
  });
}

function markOf(passMark: TypedMark): { passMark?: number } {
  return passMark === null || passMark === undefined ? {} : { passMark };
}

/** A criterion keeps its key, and so its scores, when its name or its row is the same. A key is never given to another. */
function withKeys(rows: readonly CriterionRow[], before: readonly Criterion[]): Criterion[] {
  const byName = new Map(before.toReversed().map((one) => [comparable(one.name), one.key]));
  const named = new Set(rows.flatMap((one) => byName.get(comparable(one.name)) ?? []));
  const shown = before.filter((one) => !one.isRemoved);
  let count = before.length;
  const criteria = rows.map(({ rank, name, weight, guidance, passMark }): Criterion => {
    const onRow = shown[rank - 1]?.key;
    const key = byName.get(comparable(name)) ?? (onRow && !named.has(onRow) ? onRow : `C${++count}`);
    return { name, weight: weightOf(weight) ?? 1, guidance, key, isRemoved: false, ...markOf(passMark) };
  });
  const removed = before.filter(({ key }) => !criteria.some((one) => one.key === key));
  return [...criteria, ...removed.map((one) => ({ ...one, isRemoved: true }))];
}

export function settingsOf(typed: TypedSettings, before: Settings | null): Settings {
  const { scaleMin: min, scaleMax: max, readers, dueOn } = typed;
  const rows = typed.criteria.filter((row) => row.name !== '');
  const scale = { min, max, step: 1 };
  const criteria = withKeys(rows, before?.grid.criteria ?? []);
  const mustExceed = typed.passRule ? typed.passRule === 'exceed' : before?.grid.mustExceed;
  const marks = { ...markOf(typed.passMark), ...(mustExceed && { mustExceed }) };
  const isPublic = typed.publicGrid ? typed.publicGrid === 'shown' : before?.grid.isPublic;
  return { grid: { criteria, scale, ...marks, ...(isPublic && { isPublic }) }, readers, dueOn };
}

/** The form shows a ready name in its reader's language. Sent back unedited, it is the stored name, which keeps its scores. */
export function withStoredNames(
  typed: TypedSettings,
  before: Settings,
  ready: readonly ReadyCriterion[],
): TypedSettings {
  const stored = new Set(before.grid.criteria.map((one) => one.name));
  const sent = new Set(typed.criteria.map((row) => comparable(row.name)));
  const criteria = typed.criteria.map((row) => {
    if (stored.has(row.name)) return row;
    const name = Object.values(gridText(row.name, ready)).find(
      (one) => stored.has(one) && !sent.has(comparable(one)),
    );
    return name === undefined ? row : { ...row, name };
  });
  return { ...typed, criteria };
}

/** For a new jury, the suggested ones. */
export function typedSettings(settings: Settings | null): TypedSettings {
  const criteria = settings ? criteriaOf(settings) : [];
  return {
    criteria: criteria.map((one, index) => ({ ...one, rank: index + 1, weight: String(one.weight) })),
    scaleMin: settings?.grid.scale.min ?? 0,
    scaleMax: settings?.grid.scale.max ?? 5,
    passMark: settings?.grid.passMark ?? null,
    passRule: settings?.grid.mustExceed ? 'exceed' : 'reach',
    publicGrid: settings?.grid.isPublic ? 'shown' : 'hidden',
    sharing: settings?.readers ? 'spread' : 'all',
    readers: settings?.readers ?? 2,
    dueOn: settings?.dueOn ?? null,
  };
}
