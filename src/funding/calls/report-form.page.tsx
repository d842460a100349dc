import { actionContextOf } from '#kit/context/action-context.ts';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { emptyQuestionnaire } from '#kit/questionnaire/definition.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { siretFacts } from '#register/public.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import type { Call } from '../model/call.rules.ts';
import { callPath } from '../model/paths.rules.ts';
import { measureNames, measures, measuresAsked } from '../model/results.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { callCrumbs } from './call.component.tsx';
import { reportFormWords as w } from './messages.ts';
import { editReportForm } from './report-form.actions.ts';
import { mayHaveReports } from './report-form.queries.ts';
import { managedCall } from './versions.page.ts';

const pathOf = (call: Call): string => `${callPath(call)}/rapport`;

const indicators = declareForm<Call, string, unknown>({
  refusals: fundingRefusals,
  load: managedCall,
  form: ({ lang }, call) => ({
    path: pathOf(call),
    hidden: { act: 'indicators' },
    folded: w.indicators[lang],
    saved: { measures: measuresAsked(call) },
    questions: [
      {
        kind: 'ticks',
        name: 'measures',
        label: w.indicators[lang],
        hint: w.indicatorsHint[lang],
        optional: true,
        choices: measureNames.map((value) => ({ value, label: measures[value].name[lang] })),
      },
    ],
    button: w.save[lang],
  }),
  act: (visit, call, sent) =>
    editReportForm(actionContextOf(visit), call, sent, {
      measures: measureNames.filter((name) => sent.form.all('measures').includes(name)),
    }),
  back: (_, call) => pathOf(call),
});

const editor = questionnaireEditor({
  refusals: fundingRefusals,
  load: async (visit) => {
    const call = await managedCall(visit);
    return {
      call,
      path: pathOf(call),
      name: `${call.title[visit.lang]} – ${w.title[visit.lang]}`,
      crumbs: callCrumbs(visit.lang, call),
      intro: w.intro[visit.lang],
      settings: <indicators.Form visit={visit} thing={call} />,
      questionnaire: call.reportForm?.questionnaire ?? emptyQuestionnaire,
      isAnswered: await mayHaveReports(visit.ctx, call.id),
      ownFields: [],
      withoutEligibility: true,
    };
  },
  save: (visit, { call }, sent, edit) => editReportForm(actionContextOf(visit), call, sent, { edit }),
  sources: async (visit, { call }) =>
    (await publishedCalls(visit.ctx)).flatMap(({ id, title, reportForm, envelope }) =>
      reportForm && id !== call.id && manages(actionContextOf(visit), envelope)
        ? [{ id, name: title[visit.lang], questionnaire: reportForm.questionnaire }]
        : [],
    ),
  lookUp: siretFacts,
});

/** /financements/appels/:slug/rapport */
export const reportFormScreens: ActScreens = {
  ...editor,
  post: byField('act', { indicators: indicators.postOn(editor.show), '': editor.post }),
};
