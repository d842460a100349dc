import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { unitFacts } from '#sirene/public.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { callPath } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { callCrumbs } from './call.component.tsx';
import { callWords } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import { editQuestionnaire, publishQuestionnaire } from './questionnaire.actions.ts';
import { managedCall } from './versions.page.ts';
import { workingCopy } from './versions.queries.ts';

/** /financements/appels/:slug/questionnaire */
export const questionnaireScreens: ActScreens = questionnaireEditor({
  refusals: fundingRefusals,
  load: async (visit) => {
    const call = await managedCall(visit);
    return {
      call,
      path: `${callPath(call)}/questionnaire`,
      name: call.title[visit.lang],
      crumbs: callCrumbs(visit.lang, call),
      intro: callWords.alreadyAsked[visit.lang],
      questionnaire: await workingCopy(visit.ctx, call),
      published: questionnaireOf(call.rules),
      ownFields: ownFieldsOf(call.rules),
    };
  },
  save: (visit, { call }, sent, edit) => editQuestionnaire(actionContextOf(visit), call, sent, edit),
  sources: async ({ ctx, lang }, { call }) =>
    (await publishedCalls(ctx))
      .filter(({ id }) => id !== call.id)
      .map(({ id, title, rules }) => ({ id, name: title[lang], questionnaire: questionnaireOf(rules) })),
  lookUp: ({ ctx, lang }, siret) => unitFacts(ctx, siret, lang),
  publication: {
    form: ({ lang }) => {
      const w = inLang(callWords, lang);
      return {
        intro: w.questionnaireLead,
        values: { reason: w.questionnaireReason },
        questions: [{ kind: 'text', name: 'reason', label: w.reason, hint: w.reasonHint }],
      };
    },
    act: (visit, { call }, sent, finish) => publishQuestionnaire(actionContextOf(visit), call, sent, finish),
    next: ({ call }) => `${callPath(call)}?fait=version`,
  },
});
