import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { exportedColumns } from '#kit/lists/exported-columns.ts';
import { fieldColumn } from '#kit/lists/field-column.ts';
import type { DataColumn, List } from '#kit/lists/list.ts';
import { listView } from '#kit/lists/list-view.tsx';
import { selectedRows, withSelection } from '#kit/lists/rows.ts';
import { stateChoices } from '#kit/lists/states.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { type OpenPanel, withPanel } from '#register/actors/core/panel.page.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { actorFields } from '#register/actors/fields/queries.ts';
import { needFields } from '#register/actors/needs/cells.rules.ts';
import { contactRefusals, contactWords } from '#register/community/contacts/messages.ts';
import { allValues } from './answer.rules.ts';
import { campaignFrame, loadCampaign } from './campaign.page.tsx';
import { campaignPath } from './campaign.rules.ts';
import { comparison, originalTexts } from './comparison.component.tsx';
import { decideAnswers, takenAnswers, undoDecision, versionOf } from './decisions.actions.ts';
import { answerExportNames } from './export-names.rules.ts';
import {
  answerMeanings,
  answerStates,
  answerWords,
  invitationWords,
  questionnaireWords,
  surveyRefusals,
} from './messages.ts';
import { type Answer, awaitsDecision, findDecision, readAnswers } from './queries.ts';
import {
  type Campaign,
  figureFields,
  isAmount,
  profileFields,
  questionFields,
  surveyFields,
  tableKeys,
} from './questions.rules.ts';

function valueColumn(field: Field, lang: Lang, exportOnly: boolean): DataColumn<Answer> {
  const { key } = field;
  const typed = isAmount(key) ? ({ ...field, type: 'amount' } as const) : field;
  const column = fieldColumn(typed, lang, (row: Answer) => row.confidential[key] ?? row.answers[key] ?? null);
  return { ...column, exportOnly, filter: false };
}

function exportHeading(field: Field, lang: Lang): string {
  const column = valueColumn(field, lang, true);
  return exportedColumns([column], answerExportNames, lang)[0]?.head ?? column.head;
}

function headings(fields: readonly Field[], values: object, lang: Lang): string[] {
  return fields.filter(({ key }) => key in values).map((one) => exportHeading(one, lang));
}

/** The layer comes last in an export, after the columns of earlier releases. */
function profileColumn(field: Field, lang: Lang): DataColumn<Answer> {
  const column = valueColumn(field, lang, true);
  const { key, exportName } = field;
  return key === 'layer' && exportName ? { ...column, exportName: { ...exportName, isLast: true } } : column;
}

function tableColumn(field: Field, lang: Lang): DataColumn<Answer> {
  const { key } = field;
  const value = (row: Answer): string | null =>
    field.show(row.confidential[key] ?? row.answers[key] ?? null, lang) || null;
  return { type: 'text', id: key, head: field.label[lang], value, exportOnly: true };
}

