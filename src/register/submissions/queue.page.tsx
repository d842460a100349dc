import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { exportedText } from '#kit/fields/export-names.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { signatureOf } from '#people/parts.tsx';
import { contactWords } from '../contacts/messages.ts';
import { abroadKeys } from '../core/country.rules.ts';
import { territoryUrl } from '../core/territory.page.ts';
import { answerMeanings, answerStates, answerWords, invitationWords } from '../survey/messages.ts';
import { actingOf } from '../table/change.actions.ts';
import { decideSubmissions, undoSubmissions, versionOf } from './decisions.actions.ts';
import { submissionExportNames } from './export-names.rules.ts';
import { queuePath, refusals } from './form.page.tsx';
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

/** POST /territoire/demandes/annulation */
export const undoForm: DeclaredForm<string> = declareForm({
  load: async (visit: Visit) => (await visit.form()).text('decision'),
  form: ({ path }) => ({ path, button: [] }),
  act: (visit, decision) => undoSubmissions(visit, decision),
  refusals,
  back: () => `${queuePath}?annule`,
});

/** /territoire/demandes/selection/decision, a released form. The team's pages use the inbox. */
export const decisionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const selected = await selectedRows(visit, await submissionList(visit));
    return { rows: selected.filter((row) => row.state === 'waiting'), query: visit.url.search };
  },
  page: ({ lang }, { rows, query }) => {
    const w = inLang(submissionWords, lang);
    const { decide, accept, refuse } = inLang(answerWords, lang);
    return {
      title: decide,
      lead: w.decideLead,
      crumbs: [{ path: queuePath, label: w.title }],
      closed: rows.length === 0 ? refusals.NOTHING_TO_DECIDE[lang] : null,
      before: rows.length > 0 && (
        <DataTable
          caption={w.count(rows.length)}
          rows={rows}
          columns={[
            { head: contactWords.organisation[lang], cell: (row) => row.company },
            { head: w.author, cell: (row) => `${row.name} (${row.email})`, text: true },
          ]}
        />
      ),
      hidden: { list: query, seen: versionOf(rows) },
      questions: [{ kind: 'long', name: 'message', label: w.reason, optional: true, maxlength: 2000 }],
      button: [{ label: accept }, { label: refuse, kind: 'secondary', name: 'act', value: 'refuse' }],
    };
  },
  mails: (_, { rows }) => ({ to: new Set(rows.map((row) => row.email)).size }),
  act: async (visit, { rows }, { form, once }) => {
    const reader = new FormReader(form);
    const message = reader.result(reader.has('message') ? reader.text('message', 2000) : '');
    if (!message.ok) return message;
    return decideSubmissions(visit, {
      verdict: form.text('act') === 'refuse' ? 'refused' : 'accepted',
      ids: new Set(rows.map((row) => row.id)),
      seen: form.text('seen') || versionOf(rows),
      message: message.value,
      signature: await signatureOf(visit),
      territoryUrl: territoryUrl(visit),
      once,
    });
  },
  refusals,
  next: ({ id, skippedIds }) => `${queuePath}?decision=${id}${skippedIds.length > 0 ? '&doublons' : ''}`,
  reloads: true,
});
