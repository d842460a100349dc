import { inLang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { refuse } from '#kit/base/result.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import type { List } from '#kit/lists/list.ts';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { signatureOf } from '#people/parts.tsx';
import { contactWords } from '../contacts/messages.ts';
import { submissionWords } from '../submissions/messages.ts';
import { answerWords, invitationWords } from '../survey/messages.ts';
import { actingOf } from '../table/change.actions.ts';
import { decideIntroductions, reopenIntroductions } from './actions.ts';
import { introductionExportNames } from './export-names.rules.ts';
import { refusals } from './form.page.ts';
import { introductionStates, introductionWords } from './messages.ts';
import { type Introduction, readIntroductions, recipientsOf } from './queries.ts';

export const queuePath = '/territoire/mises-en-relation';

export async function introductionList(
  visit: Visit,
): Promise<List<Introduction> & { readonly rows: readonly Introduction[] }> {
  const { ctx, lang } = visit;
  actingOf(visit);
  const w = inLang(introductionWords, lang);
  const states = inLang(introductionStates, lang);
  const unsent = { label: w.acceptedNotSent, exportLabel: introductionExportNames.etat.values.unsent[lang] };
  return {
    path: queuePath,
    title: w.title,
    fileName: 'mises-en-relation',
    exportNames: introductionExportNames,
    count: submissionWords.count[lang],
    rows: await readIntroductions(ctx),
    key: (row) => row.id,
    name: (row) => `${row.company}, ${row.name}`,
    columns: [
      {
        id: 'organisation',
        head: contactWords.organisation[lang],
        type: 'text',
        value: (row) => row.company,
      },
      { id: 'demandeur', head: submissionWords.author[lang], type: 'text', value: (row) => row.name },
      { id: 'structure', head: w.authorOrganisation, type: 'text', value: (row) => row.organisation },
      { id: 'courriel', head: contactWords.email[lang], type: 'text', value: (row) => row.email },
      { id: 'message', head: w.message, type: 'text', exportOnly: true, value: (row) => row.message },
      { id: 'date', head: answerWords.date[lang], type: 'date', value: (row) => civilDay(row.at) },
      {
        id: 'etat',
        head: invitationWords.state[lang],
        type: 'choice',
        filter: true,
        choices: choicesOf(states).map((one) =>
          one.value === 'forwarded' && visit.site.mail === 'none' ? { ...one, ...unsent } : one,
        ),
        value: (row) => row.state,
      },
    ],
    empty: { title: submissionWords.empty[lang], text: w.empty },
  };
}

/** POST /territoire/mises-en-relation/annulation */
export const undoForm: DeclaredForm<string> = declareForm({
  load: async (visit: Visit) => (await visit.form()).text('decision'),
  form: ({ path }) => ({ path, button: [] }),
  act: (visit, decision) => {
    actingOf(visit);
    return reopenIntroductions(visit.ctx, decision);
  },
  refusals,
  back: () => `${queuePath}?annule`,
});

interface Selection {
  readonly rows: readonly Introduction[];
  /** Changes with the requests or their recipients. */
  readonly version: string;
}

/** POST /territoire/mises-en-relation/selection/decision */
export const decisionForm: DeclaredForm<Selection> = declareForm<
  Selection,
  keyof typeof refusals,
  { id: string; hasSkipped: boolean }
>({
  load: async (request) => {
    const visit = await withSelection(request);
    const rows = (await selectedRows(visit, await introductionList(visit))).filter(
      (row) => row.state === 'waiting',
    );
    const all = [...(await recipientsOf(visit.ctx, rows)).values()].flat();
    return { rows, version: sha256([...rows.map((row) => row.id), ...all.map((one) => one.email)].join()) };
  },
  form: ({ lang, path }) => ({
    path,
    questions: [{ kind: 'long', name: 'note', label: submissionWords.reason[lang] }],
    button: [],
  }),
  act: async (visit, { rows, version }, { form, once }) => {
    const read = new FormReader(form);
    const note = read.result(read.has('note') ? read.text('note', 2000) : '');
    if (!note.ok) return note;
    if (rows.length > 0 && (form.text('seen') || version) !== version) return refuse('SELECTION_CHANGED');
    return decideIntroductions(visit.ctx, {
      state: form.text('act') === 'decline' ? 'declined' : 'forwarded',
      ids: new Set(rows.map((row) => row.id)),
      contactId: form.text('contact') || null,
      note: read.has('silent') ? null : note.value,
      canMail: visit.site.mail !== 'none',
      signature: await signatureOf(visit),
      forwardSignature: (await signatureOf(visit, { withAddress: false })).fr,
      once,
    });
  },
  refusals,
  back: () => queuePath,
  next: ({ id, hasSkipped }) => `${queuePath}?decision=${id}${hasSkipped ? '&sans-contact' : ''}`,
});
