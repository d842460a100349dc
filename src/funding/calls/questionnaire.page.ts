import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CopySource } from '#kit/questionnaire/editor/owner.ts';
import { questionnaireEditor } from '#kit/questionnaire/editor/screens.tsx';
import { siretFacts } from '#register/public.ts';
import { fundingCrumb } from '../core/layout.component.tsx';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { publishedCalls } from '../ledger/envelopes.queries.ts';
import { callDraftPath, callPath, draftQuestionnairePath, draftSlugPrefix } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { callCrumbs } from './call.component.tsx';
import { editDraftQuestionnaire } from './drafts.actions.ts';
import { callDraftRefusals, callDraftWords } from './drafts.messages.ts';
import { managedDrafts } from './drafts.queries.ts';
import { toWaiting } from './mailed.component.ts';
import { callWords } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import { editQuestionnaire, publishQuestionnaire } from './questionnaire.actions.ts';
import { managedCall } from './versions.page.ts';
import { workingCopy } from './versions.queries.ts';

async function otherCalls({ ctx, lang }: Visit, ownId: string): Promise<CopySource[]> {
  return (await publishedCalls(ctx))
    .filter(({ id }) => id !== ownId)
    .map(({ id, title, rules }) => ({ id, name: title[lang], questionnaire: questionnaireOf(rules) }));
}

/** Each change applies at once: the questionnaire is published with its call. */
const ofDraft = questionnaireEditor({
  refusals: callDraftRefusals,
  load: async (visit) => {
    const { lang, params } = visit;
    const drafts = await managedDrafts(actionContextOf(visit));
    const draft = found(drafts.find(({ id }) => draftSlugPrefix + id === params['slug']));
    const name = draft.call.title[lang];
    return {
      draft,
      path: draftQuestionnairePath(draft.id),
      name,
      crumbs: [fundingCrumb(lang), { path: callDraftPath(draft), label: name }],
      actions: [{ path: callDraftPath(draft), label: callDraftWords.finish[lang] }],
      intro: callWords.alreadyAsked[lang],
      questionnaire: draft.questionnaire,
      ownFields: ownFieldsOf(draft.call.rules),
      hasJury: true,
      hasCompanies: true,
    };
  },
  save: (visit, { draft }, sent, edit) => editDraftQuestionnaire(actionContextOf(visit), draft, sent, edit),
  sources: (visit, { draft }) => otherCalls(visit, draft.id),
  lookUp: siretFacts,
});

const ofPublishedCall = questionnaireEditor({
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
      hasJury: true,
      hasCompanies: true,
    };
  },
  save: (visit, { call }, sent, edit) => editQuestionnaire(actionContextOf(visit), call, sent, edit),
  sources: (visit, { call }) => otherCalls(visit, call.id),
  lookUp: siretFacts,
  publication: {
    form: (visit, { call }) => {
      const w = inLang(callWords, visit.lang);
      return {
        mails: () => toWaiting(visit, call),
        intro: w.questionnaireLead,
        values: { reason: w.questionnaireReason },
        questions: [{ kind: 'text', name: 'reason', label: w.reason, hint: w.reasonHint }],
      };
    },
    act: (visit, { call }, sent, finish) => publishQuestionnaire(actionContextOf(visit), call, sent, finish),
    next: ({ call }) => `${callPath(call)}?fait=version`,
  },
});

function editorAt({ params }: Visit): ActScreens {
  return params['slug']?.startsWith(draftSlugPrefix) ? ofDraft : ofPublishedCall;
}

/** /financements/appels/:slug/questionnaire */
export const questionnaireScreens: ActScreens = {
  upload: false,
  show: (visit) => editorAt(visit).show(visit),
  post: (visit) => editorAt(visit).post(visit),
};
