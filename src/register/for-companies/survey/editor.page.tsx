import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Item } from '#kit/questionnaire/definition.ts';
import { checked } from '#kit/questionnaire/editor/edits.ts';
import { editorRefusals } from '#kit/questionnaire/editor/messages.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { ownFields } from '#register/actors/fields/queries.ts';
import { editQuestions } from './campaign.actions.ts';
import { loadCampaign } from './campaign.page.tsx';
import { campaignPath, surveysPath } from './campaign.rules.ts';
import { questionsUnlikeColumns, withColumnChoices } from './columns.rules.ts';
import { campaignWords, surveyRefusals } from './messages.ts';
import { valueKey } from './own-questions.rules.ts';
import { isAnswered, readCampaigns } from './queries.ts';
import type { Campaign } from './questions.rules.ts';

interface Linking {
  readonly campaign: Campaign;
  readonly columns: readonly Field[];
  /** Those that can fill a column. */
  readonly items: readonly Item[];
}

async function load(visit: Visit): Promise<Linking> {
  const campaign = await loadCampaign(visit);
  const items = campaign.questionnaire.items.filter((one) => one.kind === 'question');
  return { campaign, items, columns: await ownFields(visit.ctx) };
}

const columnsForm = declareForm<Linking, string, unknown>({
  load,
  refusals: { ...editorRefusals, ...surveyRefusals },
  form: ({ lang }, { campaign, columns, items }) => {
    const w = inLang(campaignWords, lang);
    const choices = columns.map((one) => ({ value: one.key, label: one.label[lang] }));
    return {
      path: campaignPath(campaign, 'questionnaire'),
      hidden: { act: 'columns' },
      folded: w.column,
      intro: w.columnHint,
      saved: Object.fromEntries(campaign.questions.map(({ key, column }) => [key, column])),
      questions: items.map((item) => ({
        kind: 'choice',
        name: valueKey(item),
        label: item.label[lang],
        choices,
        prompt: w.noColumn,
        optional: true,
      })),
      button: w.save,
    };
  },
  act: async ({ ctx, lang }, { campaign, columns, items }, sent) => {
    const links = items
      .map(valueKey)
      .map((key) => ({ key, column: columns.find((one) => one.key === sent.form.text(key))?.key ?? null }));
    const twice = links.find(
      ({ column }, rank) => column !== null && links.findIndex((one) => one.column === column) < rank,
    );
    return twice
      ? refuse({ field: twice.key, code: 'COLUMN_TWICE' })
      : editQuestions(
          ctx,
          campaign.id,
          sent,
          (current, hasAnswers) =>
            checked(current, withColumnChoices(current, links, columns, hasAnswers), [], lang),
          links,
        );
  },
  back: (_, { campaign }) => campaignPath(campaign, 'questionnaire'),
});

const editor = questionnaireEditor({
  refusals: surveyRefusals,
  load: async (visit) => {
    const linking = await load(visit);
    const { campaign, columns, items } = linking;
    const w = inLang(campaignWords, visit.lang);
    const unlike = questionsUnlikeColumns(campaign.questionnaire, campaign.questions, columns);
    return {
      campaign,
      path: campaignPath(campaign, 'questionnaire'),
      name: campaign.title,
      crumbs: [
        { path: surveysPath, label: w.title },
        { path: campaignPath(campaign, 'invitations'), label: campaign.title },
      ],
      intro: w.questionsHint,
      settings: columns.length > 0 && items.length > 0 && (
        <>
          {unlike.map(({ key, label }) => (
            <Notice key={key} kind="warning" text={w.unlikeColumn(label[visit.lang])} />
          ))}
          <columnsForm.Form visit={visit} thing={linking} />
        </>
      ),
      questionnaire: campaign.questionnaire,
      isAnswered: await isAnswered(visit.ctx, campaign.id),
      keepsAnswered: true,
      ownFields: [],
      withoutFiles: true,
      withoutEligibility: true,
    };
  },
  save: ({ ctx }, { campaign }, sent, edit) => editQuestions(ctx, campaign.id, sent, edit),
  sources: async ({ ctx }, { campaign }) =>
    (await readCampaigns(ctx))
      .filter(({ id }) => id !== campaign.id)
      .map(({ id, title, questionnaire }) => ({ id, name: title, questionnaire })),
});

/** /territoire/enquetes/:id/questionnaire */
export const editorScreens: ActScreens = {
  ...editor,
  post: byField('act', { columns: columnsForm.postOn(editor.show), '': editor.post }),
};