export async function answerList(
  visit: Visit,
  campaign: Campaign,
): Promise<List<Answer> & { readonly rows: readonly Answer[] }> {
  const { ctx, lang, href } = visit;
  const w = inLang(answerWords, lang);
  const path = campaignPath(campaign, 'reponses');
  const profile = profileFields(await actorFields(ctx));
  const asked = surveyFields(campaign);
  const labels = (fields: readonly Field[], values: object): string[] =>
    fields.filter(({ key }) => key in values).map((one) => one.label[lang]);
  const changes = (row: Answer): string[] => [
    ...labels([...profile, ...needFields], allValues(row)),
    ...(row.logo ? [questionnaireWords.logo[lang]] : []),
  ];
  return {
    path,
    title: w.title,
    fileName: `enquete-${campaign.year}`,
    exportNames: answerExportNames,
    count: w.count,
    rows: await readAnswers(ctx, campaign.id),
    key: (row) => row.id,
    name: (row) => `${row.actorName} ${row.name ?? ''}`,
    columns: [
      {
        id: 'organisation',
        head: contactWords.organisation[lang],
        type: 'text',
        value: (row) => row.actorName,
        cell: (row) => <a href={href(`${path}/detail/${row.id}`)}>{row.actorName}</a>,
      },
      {
        id: 'etat',
        head: invitationWords.state[lang],
        type: 'choice',
        filter: true,
        choices: stateChoices(inLang(answerStates, lang), answerMeanings),
        value: (row) => row.state,
      },
      { id: 'auteur', head: w.author, type: 'text', value: (row) => row.name },
      {
        id: 'courriel',
        head: contactWords.email[lang],
        type: 'text',
        exportOnly: true,
        value: (row) => row.email,
      },
      { id: 'date', head: w.date, type: 'date', exportOnly: true, value: (row) => civilDay(row.at) },
      ...figureFields(campaign).map((field) => valueColumn(field, lang, false)),
      ...questionFields(campaign).map((field) =>
        tableKeys(campaign).includes(field.key) ? tableColumn(field, lang) : valueColumn(field, lang, false),
      ),
      {
        id: 'confidentiel',
        head: questionnaireWords.confidential[lang],
        type: 'text',
        value: (row) => labels(asked, row.confidential).join(', ') || null,
        exported: (row) => headings(asked, row.confidential, lang).join(', ') || null,
      },
      {
        id: 'fiche',
        head: w.changed,
        type: 'text',
        value: (row) => changes(row).join(', ') || null,
        exported: (row) =>
          [
            ...headings([...profile, ...needFields], allValues(row), lang),
            ...(row.logo ? [answerExportNames.fiche.values.logo[lang]] : []),
          ].join(', ') || null,
      },
      ...profile.map((field) => profileColumn(field, lang)),
      {
        id: 'corrections',
        head: w.originals,
        type: 'text',
        exportOnly: true,
        value: (row) =>
          [...originalTexts([...profile, ...asked], row, lang)]
            .map(([field, text]) => `${exportHeading(field, lang)} = ${text}`)
            .join(' | ') || null,
      },
      ...needFields.map((field) => ({ ...tableColumn(field, lang), exportName: field.exportName })),
    ],
    empty: { title: w.empty, text: w.emptyHint },
    actions: [{ path: `${path}/decision`, label: w.decide }],
  };
}

export async function loadAnswerList(visit: Visit): Promise<List<Answer>> {
  return answerList(visit, await loadCampaign(visit));
}

interface Undoing {
  readonly campaign: Campaign;
  readonly id: string;
  /** How many answers the decision covers, for the button. */
  readonly count?: number;
}

/** POST /territoire/enquetes/:id/reponses/annulation */
export const undoForm: DeclaredForm<Undoing> = declareForm({
  load: async (visit: Visit): Promise<Undoing> => ({
    campaign: await loadCampaign(visit),
    id: (await visit.form()).text('decision'),
  }),
  form: ({ lang }, { campaign, id, count = 1 }) => ({
    path: campaignPath(campaign, 'reponses/annulation'),
    hidden: { decision: id },
    button: {
      label: count > 1 ? answerWords.undoAll[lang](count) : answerWords.undo[lang],
      kind: 'secondary',
    },
  }),
  act: (visit, { campaign, id }) => undoDecision(visit, campaign.id, id),
  refusals: surveyRefusals,
  back: (_, { campaign, id }) => campaignPath(campaign, `reponses?decision=${id}`),
});

async function decisionNotice(visit: Visit, campaign: Campaign, id: string | null): Promise<VNode | null> {
  const w = inLang(answerWords, visit.lang);
  const decision = id === null ? null : await findDecision(visit.ctx, campaign.id, id);
  if (!decision) return null;
  if (decision.isUndone) return <Notice kind="success" text={w.undone} />;
  return (
    <Notice kind="success">
      <div class="row">
        <p>{w[decision.verdict](decision.count)}</p>
        <undoForm.Form visit={visit} thing={{ campaign, id: decision.id, count: decision.count }} />
      </div>
    </Notice>
  );
}

