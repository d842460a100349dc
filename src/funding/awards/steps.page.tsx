import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { type ActPage, type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { MailNotice } from '#people/parts.tsx';
import { reissueDocuments } from '../agreements/documents.actions.ts';
import {
  Documents,
  documentQuestions,
  MissingFilesNotice,
  SignedCopies,
} from '../agreements/documents.component.tsx';
import { agreementWords } from '../agreements/messages.ts';
import { documentsOf, type IssuedDocument, offeredTemplates } from '../agreements/queries.ts';
import { reopenCopy, reviewCopy, sendCopy } from '../agreements/signed-copy.actions.ts';
import type { LetterTemplate } from '../agreements/template.rules.ts';
import { abandonAmendment, approveAmendment, draftAmendment } from '../amendments/actions.ts';
import { abandonForm, approvalForm, draftForm } from '../amendments/forms.component.tsx';
import { amendmentWords } from '../amendments/messages.ts';
import { type PossibleHolder, possibleHolders } from '../amendments/queries.ts';
import { accountQuestions, receiptQuestion } from '../applications/abroad.component.tsx';
import {
  isAdvance,
  isOnCosts,
  payableOnCosts,
  reportKinds,
  returnKindsOf,
} from '../applications/forms.rules.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, reportNames, stepDone, stepLeads, stepWords } from '../applications/messages.ts';
import { proposeTerms, withdrawApplication } from '../applications/request.actions.ts';
import { stepTitle } from '../applications/section.component.tsx';
import type { StepAction } from '../applications/step.actions.ts';
import { UnansweredNotice } from '../applications/unanswered.component.tsx';
import { callCrumbs } from '../calls/call.component.tsx';
import { callWords, demandNames } from '../calls/messages.ts';
import { fundingWords, kindNames } from '../core/messages.ts';
import { fundingRefusals } from '../core/refusals.messages.ts';
import { typedAmount } from '../core/typed-amount.component.ts';
import { deMinimisNotice } from '../de-minimis/notice.component.tsx';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { type Application, isAward } from '../model/application.rules.ts';
import {
  awardTotals,
  isOpenTo,
  nextTranche,
  type Step,
  tranchesNow,
  unclaimedTranches,
  waitingReport,
} from '../model/application-state.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { measures, measuresOf } from '../model/results.rules.ts';
import { stopUnlessMayTake } from '../model/rights.rules.ts';
import { copyVersion } from '../model/signed-copy.rules.ts';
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
} from '../recoveries/forms.component.tsx';
import {
  acceptAward,
  awardApplication,
  changeAccount,
  decommitAward,
  refuseApplication,
} from './award.actions.ts';
import { readingOf } from './detail.page.tsx';
import { recordReturn, valueHolding } from './investment.actions.ts';
import { fileReport, reviewReport } from './reports.actions.ts';
import { Reports, RequestFacts, Terms } from './summary.component.tsx';

/** What differs from the form of one step to another. */
export type StepPage = Omit<ActPage, 'title' | 'lead' | 'crumbs'>;

export function termsForm(reading: Reading): StepPage {
  const { application } = reading;
  const { lang } = reading.visit;
  const [w, said] = [inLang(stepWords, lang), inLang(applicationWords, lang)];
  const { checklist, demands, privateShareMin } = application.call.rules;
  const stake: Question = { kind: 'number', name: 'stake', label: said.stake, hint: callWords.perCent[lang] };
  const investment: Question[] = [
    {
      kind: 'text',
      name: 'seat',
      label: demandNames.seat[lang],
      hint: w.seatHint,
      optional: !demands.includes('seat'),
    },
    {
      kind: 'rows',
      name: 'partner',
      label: said.partner,
      more: w.morePartners,
      optional: privateShareMin === null,
      questions: [
        { kind: 'text', name: 'name', label: w.name },
        { kind: 'amount', name: 'amount', label: w.brings, optional: true },
      ],
    },
    {
      kind: 'choice',
      name: 'pariPassu',
      label: demandNames.pari_passu[lang],
      choices: choicesOf(said, ['yes', 'no']),
      optional: !demands.includes('pari_passu'),
    },
  ];
  return {
    before: <RequestFacts {...reading} />,
    hidden: { seen: application.proposal?.id ?? '' },
    values: lastTerms(application, lang),
    questions: [
      {
        kind: 'group',
        name: 'checks',
        label: w.checked,
        questions: checklist.map((one, rank) => ({ kind: 'tick', name: `met${rank}`, label: one[lang] })),
      },
      {
        kind: 'rows',
        name: 'tranche',
        label: fundingWords.tranche[lang],
        more: w.moreTranches,
        ...(isOnCosts(application) && { hint: w.advanceHint }),
        questions: [
          entryQuestions(lang).amount,
          { kind: 'day', name: 'day', label: said.dueOn },
          { kind: 'text', name: 'condition', label: said.condition },
        ],
      },
      { kind: 'day', name: 'finalReportOn', label: said.finalReportOn },
      ...(application.instrument === 'equity' ? [stake] : []),
      ...investment.filter((one) => application.instrument !== 'grant' || !one.optional),
    ],
  };
}

