import { sql } from 'kysely';
import type { Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import {
  type AnswerSheet,
  type AnswerSource,
  answerColumns,
  answerSheets,
} from '#kit/questionnaire/reading/columns.ts';
import type { FiledQuestionnaire } from '../model/questionnaire.rules.ts';

/**
 * The answers of a list of candidatures to one call, as columns and as a sheet for each table or budget. They are those of each last
 * deposit, never a draft's. The caller gives only rows whose deposits its reader may read.
 */
export async function candidatureAnswers<Row extends { readonly id: string }>(
  ctx: Pick<Ctx, 'db'>,
  callSlug: string,
  listed: readonly Row[],
  lang: Lang,
): Promise<{ readonly columns: DataColumn<Row>[]; readonly sheets: AnswerSheet<Row>[] }> {
  const { rows } = await sql<{ id: string; filed: FiledQuestionnaire | null }>`
    select distinct on (candidature_id) candidature_id as id, content -> 'questionnaire' as filed from label.deposit
    where candidature_id = any(${listed.map((one) => one.id)}::uuid[]) and content -> 'call' ->> 'slug' = ${callSlug}
    order by candidature_id, number desc`.execute(ctx.db);
  const filed = new Map(rows.flatMap(({ id, filed }) => (filed ? [[id, filed] as const] : [])));
  const versions = new Map(
    [...filed.values()].sort((a, b) => a.version - b.version).map((one) => [one.version, one.asked]),
  );
  const source: AnswerSource<Row> = {
    versions: [...versions.values()],
    of: ({ id }) => {
      const own = filed.get(id);
      const questionnaire = own && versions.get(own.version);
      return own && questionnaire ? { questionnaire, answers: own.answers } : null;
    },
  };
  return { columns: answerColumns(source, lang), sheets: answerSheets(source, lang) };
}
