import type { Lang } from '#kit/base/i18n.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { type AnswerSource, answerColumns } from '#kit/questionnaire/reading/columns.ts';
import { distinct } from '#kit/questionnaire/reading/shown.ts';
import type { Application } from '../model/application.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';

/** The answers to one call, for columns, sheets and merge fields. */
export function answerSource(call: Call): AnswerSource<Application> {
  const versions = call.versions.map((one) => questionnaireOf(one.rules));
  return {
    versions,
    idPrefix: `reponse-${call.slug}`,
    of: ({ call: { id, version }, replies }) => {
      const questionnaire = id === call.id && versions[version - 1];
      return questionnaire ? { questionnaire, answers: replies } : null;
    },
  };
}

/**
 * The answers to the calls of these rows, or to those of them that `slugs` names. With several calls, a heading starts with its
 * call's title. None repeats one of `takenHeads`.
 */
export function replyColumns(
  rows: readonly Application[],
  slugs: readonly string[],
  takenHeads: readonly string[],
  lang: Lang,
): DataColumn<Application>[] {
  const calls = [...new Map(rows.map(({ call }) => [call.id, call])).values()].filter(
    ({ slug }) => slugs.length === 0 || slugs.includes(slug),
  );
  const columns = calls.flatMap((call) =>
    answerColumns(answerSource(call), lang).map((one) => ({
      ...one,
      head: calls.length > 1 ? `${call.title[lang]} – ${one.head}` : one.head,
    })),
  );
  const heads = distinct([...takenHeads, ...columns.map((one) => one.head)]).slice(takenHeads.length);
  return columns.map((one, rank) => ({
    ...one,
    head: heads[rank] ?? one.head,
    exportOnly: true,
    filter: false,
  }));
}