function lastTerms({ proposal, answers }: Application, lang: Lang): Record<string, string> {
  if (proposal === null) return {};
  return {
    finalReportOn: proposal.finalReportOn,
    seat: proposal.seat ?? '',
    pariPassu: proposal.pariPassu ?? '',
    stake: proposal.stake === null ? '' : formatShare(proposal.stake, lang),
    ...Object.fromEntries([
      ...answers.map((_, rank) => [`met${rank}`, 'yes']),
      ...proposal.tranches.flatMap(({ rank, cents, dueOn, condition }) => [
        [`tranche-${rank}-amount`, typedAmount(cents, lang)],
        [`tranche-${rank}-day`, dueOn],
        [`tranche-${rank}-condition`, condition],
      ]),
      ...proposal.partners.flatMap(({ name, cents }, index) => [
        [`partner-${index + 1}-name`, name],
        [`partner-${index + 1}-amount`, typedAmount(cents, lang)],
      ]),
    ]),
  };
}

/** A report that was returned is the start of the next one. */
export function reportForm({ visit: { lang }, application }: Reading): StepPage {
  const w = inLang(stepWords, lang);
  const next = nextTranche(application);
  const choices = reportKinds(application).map((value) => ({
    value,
    label: worded(reportNames[value], { text: `${next?.rank}` }, lang),
  }));
  const last = application.reports.at(-1);
  return {
    before: next?.rank === 1 && isOnCosts(application) && (
      <Notice kind="info" text={isAdvance(application) ? w.claimAdvance : w.claimOnCosts} />
    ),
    values: { kind: choices[0]?.value ?? '', said: last?.review?.outcome === 'returned' ? last.said : '' },
    questions: [
      { kind: 'choice', name: 'kind', label: w.about, choices },
      {
        kind: 'long',
        name: 'said',
        label: w.said,
        ...(next && { hint: worded(stepWords.saidHint, { text: next.condition }, lang) }),
      },
      {
        kind: 'group',
        name: 'results',
        label: w.results,
        hint: w.resultsHint,
        questions: measuresOf[application.call.purpose].map((name) => ({
          kind: 'number',
          name,
          label: measures[name].name[lang],
          hint: measures[name].definition[lang],
          optional: true,
        })),
      },
      { kind: 'amount', name: 'spent', label: applicationWords.spent[lang], hint: w.spentHint },
      receiptQuestion(lang),
      { kind: 'files', name: 'files', label: w.receipts, hint: w.fileHint },
    ],
  };
}

export function reviewForm(reading: Reading): StepPage {
  const { application } = reading;
  const { lang } = reading.visit;
  const w = inLang(applicationWords, lang);
  const report = waitingReport(application);
  const left = tranchesNow(application).find((one) => one.id === report?.trancheId)?.balances.committed ?? 0n;
  const onCosts = (report && payableOnCosts(application, report)) ?? left;
  const limit = onCosts < left ? onCosts : left;
  return {
    before: report && (
      <>
        <Terms {...reading} />
        <Reports {...reading} reports={[report]} />
      </>
    ),
    hidden: { seen: report?.id ?? '' },
    values: { amount: typedAmount(limit, lang) },
    button: stepWords.conclude[lang],
    questions: [
      {
        kind: 'choice',
        name: 'outcome',
        label: stepWords.outcome[lang],
        choices: choicesOf(w, ['accepted', 'returned']),
      },
      ...(report?.trancheId
        ? [{ ...entryQuestions(lang).amount, hint: worded(stepWords.payableHint, { limit }, lang) }]
        : []),
      { kind: 'long', name: 'reasons', label: w.reasons },
    ],
  };
}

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

/** What the forms that issue or show documents need as well. */
interface StepReading extends Reading {
  readonly templates: readonly LetterTemplate[];
  readonly documents: readonly IssuedDocument[];
  readonly holders: readonly PossibleHolder[];
}

const issuingSteps: readonly Step[] = ['award', 'refuse', 'reissue'];
const signingSteps: readonly Step[] = ['agree', 'sendCopy', 'reviewCopy'];
/** Their author expects the other side to get a mail. */
const mailingSteps: readonly Step[] = [
  ...issuingSteps,
  'reviewCopy',
  'reopenCopy',
  'changeAccount',
  'review',
  'decommit',
  'approveAmendment',
  'notifyRecovery',
  'claim',
  'abandonRecovery',
];

