import type { ComponentChildren } from 'preact';
import { offeredTemplates } from '#intake/public.ts';
import { exclusionRefusals } from '#jury/parts.tsx';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { documentTypes } from '#kit/files/file-types.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { SectionButton } from '#kit/forms/section-button.tsx';
import { fileFields } from '#kit/questionnaire/files.ts';
import { stopUnlessRecentSignIn } from '#people/public.ts';
import { incompleteAgreementNotice, partiesParts } from '../agreements/parties.component.tsx';
import { letterParties, withOwnDetails } from '../agreements/parties.queries.ts';
import { agreementLang, documentsOf, lastClauses } from '../agreements/queries.ts';
import { possibleHolders } from '../amendments/queries.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, stepDone, stepLeads, stepWords } from '../applications/messages.ts';
import { ownApplications } from '../applications/queries.ts';
import { stepTitle } from '../applications/section.component.tsx';
import type { StepAction } from '../applications/step.actions.ts';
import { UnansweredNotice } from '../applications/unanswered.component.tsx';
import { callCrumbs } from '../calls/call.component.tsx';
import { mailedByStep } from '../core/mailed.component.ts';
import { pathAfter, withNextButton } from '../core/next-file.component.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { deMinimisNotices } from '../de-minimis/notice.component.tsx';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { type Application, isAward } from '../model/application.rules.ts';
import { isOpenTo, isPaidInFull, type Step, steps } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayTake, stopUnlessMayTake } from '../model/rights.rules.ts';
import { nextWaiting } from '../model/selection.rules.ts';
import { listedStartups } from '../startups/queries.ts';
import { accountNotice } from './account.component.tsx';
import { readingOf } from './detail.page.tsx';
import { checkExclusions } from './exclusions.component.ts';
import { fundedMissions } from './missions.component.tsx';
import { reportFilling } from './report-forms.component.tsx';
import { reviewPreview } from './review-form.component.tsx';
import type { StepPage, StepReading } from './step-content.component.ts';

function wordsIn(lang: Lang) {
  const reasons: Question = { kind: 'long', name: 'reasons', label: applicationWords.reasons[lang] };
  const reference: Question = { kind: 'text', name: 'act', label: stepWords.reference[lang] };
  return { lang, w: inLang(stepWords, lang), ask: { ...entryQuestions(lang), reasons, reference } };
}

const files = {
  maxBytes: 20_000_000,
  maxCount: 20,
  allowed: documentTypes,
} as const;

const uploadingSteps: readonly Step[] = [
  'agree',
  'sendCopy',
  'recordCopy',
  'changeAccount',
  'report',
  'replyToRecovery',
];
const pdfSteps: readonly Step[] = ['propose', 'amend', 'approveAmendment'];
const issuingSteps: readonly Step[] = ['award', 'refuse', 'reissue'];
const awardingSteps: readonly Step[] = ['propose', 'award'];
const partySteps: readonly Step[] = ['award', 'reissue', 'amend'];
const signingSteps: readonly Step[] = ['agree', 'sendCopy', 'recordCopy', 'reviewCopy'];
const revisedSteps: readonly Step[] = ['report', 'review', 'correctCosts'];
/** Their author expects the other side to get a mail. */
const mailingSteps: readonly Step[] = [
  ...issuingSteps,
  'reviewCopy',
  'reopenCopy',
  'changeAccount',
  'review',
  'correctCosts',
  'decommit',
  'waiveReport',
  'reopen',
  'recover',
  'approveAmendment',
  'notifyRecovery',
  'claim',
  'abandonRecovery',
];

/** The same form for the next application that waits for this person's check. */
async function nextPathOf(hand: ActionContext, current: Application, step: Step): Promise<string | null> {
  if (step !== 'reviewCopy' && step !== 'review') return null;
  const next = nextWaiting(
    await ownApplications(hand),
    current.id,
    (one) =>
      one.call.envelope.standing === current.call.envelope.standing &&
      isOpenTo(one, step) &&
      mayTake(hand, one, step),
  );
  return next && `${applicationPath(next.id)}/${steps[step].noun}`;
}

async function noticeOf(reading: Reading, step: Step): Promise<ComponentChildren> {
  if (step === 'agree' || step === 'sendCopy') return (await partiesParts(reading)).notice;
  return awardingSteps.includes(step) && deMinimisNotices(reading);
}

/** Their forms follow what there is to read: the terms, the report or the signed copy. */
const stepsAfterReading: readonly Step[] = ['agree', 'review', 'reviewCopy', 'sendCopy', 'recordCopy'];

function leadOf(step: Step, application: Application, lang: Lang): string {
  return (step === 'report' && isPaidInFull(application) ? stepWords.reportWhenPaid : stepLeads[step])[lang];
}

type ReportParts = Pick<StepReading, 'filling' | 'startups' | 'missions'>;

