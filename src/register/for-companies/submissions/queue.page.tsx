import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { exportedText } from '#kit/fields/export-names.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { abroadKeys } from '#register/actors/core/country.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { actingOf } from '#register/team-table/table/change.actions.ts';
import { answerMeanings, answerStates, answerWords, invitationWords } from '../survey/messages.ts';
import { submissionExportNames } from './export-names.rules.ts';
import { queuePath } from './form.page.tsx';
import { submissionWords } from './messages.ts';
import { readSubmissions, type Submission, submissionFields } from './queries.ts';

export async function submissionList(visit: Visit): Promise<List<Submission>> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const w = inLang(submissionWords, lang);
  const rows = await readSubmissions(ctx);
  const fields = (await submissionFields(ctx)).filter((one) => one.key !== 'name');
  const allColumns = fields.map(
    (field): DataColumn<Submission> => ({
      id: field.key,
      head: field.label[lang],
      type: 'text',
      exportOnly: field.key !== 'commune' && field.key !== 'city',
      value: (row) => field.show(row.profile[field.key] ?? null, lang) || null,
      exportName: field.exportName,
      exported: (row) => exportedText(field, row.profile[field.key] ?? null, lang) || null,
    }),
  );
  // Programs read the export by position, so the city and the country go last.
  const abroad = allColumns.filter(({ id }) => abroadKeys.includes(id));
  const columns = allColumns.filter((one) => !abroad.includes(one));
  return {
    path: queuePath,
    title: w.title,
    fileName: 'demandes-ajout',
    exportNames: submissionExportNames,
    count: w.count,
    rows,
    key: (row) => row.id,
    name: (row) => row.company,
    columns: [
      {
        id: 'organisation',
        head: contactWords.organisation[lang],
        type: 'text',
        value: (row) => row.company,
      },
      ...columns,
      { id: 'demandeur', head: w.author, type: 'text', value: (row) => row.name },
      { id: 'courriel', head: contactWords.email[lang], type: 'text', value: (row) => row.email },
      { id: 'date', head: answerWords.date[lang], type: 'date', value: (row) => civilDay(row.at) },
      {
        id: 'etat',
        head: invitationWords.state[lang],
        type: 'choice',
        filter: true,
        choices: stateChoices(inLang(answerStates, lang), answerMeanings, ['waiting', 'accepted', 'refused']),
        value: (row) => row.state,
      },
      ...abroad,
    ],
    empty: { title: w.empty, text: w.emptyHint },
  };
}
