import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { answerTexts } from '#kit/questionnaire/answers.ts';
import { type Filling, openFilling } from '#kit/questionnaire/filling.ts';
import { fillingQuestion } from '#kit/questionnaire/filling-view.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { siretFacts } from '#register/public.ts';
import { receiptQuestion } from '../applications/abroad.component.tsx';
import { costWords } from '../applications/costs.messages.ts';
import { plannedCosts } from '../applications/costs.rules.ts';
import { isAdvance, isOnCosts, reportKinds } from '../applications/forms.rules.ts';
import { applicationWords, reportNames, stepWords } from '../applications/messages.ts';
import { fundingWords } from '../core/messages.ts';
import type { Application, Report } from '../model/application.rules.ts';
import { nextTranche } from '../model/application-state.rules.ts';
import { conditionIn } from '../model/call.rules.ts';
import { measures, measuresAsked } from '../model/results.rules.ts';
import type { StepPage, StepReading } from './step-content.component.ts';

/** Null where the call has no question of its own for reports. */
export async function reportFilling(visit: Visit, { call, reports }: Application): Promise<Filling | null> {
  const questionnaire = call.reportForm?.questionnaire;
  if (!questionnaire?.items.length) return null;
  const last = reports.at(-1);
  const returned = last?.review?.outcome === 'returned' ? last.replies : null;
  return openFilling(visit, {
    questionnaire,
    fileHint: stepWords.fileHint[visit.lang],
    lookUp: (siret) => siretFacts(visit, siret),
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
  const returned = last?.review?.outcome === 'returned' ? last : null;
  const mayEndNow =
    next && application.instrument !== 'guarantee' && choices.some((one) => one.value === 'final');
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
      kind: choices.find((one) => one.value === returned?.kind)?.value ?? choices[0]?.value ?? '',
      said: returned?.said ?? '',
      ...(returned && spentValues(application, returned, lang)),
    },
    questions: [
      {
        kind: 'choice',
        name: 'kind',
        label: w.about,
        choices,
        ...(mayEndNow && { hint: costWords.oneReport[lang] }),
      },
      {
        kind: 'long',
        name: 'said',
        label: w.said,
        ...(next && { hint: worded(stepWords.saidHint, { text: conditionIn(next.condition, lang) }, lang) }),
      },
      ...(filling ? [fillingQuestion(filling)] : []),
      ...(results.questions.length > 0 ? [results] : []),
      ...spentQuestions(application, lang),
      receiptQuestion(lang),
      { kind: 'files', name: 'files', label: w.receipts, hint: w.fileHint },
    ],
  };
}

/** The lines of the application's budget, or else one total. Free lines can be added to either. */
function spentQuestions(application: Application, lang: Lang): Question[] {
  const w = inLang(costWords, lang);
  const planned = plannedCosts(application);
  const [label, hint] = [applicationWords.spent[lang], stepWords.spentHint[lang]];
  const free: Question = {
    kind: 'rows',
    name: 'cost',
    label: w.otherLine,
    more: planned.length > 0 ? w.addOther : w.addLine,
    optional: true,
    ...(planned.length === 0 && { hint: w.linesHint }),
    questions: [
      { kind: 'text', name: 'label', label: w.label },
      { kind: 'amount', name: 'amount', label: fundingWords.euros[lang] },
    ],
  };
  if (planned.length === 0) return [{ kind: 'amount', name: 'spent', label, hint }, free];
  const lines = planned.map(
    ({ field, label, cents }): Question => ({
      kind: 'amount',
      name: field,
      label: label[lang],
      hint: worded(costWords.plannedHint, { amount: cents }, lang),
      optional: true,
    }),
  );
  return [{ kind: 'group', name: 'spending', label, hint: w.budgetHint, questions: [...lines, free] }];
}

/** The costs of a report that was returned, to be corrected. */
function spentValues(
  application: Application,
  { spentCents, costs }: Report,
  lang: Lang,
): Record<string, string> {
  const planned = plannedCosts(application);
  if (!costs) return planned.length > 0 ? {} : { spent: typedAmount(spentCents, lang) };
  return Object.fromEntries(
    costs.flatMap(({ label, cents }, index) => {
      const [field, amount] = [planned[index]?.field, typedAmount(BigInt(cents), lang)];
      const row = `cost-${index - planned.length + 1}-`;
      return field
        ? [[field, amount]]
        : [
            [`${row}label`, label[lang]],
            [`${row}amount`, amount],
          ];
    }),
  );
}