async function reportParts({ visit, application }: Reading): Promise<ReportParts> {
  return {
    filling: await reportFilling(visit, application),
    startups: await listedStartups(visit.ctx, application.id),
    missions: await fundedMissions(visit, application),
  };
}

/** The form of one step: its rights, files, title and notices, around the questions that `own` gives. */
export function stepForm(
  step: Step,
  action: StepAction,
  own: (reading: StepReading, words: ReturnType<typeof wordsIn>) => StepPage,
): ActScreens {
  return actScreens({
    refusals: { ...fundingRefusals, ...exclusionRefusals },
    ...(uploadingSteps.includes(step) && { files }),
    ...(pdfSteps.includes(step) && { files: { ...files, maxCount: 1, allowed: ['pdf'] as const } }),
    load: async (visit) => {
      const reading = await readingOf(visit);
      const hand = actionContextOf(visit);
      stopUnlessMayTake(hand, reading.application, step);
      // Both steps give the account to which money goes.
      if (step === 'agree' || step === 'changeAccount')
        await stopUnlessRecentSignIn(visit, { isStrict: step === 'changeAccount' });
      return {
        ...reading,
        ...(partySteps.includes(step) && {
          application: await withOwnDetails(visit.ctx, reading.application),
        }),
        notice: await noticeOf(reading, step),
        exclusions: awardingSteps.includes(step) ? await checkExclusions(visit, [reading.application]) : null,
        partiesNotice: step === 'reviewCopy' && (await incompleteAgreementNotice(reading)),
        accountNotice: (step === 'reviewCopy' || step === 'review') && (await accountNotice(reading)),
        nextPath: await nextPathOf(hand, reading.application, step),
        templates: issuingSteps.includes(step) ? await offeredTemplates(visit.ctx, hand) : [],
        documents: signingSteps.includes(step) ? await documentsOf(visit.ctx, reading.application.id) : [],
        clauses: step === 'reissue' ? await lastClauses(visit.ctx, reading.application.id) : null,
        ...(step === 'report' ? await reportParts(reading) : { filling: null, startups: [], missions: [] }),
        preview: step === 'review' || step === 'correctCosts' ? await reviewPreview(reading, step) : null,
        parties: step === 'claim' ? await letterParties(visit.ctx, reading.application) : null,
        documentLang:
          step === 'claim' || step === 'notifyRecovery'
            ? await agreementLang(visit.ctx, reading.application.id)
            : visit.lang,
        holders: step === 'amend' ? await possibleHolders(visit.ctx, reading.application, hand.today) : [],
      };
    },
    otherFileFields: ({ filling }) => {
      if (step === 'agree' || step === 'changeAccount') return ['statement'];
      return filling ? fileFields(filling.questionnaire) : [];
    },
    revise: revisedSteps.includes(step)
      ? ({ filling, preview }) => (filling ?? preview)?.revision ?? null
      : undefined,
    page: ({ lang }, reading) => {
      const { application, visit, reader } = reading;
      // An applicant reads no terms before they are decided.
      const shown =
        isAward(application) || reader === 'overseer' ? application : { ...application, proposal: null };
      const content = own({ ...reading, application: shown }, wordsIn(lang));
      const isFarDown = stepsAfterReading.includes(step) && isOpenTo(application, step);
      return {
        title: stepTitle(application, step)[lang],
        lead: leadOf(step, application, lang),
        crumbs: [
          ...callCrumbs(lang, application.call),
          { path: applicationPath(application.id), label: application.title },
        ],
        closed: isOpenTo(application, step) ? null : fundingRefusals.NOT_NOW[lang],
        values: { day: actionContextOf(visit).today },
        ...content,
        ...(reading.nextPath &&
          content.button && { button: withNextButton(visit, content.button, reading.nextPath) }),
        before: (
          <>
            {isFarDown && <SectionButton to="formulaire" label={stepWords.goToForm[lang]} />}
            {reading.exclusions?.notice}
            {reading.notice}
            {reading.partiesNotice}
            {reading.accountNotice}
            {(step === 'award' || step === 'refuse') && (
              <UnansweredNotice visit={visit} applications={[application]} />
            )}
            {mailingSteps.includes(step) && <MissingMail visit={visit} />}
            {content.before}
            {isFarDown && <div id="formulaire" />}
          </>
        ),
      };
    },
    mails: (visit, { application }) => mailedByStep(visit, step, application),
    act: async (visit, { application, exclusions }, sent) => {
      const faults = (await exclusions?.faults(sent.form)) ?? [];
      return faults.length > 0 ? refuse(...faults) : action(actionContextOf(visit), application, sent);
    },
    next: async (_done, visit, { application, nextPath }) =>
      pathAfter(
        visit,
        nextPath,
        `${applicationPath(application.id)}${step in stepDone ? `?fait=${step}` : ''}`,
      ),
  });
}
