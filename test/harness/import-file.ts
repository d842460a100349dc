// Reads and plans a file as an import's page does, without a database.

import { readFileSync } from 'node:fs';
import { present } from '#kit/base/result.ts';
import { formOf } from '#kit/http/form.ts';
import { valueField } from '#kit/imports/answers.ts';
import { planRows } from '#kit/imports/draft.ts';
import type { PreviewRow } from '#kit/imports/preview-rows.tsx';
import { headerOf, proposeColumns, sheetOf } from '#kit/imports/propose.ts';
import { openValues, type Review, reviewChoices } from '#kit/imports/review.ts';
import { readRows } from '#kit/imports/rows.ts';
import type { ImportFile, ImportPlan } from '#kit/imports/spec.ts';
import type { ImportTarget } from '#kit/imports/target.ts';
import { encodingNamed } from '#kit/tables/encoding.ts';
import { storeSheets } from '#kit/tables/read-sheets.ts';

/** A file of `test/fixtures/lists/`, such as `members/season.csv`. */
export function listFixture(path: string): Uint8Array {
  return readFileSync(new URL(`../fixtures/lists/${path}`, import.meta.url));
}

export interface TriedFile<Item> {
  /** What the page waits for: questions by name, without their hash, and unknown values as `value:<text>`. */
  readonly open: readonly string[];
  /** Empty while something is open. */
  readonly items: readonly Item[];
  readonly rows: readonly PreviewRow[];
  readonly notes: readonly string[];
  readonly review: Review;
}

/** `answers` are named as in `open`. */
export async function tryFile<Item>(
  target: ImportTarget,
  content: string | Uint8Array,
  plan: (file: ImportFile) => ImportPlan<Item> | Promise<ImportPlan<Item>>,
  answers: Readonly<Record<string, string>> = {},
): Promise<TriedFile<Item>> {
  const bytes = typeof content === 'string' ? Buffer.from(content) : content;
  const stored = await storeSheets(bytes, { encoding: encodingNamed(answers['encoding']) });
  const sheet = present(sheetOf(target, stored.seen.sheets), 'the file has a sheet');
  const headerLine = headerOf(target, sheet);
  const columns = proposeColumns(target, sheet, headerLine);
  const choices = { target: target.name, sheet: sheet.name, headerLine, columns, answers: {} };
  const sent = new URLSearchParams(answers);
  for (;;) {
    const read = () => readRows(stored, target, sheet, headerLine);
    const review = await reviewChoices({ target, sheet, choices }, read, { form: formOf(sent) });
    const planned = review.isReadable ? await planRows(review, 'fr', plan) : null;
    const waiting = [
      ...review.faults.map(({ field }) => ({ field: null, key: `fault:${field}` })),
      ...review.questions.asked
        .filter((one) => one.answer === undefined)
        .map(({ name }) => ({ field: name, key: name.replace(/-[\da-f]{10}$/, '') })),
      ...openValues(review).map((value) => ({ field: valueField(value), key: `value:${value.text}` })),
    ];
    const answered = waiting.filter(({ field, key }) => field && !sent.has(field) && key in answers);
    for (const { field, key } of answered) sent.set(field ?? '', answers[key] ?? '');
    if (answered.length > 0) continue;
    const shown = waiting.length === 0 ? planned : null;
    return {
      open: waiting.map(({ key }) => key),
      items: shown?.items ?? [],
      rows: shown?.rows ?? [],
      notes: shown?.notes ?? [],
      review,
    };
  }
}
