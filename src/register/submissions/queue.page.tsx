import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import type { Screen, Visit } from '#kit/http/visit.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { signatureOf } from '#people/parts.tsx';
import { nameKey } from '../actors/name-index.rules.ts';
import { contactWords } from '../contacts/messages.ts';
import { territoryUrl } from '../core/territory.page.ts';
import { answerStates, answerWords, invitationWords } from '../survey/messages.ts';
import { actingOf } from '../table/change.actions.ts';
import { decideSubmissions, undoSubmissions, versionOf } from './decisions.actions.ts';
import { publicPath, queuePath, refusals } from './form.page.tsx';
import { submissionWords } from './messages.ts';
import { likelyDuplicates, readSubmissions, type Submission, submissionFields } from './queries.ts';

interface SubmissionList extends List<Submission> {
  readonly rows: readonly Submission[];
  readonly duplicates: (row: Submission) => VNode;
  /** The values of its profile, on one line. */
  readonly summary: (row: Submission) => string;
}

async function duplicatesCell(
  { ctx, lang, href }: Visit,
  rows: readonly Submission[],
): Promise<SubmissionList['duplicates']> {
  const w = inLang(submissionWords, lang);
  const likely = await likelyDuplicates(ctx, rows);
  const namesakes = Map.groupBy(
    rows.filter((row) => row.state === 'waiting'),
    (row) => nameKey(row.company),
  );
  return (row) => {
    if (row.state !== 'waiting') return <span />;
    if (row.actor) return <span>{w.attached(row.actor.name)}</span>;
    const found = (likely.get(row.id) ?? []).map(({ id, slug, name, state }) => (
      <a key={id} href={href(state === 'listed' ? `/acteurs/${slug}` : '/territoire/archives')}>
        {name}
      </a>
    ));
    const all = (namesakes.get(nameKey(row.company))?.length ?? 0) > 1 ? [...found, w.otherRequest] : found;
    return <span>{all.flatMap((one, rank) => (rank > 0 ? [', ', one] : [one]))}</span>;
  };
}

export async function submissionList(visit: Visit): Promise<SubmissionList> {
  const { ctx, lang, href } = visit;
  actingOf(visit);
  const w = inLang(submissionWords, lang);
  const rows = await readSubmissions(ctx);
  const duplicates = await duplicatesCell(visit, rows);
  const fields = (await submissionFields(ctx)).filter((one) => one.key !== 'name');
  const columns = fields.map(
    (field): DataColumn<Submission> => ({
      id: field.key,
      head: field.label[lang],
      type: 'text',
      exportOnly: field.key !== 'commune',
      value: (row) => field.show(row.profile[field.key] ?? null, lang) || null,
    }),
  );
  const link = ({ id, state, company, actor }: Submission): VNode | string =>
    state === 'waiting' || actor ? (
      <a href={href(state === 'waiting' ? `${queuePath}/${id}` : `/acteurs/${actor?.slug}`)}>{company}</a>
    ) : (
      company
    );
  const states = choicesOf(inLang(answerStates, lang), ['waiting', 'accepted', 'refused']);
  return {
    path: queuePath,
    title: w.title,
    fileName: 'demandes-ajout',
    count: w.count,
    rows,
    duplicates,
    summary: (row) => columns.flatMap((one) => one.value(row) ?? []).join(' · '),
    key: (row) => row.id,
    name: (row) => row.company,
    columns: [
      {
        id: 'organisation',
        head: contactWords.organisation[lang],
        type: 'text',
        value: (row) => row.company,
        cell: link,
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
        choices: states,
        value: (row) => row.state,
      },
      { type: 'links', head: w.duplicates, cell: duplicates },
    ],
    empty: { title: w.empty, text: w.emptyHint },
    actions: [{ path: `${queuePath}/selection/decision`, label: answerWords.decide[lang] }],
  };
}

/** POST /territoire/demandes/annulation */
export const undoForm: DeclaredForm<string> = declareForm({
  load: async (visit: Visit) => (await visit.form()).text('decision'),
  form: ({ lang }, decision) => ({
    path: `${queuePath}/annulation`,
    hidden: { decision },
    button: { label: answerWords.undo[lang], kind: 'secondary' },
  }),
  act: (visit, decision) => undoSubmissions(visit, decision),
  refusals,
  back: () => `${queuePath}?annule`,
});

/** GET /territoire/demandes. It offers to undo the decision in the address. */
export const showSubmissions: Screen = async (visit) => {
  const w = inLang(submissionWords, visit.lang);
  const query = visit.url.searchParams;
  const list = await submissionList(visit);
  const decision = query.get('decision') ?? '';
  const decided = list.rows.filter((row) => row.undo?.decision === decision);
  return page(visit, {
    title: w.title,
    heading: { lead: w.queueLead },
    actions: [{ path: publicPath, label: w.openForm }],
    notice: query.has('annule')
      ? { kind: 'success', text: w.undone }
      : query.has('doublons') && { kind: 'warning', text: w.skipped },
    body: (
      <>
        {decided.length > 0 && (
          <Notice kind="success">
            <div class="row">
              <p>{(decided[0]?.state === 'accepted' ? w.accepted : w.refused)(decided.length)}</p>
              <undoForm.Form visit={visit} thing={decision} />
            </div>
          </Notice>
        )}
        {await listView(visit, list)}
      </>
    ),
  });
};

/** /territoire/demandes/selection/decision */
export const decisionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const list = await submissionList(visit);
    const rows = (await selectedRows(visit, list)).filter((row) => row.state === 'waiting');
    return { list, rows, query: visit.url.search };
  },
  page: ({ lang, site }, { list, rows, query }) => {
    const w = inLang(submissionWords, lang);
    const { decide, accept, refuse } = inLang(answerWords, lang);
    return {
      title: decide,
      lead: w.decideLead,
      crumbs: [{ path: queuePath, label: w.title }],
      closed: rows.length === 0 ? refusals.NOTHING_TO_DECIDE[lang] : null,
      before: (
        <>
          {site.mail === 'none' && <Notice kind="info" text={w.noMail} />}
          <DataTable
            caption={w.count(rows.length)}
            rows={rows}
            columns={[
              { head: contactWords.organisation[lang], cell: (row) => row.company },
              { head: w.profile, cell: list.summary, text: true },
              { head: w.author, cell: (row) => `${row.name} (${row.email})`, text: true },
              { head: w.duplicates, cell: list.duplicates, text: true },
            ]}
          />
        </>
      ),
      hidden: { list: query, seen: versionOf(rows) },
      questions: [{ kind: 'long', name: 'message', label: w.reason, optional: true, maxlength: 2000 }],
      button: [{ label: accept }, { label: refuse, kind: 'secondary', name: 'act', value: 'refuse' }],
    };
  },
  act: async (visit, { rows }, { form, once }) => {
    const reader = new FormReader(form);
    const message = reader.result(reader.has('message') ? reader.text('message', 2000) : '');
    if (!message.ok) return message;
    return decideSubmissions(visit, {
      verdict: form.text('act') === 'refuse' ? 'refused' : 'accepted',
      ids: new Set(rows.map((row) => row.id)),
      seen: form.text('seen'),
      message: message.value,
      signature: await signatureOf(visit),
      territoryUrl: territoryUrl(visit),
      once,
    });
  },
  refusals,
  reloads: true,
  next: ({ id, hasSkipped }) => `${queuePath}?decision=${id}${hasSkipped ? '&doublons' : ''}`,
});
