import { inBatches } from '#kit/formats/csv-stream.ts';
import { type MailRefusal, refusalsOfRow } from '#kit/imports/mail-refusals/rows.ts';
import {
  askIfLater,
  laterRefusalsField,
  standingRefusals,
} from '#kit/imports/mail-refusals/subscribed-since.ts';
import type { Review } from '#kit/imports/review.ts';
import { unrecordedRefusals } from '#people/public.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { subscribedAmong } from '#register/community/contacts/subscribed.queries.ts';
import { batchLimits } from '../batches/limits.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { refusalsOfActorRow } from './mail-refusals.rules.ts';

/** Those of a list's refusals that no later subscription cancels. */
export function standingRefusalsOfList(
  ctx: Reader,
  refusals: readonly MailRefusal[],
  columns: readonly MappedColumn[],
): Promise<MailRefusal[]> {
  const isLater = columns.some((one) => one.refusals?.isLater);
  return standingRefusals(
    refusals,
    (emails) => subscribedAmong(ctx, emails),
    () => isLater,
  );
}

/** Asks about the refusals that may be older than a subscription, and notes the answer on their columns. */
export async function askLaterRefusals(ctx: Reader, review: Review): Promise<Review> {
  const { choices, rows, questions } = review;
  if (!choices.columns.some((one) => one.refusals)) return review;
  for (const batch of inBatches(rows, batchLimits.rows))
    await standingRefusals(
      batch.flatMap(({ cells }) => refusalsOfRow(cells, choices.columns)),
      (emails) => subscribedAmong(ctx, emails),
      (_, person) => askIfLater(questions.ask, person),
    );
  if (questions.answers()[laterRefusalsField] !== 'yes') return review;
  const columns = choices.columns.map((one) =>
    one.refusals ? { ...one, refusals: { ...one.refusals, isLater: true } } : one,
  );
  return { ...review, choices: { ...choices, columns } };
}

/** Marks the rows that bring a new refusal of mail. It counts even if the row's organisation is rejected. */
export async function withRefusalRemarks(
  ctx: Reader,
  rows: readonly PlannedRow[],
  columns: readonly MappedColumn[],
): Promise<readonly PlannedRow[]> {
  if (!columns.some((one) => one.refusals)) return rows;
  const refusals = rows.map((row) => refusalsOfActorRow(row.cells, columns));
  const standing = await standingRefusalsOfList(ctx, refusals.flat(), columns);
  const unrecorded = new Set(await unrecordedRefusals(ctx, standing));
  return rows.map((row, at) =>
    refusals[at]?.some((one) => unrecorded.has(one))
      ? { ...row, remarks: [...row.remarks, { code: 'MAIL_REFUSED' }] }
      : row,
  );
}
