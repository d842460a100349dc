import { inLang } from '#kit/base/i18n.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerTexts } from '#kit/questionnaire/answers.ts';
import { type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { fillingQuestion } from '#kit/questionnaire/filling-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { unitFacts } from '#sirene/public.ts';
import { receiptQuestion } from '../applications/abroad.component.tsx';
import { isAdvance, isOnCosts, payableOnCosts, reportKinds } from '../applications/forms.rules.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, reportNames, stepWords } from '../applications/messages.ts';
import { typedAmount } from '../core/typed-amount.component.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import type { Application } from '../model/application.rules.ts';
import { nextTranche, tranchesNow, waitingReport } from '../model/application-state.rules.ts';
import { measures, measuresAsked } from '../model/results.rules.ts';
import type { StepPage, StepReading } from './step-content.component.ts';
import { Reports, Terms } from './summary.component.tsx';

/** Null where the call has no question of its own for reports. */
export async function reportFilling(visit: Visit, { call, reports }: Application): Promise<Filling | null> {
  const questionnaire = call.reportForm?.questionnaire;
  if (!questionnaire?.items.length) return null;
  const last = reports.at(-1);
  const returned = last?.review?.outcome === 'returned' ? last.replies : null;
  return openFilling(visit, {
    questionnaire,
    isUpload: true,
    lookUp: (siret, lang) => unitFacts(visit.ctx, siret, lang),
    ...(returned && {
      stored: answerTexts(returned.asked, returned.answers, visit.lang),
      storedUnder: returned.asked,
      isFiled: true,
    }),
  });
}

/** A report that was returned is the start of the next one. */
export function reportForm({ visit: { lang }, application, filling }: StepReading): StepPage {
  const w = inLang(stepWords, lang);
  const next = nextTranche(application);
  const choices = reportKinds(application).map((value) => ({
    value,
    label: worded(reportNames[value], { text: `${next?.rank}` }, lang),
  }));
  const last = application.reports.at(-1);
  const results: Question & { kind: 'group' } = {
    kind: 'group',
    name: 'results',
    label: w.results,
    hint: w.resultsHint,
    questions: measuresAsked(application.call).map((name) => ({
      kind: 'number',
      name,
      label: measures[name].name[lang],
      hint: measures[name].definition[lang],
      optional: true,
    })),
  };
  return {
    before: next?.rank === 1 && isOnCosts(application) && (
      <Notice kind="info" text={isAdvance(application) ? w.claimAdvance : w.claimOnCosts} />
    ),
    hidden: filling ? { typedIn: lang } : {},
    values: {
      ...filling?.values,
      kind: choices[0]?.value ?? '',
      said: last?.review?.outcome === 'returned' ? last.said : '',
    },
    questions: [
      { kind: 'choice', name: 'kind', label: w.about, choices },
      {
        kind: 'long',
        name: 'said',
        label: w.said,
        ...(next && { hint: worded(stepWords.saidHint, { text: next.condition }, lang) }),
      },
      ...(filling ? [fillingQuestion(filling)] : []),
      ...(results.questions.length > 0 ? [results] : []),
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