/** GET /territoire/enquetes/:id/reponses */
export const showAnswers = async (visit: Visit, open?: OpenPanel): Promise<Response> => {
  const w = inLang(answerWords, visit.lang);
  const campaign = await loadCampaign(visit);
  const list = await answerList(visit, campaign);
  const waiting = new Set(
    list.rows.filter((row) => row.state === 'waiting' && row.isListed).map((row) => row.actorId),
  );
  const several = new Set(
    list.rows
      .filter((row) => row.state === 'replaced' && waiting.has(row.actorId))
      .map((row) => row.actorName),
  );
  return page(visit, {
    ...(await campaignFrame(visit, campaign)),
    actions: [
      waiting.size > 0 && {
        path: `${list.path}/decision?selection=tout&etat=waiting`,
        label: w.reviewAll,
        main: true,
      },
    ],
    notice: several.size > 0 && { kind: 'info', text: w.several([...several].join(', ')) },
    body: (
      <>
        {await decisionNotice(visit, campaign, visit.url.searchParams.get('decision'))}
        {await listView(visit, withPanel(list, open))}
      </>
    ),
  });
};

/** GET /territoire/enquetes/:id/reponses/detail/:answer */
export const showAnswer: Screen = async (visit) => {
  const { ctx, lang, params } = visit;
  const campaign = await loadCampaign(visit);
  const answer = found((await readAnswers(ctx, campaign.id)).find((one) => one.id === params['answer']));
  const path = campaignPath(campaign, 'reponses');
  return page(visit, {
    title: answer.actorName,
    heading: { lead: answerStates[answer.state][lang] },
    crumbs: [{ path, label: campaign.title }],
    actions: [
      awaitsDecision(answer) && {
        path: `${path}/decision?ligne=${answer.id}`,
        label: answerWords.decide[lang],
        main: true,
      },
    ],
    body: (
      <>
        {await decisionNotice(visit, campaign, answer.decisionId)}
        {(await comparison(visit, campaign, [answer])).tables}
      </>
    ),
  });
};

/** /territoire/enquetes/:id/reponses/decision */
export const decisionForm: ActScreens = actScreens({
  load: async (request: Visit) => {
    const visit = await withSelection(request);
    const campaign = await loadCampaign(visit);
    const rows = await selectedRows(visit, await answerList(visit, campaign));
    const taken = takenAnswers(rows);
    return {
      campaign,
      rows,
      taken,
      list: visit.url.search,
      ...(await comparison(visit, campaign, taken)),
    };
  },
  page: ({ lang }, { campaign, rows, taken, list, tables, jumps, newer }) => {
    const w = inLang(answerWords, lang);
    return {
      kicker: w.count(taken.length),
      title: w.decide,
      lead: w.decideLead,
      crumbs: [{ path: campaignPath(campaign, 'reponses'), label: campaign.title }],
      closed: taken.length === 0 ? surveyRefusals.NOTHING_TO_DECIDE[lang] : null,
      notice: newer !== false && { kind: 'info', text: newer },
      before: jumps.length > 0 && <Notice kind="warning" text={w.jumps(jumps.join(', '))} />,
      hidden: { list, seen: versionOf(rows) },
      button: [{ label: w.accept }, { label: w.refuse, kind: 'secondary', name: 'act', value: 'refuse' }],
      after: tables,
    };
  },
  act: (visit, { campaign, rows }, { form, once }) =>
    decideAnswers(visit, {
      campaignId: campaign.id,
      verdict: form.text('act') === 'refuse' ? 'refused' : 'accepted',
      ids: new Set(rows.map((row) => row.id)),
      seen: form.text('seen'),
      once,
    }),
  refusals: { ...contactRefusals, ...surveyRefusals },
  reloads: true,
  next: (id, _, { campaign }) => campaignPath(campaign, `reponses?decision=${id}`),
});
