// The forms that accept a report and correct its accepted costs. Both show the outcome before it is saved.
import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Revision } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { Button } from '#kit/forms/form-spec.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords, stepWords } from '../applications/messages.ts';
import { entryQuestions } from '../ledger/entries.component.tsx';
import type { Application, Report } from '../model/application.rules.ts';
import { correctableReport, waitingReport } from '../model/application-state.rules.ts';
import { awardCosts, costsOf, reviewVersion } from '../model/costs.rules.ts';
import { fallingTotals } from '../model/running-totals.rules.ts';
import { bankRefusals } from '../payments/messages.ts';
import { reviewWords, settlementFacts, shareRule } from './costs.messages.ts';
import { fallQuestion } from './report-forms.component.tsx';
import { reportWarnings } from './reporting.messages.ts';
import { reviewOutcome } from './settlement.queries.ts';
import { outcomeKey, readAssessment } from './settlement.rules.ts';
import type { ReviewPreview, StepPage, StepReading } from './step-content.component.ts';
import { Reports, Terms } from './summary.component.tsx';

/** The outcome for what was posted, or else for the costs as they stand. Null when there is no report to work on. */
export async function reviewPreview(
  { visit, application }: Reading,
  step: 'review' | 'correctCosts',
): Promise<ReviewPreview | null> {
  const report = step === 'review' ? waitingReport(application) : correctableReport(application);
  if (!report) return null;
  const form = visit.request.method === 'POST' ? await visit.form() : null;
  const read = form && new FormReader<'OVER_CLAIMED' | 'REJECTED_REQUIRED'>(form);
  const assessment = read
    ? readAssessment(read, report)
    : { rejections: report.costReviews.at(-1)?.rejections ?? [] };
  const outcome = await reviewOutcome(actionContextOf(visit), application, report, assessment);
  // A form with a fault, or about another report, goes to the action, which says what is wrong.
  if (!form || !read?.result(null).ok || form.text('seen') !== reviewVersion(report) || outcome.obstacle)
    return { report, outcome, revision: null };
  const isAccepted = step === 'correctCosts' || form.text('outcome') === 'accepted';
  const hasChanged = isAccepted && form.text('shown') !== outcomeKey(outcome);
  const revision: Revision | null = hasChanged || read.has('calculate') ? { form, isRedrawn: true } : null;
  return { report, outcome, revision };
}

export function consequences({ report, outcome }: ReviewPreview, lang: Lang): string[] {
  const { ordered, notOrdered, voided, toPay, overpaid, opensRecovery, withdrawnRecovery, obstacle } =
    outcome;
  const say = (name: keyof typeof reviewWords, amount: bigint): string =>
    worded(reviewWords[name], { amount }, lang);
  if (obstacle?.code === 'PAYMENT_UNDER_WAY' || obstacle?.code === 'COST_OVER_CAP')
    return [worded(bankRefusals[obstacle.code], obstacle, lang)];
  const why = notOrdered && worded(bankRefusals[notOrdered.code], notOrdered, lang);
  return [
    ...voided.map((one) => say('voided', one.cents)),
    ...(ordered > 0n ? [say('ordered', ordered)] : []),
    ...(why ? [worded(reviewWords.notOrdered, { text: why }, lang)] : []),
    ...(toPay === 0n && (outcome.isFinal || report.trancheId) ? [reviewWords.nothing[lang]] : []),
    ...(withdrawnRecovery ? [say('recoveryWithdrawn', withdrawnRecovery.cents)] : []),
    ...(overpaid > 0n ? [say(opensRecovery ? 'recovery' : 'recoveryOpen', overpaid)] : []),
  ];
}

function Outcome({
  visit: { lang },
  application,
  preview,
}: Reading & { readonly preview: ReviewPreview }): VNode {
  const { report, outcome, revision } = preview;
  const w = inLang(reviewWords, lang);
  return (
    <section id="resultat" class="panel stack" data-gap="small">
      <h2>{report.review ? w.correctedOutcome : w.outcome}</h2>
      {revision && <Notice kind="warning" role="status" text={w.notSaved} />}
      <dl class="facts">
        {settlementFacts(outcome, lang).map(({ label, value }) => (
          <Fact key={label} term={label}>
            {value}
          </Fact>
        ))}
      </dl>
      {outcome.costs && <p class="muted">{shareRule(application, lang)}</p>}
      {consequences(preview, lang).map((text) => (
        <p key={text}>{text}</p>
      ))}
    </section>
  );
}