function copyContext(reading: StepReading): VNode {
  const last = reading.documents.findLast(({ kind }) => kind === 'agreement' || kind === 'amendment');
  return (
    <>
      {last?.kind === 'amendment' && (
        <Notice kind="info" text={amendmentWords.signBoth[reading.visit.lang]} />
      )}
      <SignedCopies {...reading} />
      {reading.documents.length > 0 && <Documents {...reading} />}
    </>
  );
}

function copyReviewForm(reading: StepReading): StepPage {
  const { lang } = reading.visit;
  const w = inLang(agreementWords, lang);
  return {
    before: (
      <>
        <MissingFilesNotice {...reading} />
        {copyContext(reading)}
      </>
    ),
    hidden: { seen: copyVersion(reading.application.signedCopies) },
    button: stepWords.conclude[lang],
    questions: [
      { kind: 'radio', name: 'outcome', label: w.outcome, choices: choicesOf(w, ['accepted', 'rejected']) },
      {
        kind: 'long',
        name: 'reasons',
        label: w.rejectionReason,
        hint: w.reasonHint,
        when: { name: 'outcome', is: ['rejected'] },
      },
    ],
  };
}

function stepForm(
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
        notice: (step === 'propose' || step === 'award') && (await deMinimisNotice(reading)),
        templates: issuingSteps.includes(step) ? await offeredTemplates(visit.ctx, hand) : [],
        documents: signingSteps.includes(step) ? await documentsOf(visit.ctx, reading.application.id) : [],
        holders: step === 'amend' ? await possibleHolders(visit.ctx, reading.application, hand.today) : [],
      };
    },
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

/** /financements/dossiers/:id/<the step's noun> */
export const stepForms: Readonly<Record<Step, ActScreens>> = {
  propose: stepForm('propose', proposeTerms, termsForm),
  award: stepForm('award', awardApplication, (reading, { ask, w, lang }) => ({
    before: (
      <>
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
      ...documentQuestions('award', reading.templates, lang),
    ],
  })),
  refuse: stepForm('refuse', refuseApplication, ({ templates }, { ask, lang }) => ({
    questions: [ask.reference, ask.reasons, ...documentQuestions('refusal', templates, lang)],
  })),
  reissue: stepForm('reissue', reissueDocuments, ({ application, templates }, { lang }) => ({
    questions: documentQuestions(isAward(application) ? 'award' : 'refusal', templates, lang),
  })),
  withdraw: stepForm('withdraw', withdrawApplication, (_, { ask }) => ({ questions: [ask.reasons] })),
  agree: stepForm('agree', acceptAward, (reading, { w, lang }) => {
    const { instrument, call } = reading.application;
    const rule =
      instrument === 'grant'
        ? worded(stepWords.agreementHint, { limit: BigInt(call.rules.threshold.cents) }, lang)
        : '';
    return {
      before: (
        <>
          <Terms {...reading} />
          {copyContext(reading)}
        </>
      ),
      questions: [
        ...accountQuestions(reading.application, lang),
        { kind: 'tick', name: 'attests', label: w.accepts },
        {
          kind: 'files',
          name: 'files',
          label: w.agreement,
          hint: `${rule} ${agreementWords.copyHint[lang]}`,
          optional: rule === '',
        },
      ],
    };
  }),
  sendCopy: stepForm('sendCopy', sendCopy, (reading, { w, lang }) => ({
    before: copyContext(reading),
    questions: [{ kind: 'files', name: 'files', label: w.agreement, hint: agreementWords.copyHint[lang] }],
  })),
  reviewCopy: stepForm('reviewCopy', reviewCopy, copyReviewForm),
  reopenCopy: stepForm('reopenCopy', reopenCopy, (reading, { ask, lang }) => ({
    before: copyContext(reading),
    hidden: { seen: copyVersion(reading.application.signedCopies) },
    questions: [{ ...ask.reasons, hint: agreementWords.reasonHint[lang] }],
  })),
  changeAccount: stepForm('changeAccount', changeAccount, ({ application }, { lang }) => ({
    questions: accountQuestions(application, lang),
  })),
  report: stepForm('report', fileReport, reportForm),
  review: stepForm('review', reviewReport, reviewForm),
  recover: stepForm('recover', recordReturn, ({ application, visit }, { ask, w, lang }) => ({
    values: { day: actionContextOf(visit).today, ...claimValues(application) },
    questions: [
      {
        kind: 'choice',
        name: 'kind',
        label: w.about,
        choices: choicesOf({ ...inLang(kindNames, lang), sale: w.sale }, returnKindsOf(application)),
      },
      {
        ...ask.amount,
        hint: worded(stepWords.outstanding, { amount: awardTotals(application).outstanding }, lang),
      },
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
  notifyRecovery: stepForm('notifyRecovery', notifyRecovery, noticeForm),
  replyToRecovery: stepForm('replyToRecovery', replyToRecovery, replyForm),
  claim: stepForm('claim', issueClaim, claimForm),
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
