import { inLang } from '#kit/base/i18n.ts';
import { choicesOf } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { receiptQuestion } from '../applications/abroad.component.tsx';
import { isAdvance, isOnCosts, payableOnCosts, reportKinds } from '../applications/forms.rules.ts';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, reportNames, stepWords } from '../applications/messages.ts';
import { typedAmount } from '../core/typed-amount.component.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import { nextTranche, tranchesNow, waitingReport } from '../model/application-state.rules.ts';
import { measures, measuresOf } from '../model/results.rules.ts';
import type { StepPage } from './step-content.component.ts';
import { Reports, Terms } from './summary.component.tsx';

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
