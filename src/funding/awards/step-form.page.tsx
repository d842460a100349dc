import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import { MailNotice } from '#people/parts.tsx';
import { partiesParts } from '../agreements/parties.component.tsx';
import { withOwnDetails } from '../agreements/parties.queries.ts';
import { documentsOf, offeredTemplates } from '../agreements/queries.ts';
import { possibleHolders } from '../amendments/queries.ts';
import { applicationWords, stepDone, stepLeads, stepWords } from '../applications/messages.ts';
import { stepTitle } from '../applications/section.component.tsx';
import type { StepAction } from '../applications/step.actions.ts';
import { UnansweredNotice } from '../applications/unanswered.component.tsx';
import { callCrumbs } from '../calls/call.component.tsx';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { deMinimisNotice } from '../de-minimis/notice.component.tsx';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { isAward } from '../model/application.rules.ts';
import { isOpenTo, type Step } from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { readingOf } from './detail.page.tsx';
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
  allowed: ['pdf', 'png', 'jpeg', 'xlsx', 'ods', 'csv'],
} as const;

const issuingSteps: readonly Step[] = ['award', 'refuse', 'reissue'];
const partySteps: readonly Step[] = ['award', 'reissue', 'amend'];
const signingSteps: readonly Step[] = ['agree', 'sendCopy', 'reviewCopy'];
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
  'approveAmendment',
  'notifyRecovery',
  'claim',
  'abandonRecovery',
];

/** The form of one step: its rights, files, title and notices, around the questions that `own` gives. */
export function stepForm(
  step: Step,
  action: StepAction,
  own: (reading: StepReading, words: ReturnType<typeof wordsIn>) => StepPage,
): ActScreens {
  return actScreens({
    refusals: fundingRefusals,
    ...(['agree', 'sendCopy', 'report', 'replyToRecovery'].includes(step) && { files }),
    ...(step === 'approveAmendment' && { files: { ...files, maxCount: 1, allowed: ['pdf'] as const } }),
    load: async (visit) => {
      const reading = await readingOf(visit);
      const hand = actionContextOf(visit);
      stopUnlessMayTake(hand, reading.application, step);
      return {
        ...reading,
        ...(partySteps.includes(step) && {
          application: await withOwnDetails(visit.ctx, reading.application),
        }),
        notice:
          step === 'agree' || step === 'sendCopy'
            ? (await partiesParts(reading)).notice
            : (step === 'propose' || step === 'award') && (await deMinimisNotice(reading)),
        templates: issuingSteps.includes(step) ? await offeredTemplates(visit.ctx, hand) : [],
        documents: signingSteps.includes(step) ? await documentsOf(visit.ctx, reading.application.id) : [],
        filling: step === 'report' ? await reportFilling(visit, reading.application) : null,
        preview: step === 'review' || step === 'correctCosts' ? await reviewPreview(reading, step) : null,
        holders: step === 'amend' ? await possibleHolders(visit.ctx, reading.application, hand.today) : [],
      };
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
      return {
        title: stepTitle(application, step)[lang],
        lead: stepLeads[step][lang],
        crumbs: [
          ...callCrumbs(lang, application.call),
          { path: applicationPath(application.id), label: application.title },
        ],
        closed: isOpenTo(application, step) ? null : fundingRefusals.NOT_NOW[lang],
        values: { day: actionContextOf(visit).today },
        ...content,
        before: (
          <>
            {reading.notice}
            {(step === 'award' || step === 'refuse') && (
              <UnansweredNotice visit={visit} applications={[application]} />
            )}
            {mailingSteps.includes(step) && <MailNotice visit={visit} forNews />}
            {content.before}
          </>
        ),
      };
    },
    act: (visit, { application }, sent) => action(actionContextOf(visit), application, sent),
    next: (_done, _visit, { application }) =>
      `${applicationPath(application.id)}${step in stepDone ? `?fait=${step}` : ''}`,
  });
}
