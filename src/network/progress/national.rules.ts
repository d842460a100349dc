import { addLevels, type Level } from '#register/public.ts';
import type { TerritoryProgress } from './progress.rules.ts';

export interface CountedProgress {
  /** By label's slug, or by the id of a member without a label. */
  readonly territories: ReadonlyMap<string, TerritoryProgress>;
  /** Of every directory, with or without a label or a baseline. A SIREN counts once. */
  readonly counted: Readonly<Record<'jobs' | 'companies', Level | null>>;
}

/** What spreadsheets declare, and its sum with what directories count. */
export function nationalLevels(
  { territories, counted }: CountedProgress,
  name: 'jobs' | 'companies',
): Record<'declared' | 'total', Level | null> {
  const levels = [...territories.values()].flatMap(
    (one) => (one.source === 'spreadsheet' && one[name].present) || [],
  );
  if (levels.length === 0) return { declared: null, total: counted[name] };
  const sum = (all: readonly Level[]): Level => ({ ...addLevels(all, 0), known: null, of: null });
  return { declared: sum(levels), total: sum(levels.concat(counted[name] ?? [])) };
}
