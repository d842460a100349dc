import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import { formatShare } from '#kit/base/numbers.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { partnersQuestion, partnerValues } from '../agreements/partners-question.component.ts';
import { repaymentQuestions, repaymentValues } from '../agreements/repayment.component.tsx';
import { yearlyQuestions } from '../agreements/yearly-question.component.ts';
import { isOnCosts } from '../applications/forms.rules.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { callWords, demandNames } from '../calls/messages.ts';
import { basisQuestion } from '../calls/questions.component.ts';
import { scheduleSentence, scheduleWords } from '../calls/schedule.messages.ts';
import { scheduledFinalReport, scheduledTranches, scheduleOf } from '../calls/schedule.rules.ts';
import { fundingWords } from '../core/messages.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import type { Application, Tranche } from '../model/application.rules.ts';
import { conditionIn, type ScheduleLine } from '../model/call.rules.ts';
import { proposedYearlyDay } from '../model/yearly-report.rules.ts';
import type { StepPage } from './step-content.component.ts';
import { RequestFacts } from './summary.component.tsx';

export function termsForm(reading: Reading): StepPage {
  const { application } = reading;
  const { lang } = reading.visit;
  const [w, said] = [inLang(stepWords, lang), inLang(applicationWords, lang)];
  const { checklist, demands } = application.call.rules;
  const { today } = actionContextOf(reading.visit);
  const schedule = scheduleOf(application);
  const stake: Question = { kind: 'number', name: 'stake', label: said.stake, hint: callWords.perCent[lang] };
  const investment: Question[] = [
    {
      kind: 'text',
      name: 'seat',
      label: demandNames.seat[lang],
      hint: w.seatHint,
      optional: !demands.includes('seat'),
    },
    partnersQuestion(application, lang),
    {
      kind: 'choice',
      name: 'pariPassu',
      label: demandNames.pari_passu[lang],
      choices: choicesOf(said, ['yes', 'no']),
      optional: !demands.includes('pari_passu'),
    },
  ];
  const checks: Question = {
    kind: 'group',
    name: 'checks',
    label: w.checked,
    questions: checklist.map((one, rank) => ({ kind: 'tick', name: `met${rank}`, label: one[lang] })),
  };
  return {
    before: <RequestFacts {...reading} />,
    hidden: { seen: application.proposal?.id ?? '' },
    values: application.proposal ? lastTerms(application, lang) : scheduledTerms(application, today, lang),
    questions: [
      ...(checklist.length > 0 ? [checks] : []),
      ...(schedule.length > 0 ? scheduleQuestions(schedule, lang) : []),
      {
        kind: 'rows',
        name: 'tranche',
        label: fundingWords.tranche[lang],
        more: w.moreTranches,
        ...(isOnCosts(application) && schedule.length === 0 && { hint: w.advanceHint }),
        questions: [
          entryQuestions(lang).amount,
          { kind: 'day', name: 'day', label: said.dueOn },
          { kind: 'text', name: 'condition', label: said.condition },
          ...(application.instrument === 'guarantee' ? [] : [basisQuestion(lang)]),
        ],
      },
      ...yearlyQuestions(application, lang),
      { kind: 'day', name: 'finalReportOn', label: said.finalReportOn },
      ...(application.instrument === 'equity' ? [stake] : []),
      ...investment.filter((one) => application.instrument !== 'grant' || !one.optional),
      ...repaymentQuestions(application.instrument, application.proposal?.repayment ?? null, lang),
    ],
  };
}

function scheduleQuestions(schedule: readonly ScheduleLine[], lang: Lang): Question[] {
  const w = inLang(scheduleWords, lang);
  return [
    { kind: 'note', name: 'schedule', label: scheduleSentence(schedule, lang) },
    { kind: 'amount', name: 'total', label: w.total, hint: w.totalHint, optional: true },
  ];
}

function trancheValues(tranches: readonly Omit<Tranche, 'id' | 'rank'>[], lang: Lang): string[][] {
  return tranches.flatMap(({ cents, dueOn, condition, basis }, index) => [
    [`tranche-${index + 1}-amount`, typedAmount(cents, lang)],
    [`tranche-${index + 1}-day`, dueOn],
    [`tranche-${index + 1}-condition`, conditionIn(condition, lang)],
    [`tranche-${index + 1}-basis`, basis ?? ''],
  ]);
}

/** The amount requested, split by the call's schedule. */
function scheduledTerms(application: Application, today: string, lang: Lang): Record<string, string> {
  const schedule = scheduleOf(application);
  return {
    yearlyReportOn: proposedYearlyDay(application, today) ?? '',
    finalReportOn: scheduledFinalReport(schedule, today) ?? '',
    ...Object.fromEntries(
      trancheValues(scheduledTranches(schedule, application.askedCents, today, lang), lang),
    ),
  };
}

function lastTerms({ proposal, answers }: Application, lang: Lang): Record<string, string> {
  if (proposal === null) return {};
  return {
    yearlyReportOn: proposal.yearlyReportOn ?? '',
    finalReportOn: proposal.finalReportOn,
    seat: proposal.seat ?? '',
    pariPassu: proposal.pariPassu ?? '',
    stake: proposal.stake === null ? '' : formatShare(proposal.stake, lang),
    ...Object.fromEntries([
      ...answers.map((_, rank) => [`met${rank}`, 'yes']),
      ...trancheValues(proposal.tranches, lang),
    ]),
    ...partnerValues(proposal.partners, lang),
    ...repaymentValues(proposal.repayment),
  };
}
