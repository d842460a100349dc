import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { reissueDocuments } from '../agreements/documents.actions.ts';
import { clauseValues, documentQuestions } from '../agreements/documents.component.tsx';
import { agreementWords } from '../agreements/messages.ts';
import { recordCopy, reopenCopy, reviewCopy, sendCopy } from '../agreements/signed-copy.actions.ts';
import { yearlyQuestion } from '../agreements/yearly-question.component.ts';
import { abandonAmendment, approveAmendment, draftAmendment } from '../amendments/actions.ts';
import { abandonForm, approvalForm, draftForm } from '../amendments/forms.component.tsx';
import { accountQuestions } from '../applications/abroad.component.tsx';
import { isAdvance, isOnCosts, returnKindsOf } from '../applications/forms.rules.ts';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { proposeTerms, withdrawApplication } from '../applications/request.actions.ts';
import { thresholdText } from '../calls/threshold.messages.ts';
import { fundingWords, kindNames } from '../core/messages.ts';
import { repaymentWords } from '../core/repayment.messages.ts';
import { type Application, isAward, isFollowed } from '../model/application.rules.ts';
import { type Step, unclaimedTranches } from '../model/application-state.rules.ts';
import { isRepayable } from '../model/repayment.rules.ts';
import { copyVersion } from '../model/signed-copy.rules.ts';
import { proposedYearlyDay } from '../model/yearly-report.rules.ts';
import { statementQuestion } from '../payments/account.component.tsx';
import {
  abandonRecovery,
  issueClaim,
  noteInsolvency,
  notifyRecovery,
  replyToRecovery,
} from '../recoveries/actions.ts';
import {
  abandonRecoveryForm,
  claimForm,
  claimQuestions,
  claimValues,
  insolvencyForm,
  noticeForm,
  replyForm,
  returnHint,
} from '../recoveries/forms.component.tsx';
import { withdrawRefusal } from '../refusal-withdrawals/actions.ts';
import { withdrawalContent } from '../refusal-withdrawals/forms.page.tsx';
import { isRefused, refusalsVersion } from '../refusal-withdrawals/rules.ts';
import {
  acceptAward,
  awardApplication,
  changeAccount,
  decommitAward,
  refuseApplication,
} from './award.actions.ts';
import { declineForm } from './decline.page.tsx';
import { recordReturn, valueHolding } from './investment.actions.ts';
import { reportForm } from './report-forms.component.tsx';
import { reopenAward, waiveReport } from './report-waiver.actions.ts';
import { fileReport } from './reports.actions.ts';
import { correctCosts, reviewReport } from './review.actions.ts';
import { costCorrectionForm, reviewForm } from './review-form.component.tsx';
import { copyContext, copyForm, copyReviewForm } from './signed-copy-forms.component.tsx';
import { stepForm } from './step-form.page.tsx';
import { Terms } from './summary.component.tsx';
import { termsForm } from './terms-form.component.tsx';

function lacksRepayment({ instrument, proposal }: Application): boolean {
  return isRepayable(instrument) && proposal?.repayment === null;
}

