// Corrects and completes what the headings of a list of organisations suggest, from the values of its first rows.

import { fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { kindColumn } from '../kinds/column.rules.ts';
import { closingColumn } from './closing-column.rules.ts';
import { headcountColumns, stageColumn } from './figure-columns.rules.ts';
import { yearColumns } from './figure-years.rules.ts';
import { formerNameColumns } from './former-names.rules.ts';
import { foundingColumn } from './founding-column.rules.ts';
import { websiteColumns } from './listing-links.rules.ts';
import { raisedToDateColumn, withoutUnknownCurrency } from './raised-to-date.rules.ts';
import { type Changes, type Sample, sampleOf } from './samples.rules.ts';
import { sectorColumns } from './sector-columns.rules.ts';
import { summaryColumns } from './summary-columns.rules.ts';

export interface ListHead {
  readonly headings: readonly string[];
  readonly rows: readonly SheetRow[];
}

/** Each rule sees the fields that those before it proposed. */
export function fieldsByValues(
  target: ImportTarget,
  fields: readonly (string | null)[],
  { headings, rows }: ListHead,
  thisYear: number,
): (string | null)[] {
  const [sectors, kinds] = ['domains', 'kind'].map((field) => fieldOf(target, { field })?.vocabulary);
  const known = {
    isSector: (text: string): boolean => sectors?.knows(text) === true,
    isKind: (text: string): boolean => kinds?.knows(text) === true || Boolean(kinds?.propose?.(text)),
  };
  const rules: readonly ((samples: readonly Sample[]) => Changes)[] = [
    formerNameColumns,
    yearColumns,
    (samples) => websiteColumns(samples, rows),
    (samples) => headcountColumns(samples, target.fields.find(({ isWhole }) => isWhole)?.name),
    (samples) => foundingColumn(samples, thisYear),
    (samples) => closingColumn(samples, rows),
    stageColumn,
    raisedToDateColumn,
    withoutUnknownCurrency,
    (samples) => kindColumn(samples, known),
    (samples) => sectorColumns(samples, known),
    summaryColumns,
  ];
  const samples = headings.map((heading, index) => sampleOf(index, heading, fields[index] ?? null, rows));
  for (const rule of rules)
    for (const [index, field] of rule(samples)) {
      const sample = samples[index];
      if (sample) samples[index] = { ...sample, field };
    }
  return samples.map(({ field }) => field);
}
