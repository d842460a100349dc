import { inLang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { QuestionsView } from '#kit/questionnaire/reading/questions-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { fundingCrumb } from '../core/layout.component.tsx';
import { findEnvelope } from '../ledger/envelopes.queries.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import { callPath, draftQuestionnairePath, envelopePath } from '../model/paths.rules.ts';
import { manages } from '../model/rights.rules.ts';
import { publishCall } from './actions.ts';
import { legalThreshold } from './ceilings.rules.ts';
import { deleteCallDraft, saveCallDraft } from './drafts.actions.ts';
import { CallDrafts } from './drafts.component.tsx';
import { callDraftWords, callDraftRefusals as refusals } from './drafts.messages.ts';
import { type CallDraft, managedDrafts } from './drafts.queries.ts';
import { callValues } from './form.rules.ts';
import { callWords } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import { callQuestions } from './questions.component.ts';

interface Preparing {
  readonly envelope: Envelope;
  readonly drafts: readonly CallDraft[];
  /** The draft that the form names. In a form that was sent, it may be gone: the action says so. */
  readonly id: string | null;
  readonly draft: CallDraft | undefined;
}

async function load(visit: Visit): Promise<Preparing> {
  const hand = actionContextOf(visit);
  const envelope = found(await findEnvelope(visit.ctx, visit.params['slug']));
  if (!manages(hand, envelope)) throw new Stop('FORBIDDEN');
  const isSent = visit.request.method === 'POST';
  const id = (isSent ? (await visit.form()).text('draft') : visit.url.searchParams.get('brouillon')) || null;
  const drafts = (await managedDrafts(hand)).filter((one) => one.envelope.id === envelope.id);
  const draft = drafts.find((one) => one.id === id);
  if (id !== null && !draft && !isSent) throw new Stop('NOT_FOUND');
  return { envelope, drafts, id, draft };
}

const deletion = declareForm<Preparing, string, unknown>({
  load,
  refusals,
  form: ({ lang, path }, { id }) => ({
    path,
    hidden: { act: 'delete', draft: id ?? '' },
    folded: callDraftWords.delete[lang],
    intro: callDraftWords.deleteWarning[lang],
    button: { label: callDraftWords.deleteNow[lang], kind: 'danger' },
  }),
  act: (visit, { envelope, id }, sent) =>
    deleteCallDraft(actionContextOf(visit), { envelope, id: id ?? '' }, sent),
  back: (_, { envelope }) => envelopePath(envelope),
});

const screens = actScreens<Preparing, string, string>({
  refusals,
  load,
  page: (visit, preparing) => {
    const { envelope, drafts, id, draft } = preparing;
    const { lang } = visit;
    const w = inLang(callDraftWords, lang);
    return {
      title: callWords.publish[lang],
      lead: callWords.publishLead[lang],
      crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: envelope.name[lang] }],
      before: draft ? (
        <Notice kind="info" title={w.draft} text={w.isPrivate}>
          <p>
            <a href={visit.href(draftQuestionnairePath(draft.id))}>{w.editQuestionnaire}</a>
          </p>
        </Notice>
      ) : (
        <CallDrafts visit={visit} drafts={drafts} />
      ),
      hidden: id === null ? undefined : { draft: id },
      saved: draft && callValues(draft.call),
      values: draft
        ? undefined
        : {
            opensOn: actionContextOf(visit).today,
            threshold: String(legalThreshold.cents / 100),
            operator: legalThreshold.operator,
          },
      intro: draft ? undefined : callWords.questionsNext[lang],
      questions: callQuestions(lang),
      button: [
        { label: callWords.publish[lang] },
        { label: w.save, kind: 'secondary', name: 'act', value: 'draft' },
      ],
      after: draft && (
        <>
          <QuestionsView
            lang={lang}
            questionnaire={draft.questionnaire}
            ownFields={ownFieldsOf(draft.call.rules)}
          />
          <deletion.Form visit={visit} thing={preparing} />
        </>
      ),
    };
  },
  act: async (visit, { envelope, id }, sent) => {
    const hand = actionContextOf(visit);
    if (sent.form.text('act') === 'draft') {
      const saved = await saveCallDraft(hand, envelope, id, sent);
      return saved.ok ? ok(draftQuestionnairePath(saved.value)) : saved;
    }
    const published = await publishCall(hand, envelope, sent, id);
    return published.ok ? ok(callPath(published.value)) : published;
  },
  next: (path) => path,
});

/** /financements/enveloppes/:slug/appel: a new call, or with `?brouillon=` one that is not published yet. */
export const callForm: ActScreens = {
  ...screens,
  post: byField('act', { delete: deletion.postOn(screens.show), '': screens.post }),
};