/** /financements/dossiers/:id/<the step's noun> */
export const stepForms: Readonly<Record<Step, ActScreens>> = {
  propose: stepForm('propose', proposeTerms, termsForm),
  award: stepForm('award', awardApplication, (reading, { ask, w, lang }) => ({
    before: (
      <>
        {lacksRepayment(reading.application) && <Notice kind="warning" text={repaymentWords.missing[lang]} />}
        <Terms {...reading} />
        {isOnCosts(reading.application) && (
          <p>{isAdvance(reading.application, 1) ? w.withAdvance : w.noAdvance}</p>
        )}
      </>
    ),
    hidden: { seen: reading.application.proposal?.id ?? '' },
    questions: [
      { ...ask.reference, hint: agreementWords.referenceHint[lang] },
      ask.reasons,
      ...documentQuestions('award', reading.templates, lang, [reading.application]),
      ...(reading.exclusions?.questions ?? []),
    ],
  })),
  refuse: stepForm('refuse', refuseApplication, ({ templates }, { ask, lang }) => ({
    questions: [ask.reference, ask.reasons, ...documentQuestions('refusal', templates, lang)],
  })),
  withdrawRefusal: stepForm('withdrawRefusal', withdrawRefusal, ({ visit, application }) => ({
    ...withdrawalContent(visit, [application].filter(isRefused)),
    hidden: { seen: refusalsVersion([application]) },
  })),
  reissue: stepForm('reissue', reissueDocuments, ({ application, templates, clauses }, { lang }) => ({
    saved: clauseValues(clauses, lang),
    questions: documentQuestions(isAward(application) ? 'award' : 'refusal', templates, lang, [application]),
  })),
  withdraw: stepForm('withdraw', withdrawApplication, (_, { ask }) => ({ questions: [ask.reasons] })),
  agree: stepForm('agree', acceptAward, (reading, { w, lang }) => {
    const { instrument, call } = reading.application;
    const rule =
      instrument === 'grant'
        ? worded(stepWords.agreementHint, { text: thresholdText(call.rules.threshold, lang) }, lang)
        : agreementWords.copyExpected[lang];
    return {
      before: (
        <>
          <Terms {...reading} />
          {copyContext(reading)}
        </>
      ),
      questions: [
        ...accountQuestions(reading.application, lang),
        statementQuestion(lang),
        { kind: 'tick', name: 'attests', label: w.accepts },
        {
          kind: 'files',
          name: 'files',
          label: w.agreement,
          hint: `${rule} ${agreementWords.copyHint[lang]}`,
          optional: instrument !== 'grant',
        },
      ],
    };
  }),
  decline: declineForm('decline'),
  recordDecline: declineForm('recordDecline'),
  sendCopy: stepForm('sendCopy', sendCopy, copyForm),
  recordCopy: stepForm('recordCopy', recordCopy, copyForm),
  reviewCopy: stepForm('reviewCopy', reviewCopy, copyReviewForm),
  reopenCopy: stepForm('reopenCopy', reopenCopy, (reading, { ask, lang }) => ({
    before: copyContext(reading),
    hidden: { seen: copyVersion(reading.application.signedCopies) },
    questions: [{ ...ask.reasons, hint: agreementWords.reasonHint[lang] }],
  })),
  changeAccount: stepForm('changeAccount', changeAccount, ({ application }, { lang }) => ({
    questions: [...accountQuestions(application, lang), statementQuestion(lang)],
  })),
  report: stepForm('report', fileReport, reportForm),
  review: stepForm('review', reviewReport, reviewForm),
  correctCosts: stepForm('correctCosts', correctCosts, costCorrectionForm),
  waiveReport: stepForm('waiveReport', waiveReport, ({ application: { reportWaiver } }, { ask, w }) => ({
    saved: { reasons: reportWaiver?.reasons ?? '' },
    questions: [
      {
        ...ask.reasons,
        hint: reportWaiver ? w.waiverEditHint : w.waiverHint,
        optional: reportWaiver !== null,
      },
    ],
  })),
  reopen: stepForm('reopen', reopenAward, ({ application, visit }, { ask, w, lang }) => ({
    values: { yearlyReportOn: proposedYearlyDay(application, actionContextOf(visit).today) ?? '' },
    questions: [
      ...(isFollowed(application) ? [] : [yearlyQuestion(lang)]),
      { ...ask.reasons, hint: w.waiverHint },
    ],
  })),
  recover: stepForm('recover', recordReturn, ({ application, visit }, { ask, w, lang }) => ({
    values: { day: actionContextOf(visit).today, ...claimValues(application) },
    questions: [
      {
        kind: 'choice',
        name: 'kind',
        label: w.about,
        choices: choicesOf({ ...inLang(kindNames, lang), sale: w.sale }, returnKindsOf(application)),
      },
      { ...ask.amount, hint: returnHint(application, lang) },
      ...(application.instrument === 'equity' ? [{ ...ask.amount, name: 'cost', label: w.cost }] : []),
      ask.day,
      { kind: 'text', name: 'bankReference', label: fundingWords.bankReference[lang], hint: w.referenceHint },
      ask.act,
      ...claimQuestions(application, lang),
    ],
  })),
  amend: stepForm('amend', draftAmendment, (reading) => draftForm(reading, reading.holders)),
  approveAmendment: stepForm('approveAmendment', approveAmendment, approvalForm),
  abandonAmendment: stepForm('abandonAmendment', abandonAmendment, abandonForm),
  notifyRecovery: stepForm('notifyRecovery', notifyRecovery, (reading) =>
    noticeForm(reading, reading.documentLang),
  ),
  replyToRecovery: stepForm('replyToRecovery', replyToRecovery, replyForm),
  claim: stepForm('claim', issueClaim, (reading) =>
    claimForm(reading, reading.parties, reading.documentLang),
  ),
  abandonRecovery: stepForm('abandonRecovery', abandonRecovery, abandonRecoveryForm),
  noteInsolvency: stepForm('noteInsolvency', noteInsolvency, insolvencyForm),
  value: stepForm('value', valueHolding, (_, { ask, lang }) => ({
    questions: [ask.amount, ask.day, { kind: 'text', name: 'method', label: applicationWords.method[lang] }],
  })),
  decommit: stepForm('decommit', decommitAward, ({ application }, { ask, w, lang }) => {
    const label = fundingWords.tranche[lang];
    const each = unclaimedTranches(application).map((one) => ({
      value: one.id,
      label: `${label} ${one.rank}, ${formatAmount(one.balances.committed, lang)}`,
    }));
    return {
      questions: [
        { kind: 'choice', name: 'tranche', label, choices: [...each, { value: 'all', label: w.all }] },
        ask.act,
      ],
    };
  }),
};
