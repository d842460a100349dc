import { callTabs, StartingForms } from '#intake/parts.tsx';
import { gridIn, gridToCopy, readyGrid } from '#jury/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { hiddenField } from '#kit/fields/field-form.ts';
import { type ActPage, actScreens } from '#kit/forms/act-screens.tsx';
import { byField, declareForm } from '#kit/forms/declare-form.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { QuestionsView } from '#kit/questionnaire/reading/questions-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { fundingCrumb } from '../core/layout.component.tsx';
import { findEnvelope, publishedCalls, readEnvelopes } from '../ledger/envelopes.queries.ts';
import { type Call, readyTrack } from '../model/call.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import {
  callDraftPath,
  callPath,
  callSubject,
  draftQuestionnairePath,
  envelopePath,
} from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { manages, withAnyMandate } from '../model/rights.rules.ts';
import { publishCall } from './actions.ts';
import { legalThreshold } from './ceilings.rules.ts';
import { deleteCallDraft, saveCallDraft } from './drafts.actions.ts';
import { CallDrafts } from './drafts.component.tsx';
import { callDraftWords, callDraftRefusals as refusals } from './drafts.messages.ts';
import { type CallDraft, type DraftForms, managedDrafts } from './drafts.queries.ts';
import { CopiedCall, EarlierCalls } from './earlier.component.tsx';
import { callValues } from './form.rules.ts';
import { callWords } from './messages.ts';
import { ownFieldsOf } from './own-fields.messages.ts';
import { callQuestions } from './questions.component.ts';
import { readyQuestionnaire } from './ready-forms.messages.ts';
import { readyCriteria } from './ready-grid.rules.ts';

interface Preparing {
  readonly envelope: Envelope;
  readonly drafts: readonly CallDraft[];
  /** The draft that the form names. In a form that was sent, it may be gone: the action says so. */
  readonly id: string | null;
  readonly draft: CallDraft | undefined;
  /** The calls of the envelopes that the person manages, and the one that a new call starts from. */
  readonly earlier: readonly Call[];
  readonly source: Call | undefined;
  readonly otherEnvelopes: readonly Envelope[];
  /** What a new call starts with: the forms of `source`, or the ready ones. */
  readonly forms: DraftForms | undefined;
}

async function startingForms(visit: Visit, source: Call | undefined): Promise<DraftForms | undefined> {
  if (source)
    return {
      questionnaire: questionnaireOf(source.rules),
      reportForm: source.reportForm,
      startingGrid: (await gridToCopy(visit.ctx, callSubject(source.id))) ?? source.startingGrid,
    };
  if (!(await hiddenField(visit, 'ready', 'modele'))) return undefined;
  return { questionnaire: readyQuestionnaire, startingGrid: readyGrid(readyCriteria, visit.lang) };
}

async function load(visit: Visit): Promise<Preparing> {
  const hand = actionContextOf(visit);
  const envelope = found(await findEnvelope(visit.ctx, visit.params['slug']));
  if (!manages(hand, envelope)) throw new Stop('FORBIDDEN');
  const isSent = visit.request.method === 'POST';
  const form = isSent ? await visit.form() : null;
  const id = (form ? form.text('draft') : visit.url.searchParams.get('brouillon')) || null;
  const drafts = (await managedDrafts(hand)).filter((one) => one.envelope.id === envelope.id);
  const draft = drafts.find((one) => one.id === id);
  if (id !== null && !draft && !isSent) throw new Stop('NOT_FOUND');
  const isOwn = (one: Envelope): boolean => withAnyMandate(hand, (other) => manages(other, one));
  const earlier = id === null ? (await publishedCalls(visit.ctx)).filter((one) => isOwn(one.envelope)) : [];
  const copied = id === null && (form ? form.text('copy') : visit.url.searchParams.get('copie'));
  const source = copied ? found(earlier.find((one) => one.slug === copied)) : undefined;
  const otherEnvelopes = source
    ? (await readEnvelopes(visit.ctx)).filter((one) => one.id !== envelope.id && isOwn(one))
    : [];
  const forms = id === null ? await startingForms(visit, source) : undefined;
  return { envelope, drafts, id, draft, earlier, source, otherEnvelopes, forms };
}

function newCallValues(today: string, lang: Lang, { source, forms }: Preparing): Record<string, string> {
  if (source) return { ...callValues(source), titleFr: '', titleEn: '', opensOn: today, closesOn: '' };
  return {
    opensOn: today,
    threshold: String(legalThreshold.cents / 100),
    operator: legalThreshold.operator,
    ...(forms && { purpose: 'project', grant: 'yes', 'track-1-name': readyTrack[lang] }),
  };
}

/** A draft's form is its overview. */
function draftFrame(lang: Lang, draft: CallDraft): Pick<ActPage, 'kicker' | 'tabs'> {
  const paths = { overview: callDraftPath(draft), questionnaire: draftQuestionnairePath(draft.id) };
  return { kicker: draft.call.title[lang], tabs: callTabs(lang, paths, 'overview') };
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
    const { envelope, drafts, id, draft, earlier, source, otherEnvelopes, forms } = preparing;
    const { lang } = visit;
    const w = inLang(callDraftWords, lang);
    return {
      title: callWords.publish[lang],
      lead: callWords.publishLead[lang],
      crumbs: [fundingCrumb(lang), { path: envelopePath(envelope), label: envelope.name[lang] }],
      ...(draft && draftFrame(lang, draft)),
      before: draft ? (
        <Notice kind="info" title={w.draft} text={w.isPrivate}>
          <p>
            <a href={visit.href(draftQuestionnairePath(draft.id))}>{w.editQuestionnaire}</a>
          </p>
        </Notice>
      ) : (
        <>
          <CallDrafts visit={visit} drafts={drafts} />
          <EarlierCalls visit={visit} envelope={envelope} calls={earlier} />
          {source && <CopiedCall visit={visit} envelope={envelope} source={source} others={otherEnvelopes} />}
          {forms && (
            <StartingForms
              lang={lang}
              questionnaire={forms.questionnaire}
              ownFields={source && ownFieldsOf(source.rules)}
              criteria={forms.startingGrid ? gridIn(forms.startingGrid, readyCriteria, lang).criteria : []}
            />
          )}
        </>
      ),
      hidden: {
        ...(id !== null && { draft: id }),
        ...(forms && (source ? { copy: source.slug } : { ready: 'yes' })),
      },
      saved: draft && callValues(draft.call),
      values: draft ? undefined : newCallValues(actionContextOf(visit).today, lang, preparing),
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
            allowsFounders={draft.call.rules.allowsFounders}
          />
          <deletion.Form visit={visit} thing={preparing} />
        </>
      ),
    };
  },
  act: async (visit, { envelope, id, forms }, sent) => {
    const hand = actionContextOf(visit);
    if (sent.form.text('act') === 'draft') {
      const saved = await saveCallDraft(hand, envelope, id, sent, forms);
      return saved.ok ? ok(draftQuestionnairePath(saved.value)) : saved;
    }
    const published = await publishCall(hand, envelope, sent, id, forms);
    return published.ok ? ok(callPath(published.value)) : published;
  },
  next: (path) => path,
});

/** /financements/enveloppes/:slug/appel: a new call, with `?modele=1` from the ready forms, with `?copie=` from an earlier call, or with `?brouillon=` one that is not published yet. */
export const callForm: ActScreens = {
  ...screens,
  post: byField('act', { delete: deletion.postOn(screens.show), '': screens.post }),
};
