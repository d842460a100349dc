import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { answerColumns } from '#kit/questionnaire/reading/columns.ts';
import { readAnswers, readQuestions } from './queries.ts';

/** A column for each question that is asked, or that was when one of these registrations answered. */
export async function questionColumns<Row extends { readonly id: string }>(
  { ctx, lang }: Visit,
  eventId: string,
  rows: readonly Row[],
): Promise<DataColumn<Row>[]> {
  const latest = await readQuestions(ctx, eventId);
  if (latest.version === 0) return [];
  const answered = await readAnswers(
    ctx,
    rows.map((row) => row.id),
  );
  const versions = new Set([...answered.values(), latest].map((one) => one.questionnaire));
  return answerColumns<Row>({ versions: [...versions], of: (row) => answered.get(row.id) ?? null }, lang);
}