function costQuestions(application: Application, report: Report, lang: Lang): Question[] {
  const w = inLang(reviewWords, lang);
  const earlier = report.review ? [] : (awardCosts(application)?.lines ?? []);
  const lines = (costsOf(report)?.lines ?? []).flatMap(({ label, claimed }, index): Question[] => {
    if (claimed === 0n) return [];
    const text = label[lang];
    const before = earlier.find((one) => one.label.fr === label.fr && one.rejected > 0n);
    const hints = [
      worded(reviewWords.claimedHint, { amount: claimed }, lang),
      ...(before ? [worded(reviewWords.rejectedBefore, { amount: before.rejected }, lang)] : []),
    ];
    return [
      {
        kind: 'amount',
        name: `rejected-${index + 1}`,
        label: worded(reviewWords.rejectedOn, { text }, lang),
        hint: hints.join(' '),
        optional: true,
      },
      {
        kind: 'text',
        name: `why-${index + 1}`,
        label: worded(reviewWords.whyOn, { text }, lang),
        optional: true,
      },
    ];
  });
  const group: Question = {
    kind: 'group',
    name: 'costs',
    label: w.costs,
    hint: w.costsHint,
    questions: lines,
  };
  return [
    ...(lines.length > 0 ? [group] : []),
    ...(report.trancheId ? [{ ...entryQuestions(lang).amount, hint: w.amountHint, optional: true }] : []),
  ];
}

/** What the two forms share. `last` follows the costs. */
function assessmentForm(reading: StepReading, save: string, last: readonly Question[]): StepPage {
  const { application, preview } = reading;
  if (!preview) return { questions: last, button: save };
  const { lang } = reading.visit;
  const { report, outcome, revision } = preview;
  const questions = costQuestions(application, report, lang);
  const calculate: Button = {
    label: reviewWords.calculate[lang],
    kind: 'secondary',
    name: 'calculate',
    value: 'yes',
  };
  const warnings = report.review ? [] : reportWarnings(application, report, lang);
  const shown = (outcome.isFinal || report.trancheId) && <Outcome {...reading} preview={preview} />;
  return {
    before: (
      <>
        {revision && shown}
        {warnings.length > 0 && <Notice kind="warning" text={warnings.join(' ')} />}
        <Terms {...reading} />
        <Reports {...reading} reports={[report]} />
        {!revision && shown}
      </>
    ),
    hidden: { seen: reviewVersion(report), shown: outcomeKey(outcome) },
    questions: [...questions, ...last],
    button: outcome.costs ? [{ label: save }, calculate] : save,
    // A recalculation answers the POST itself, without a redirection.
    data: { turbo: 'false' },
  };
}

export function reviewForm(reading: StepReading): StepPage {
  const { lang } = reading.visit;
  const w = inLang(applicationWords, lang);
  const falls = reading.preview ? fallingTotals(reading.application, reading.preview.report) : [];
  return assessmentForm(reading, stepWords.conclude[lang], [
    {
      kind: 'choice',
      name: 'outcome',
      label: stepWords.outcome[lang],
      choices: choicesOf(w, ['accepted', 'returned']),
    },
    ...(falls.length > 0 ? [fallQuestion(lang)] : []),
    { kind: 'long', name: 'reasons', label: w.reasons },
  ]);
}

export function costCorrectionForm(reading: StepReading): StepPage {
  const { lang } = reading.visit;
  const w = inLang(reviewWords, lang);
  const rejections = reading.preview?.report.costReviews.at(-1)?.rejections ?? [];
  return {
    ...assessmentForm(reading, w.saveCorrection, [
      { kind: 'long', name: 'reasons', label: w.correctionReasons },
    ]),
    values: Object.fromEntries(
      rejections.flatMap(({ line, cents, reason }) => [
        [`rejected-${line}`, typedAmount(BigInt(cents), lang)],
        [`why-${line}`, reason],
      ]),
    ),
  };
}
