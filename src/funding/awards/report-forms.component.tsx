import { inLang, type Lang } from '#kit/base/i18n.ts';
import { typedAmount } from '#kit/base/money.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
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
import { duesOf } from '../applications/deadlines.rules.ts';
import { isAdvance, isOnCosts, reportKinds } from '../applications/forms.rules.ts';
import { applicationWords, reportNames, stepWords } from '../applications/messages.ts';
import { fundingWords } from '../core/messages.ts';
import type { Application, Report } from '../model/application.rules.ts';
import { isImported } from '../model/application.rules.ts';
import { isOpenTo, lastResult, nextTranche, returnedReport } from '../model/application-state.rules.ts';
import { conditionIn } from '../model/call.rules.ts';
import { startupsPath } from '../model/paths.rules.ts';
import { measureNames, measures, measuresAsked, namesStartups } from '../model/results.rules.ts';
import { lastTotal, runningTotals } from '../model/running-totals.rules.ts';
import { reportOpensOn } from '../model/yearly-report.rules.ts';
import { StartupList } from '../startups/list.component.tsx';
import { startupWords } from '../startups/messages.ts';
import { MissionFiguresNotice, proposedFromMissions } from './missions.component.tsx';
import { endsEarly, proposedKind } from './report-due.rules.ts';
import { earlierTotalText, reportingWords } from './reporting.messages.ts';
import type { StepPage, StepReading } from './step-content.component.ts';

/** Null where the call has no question of its own for reports. */
export async function reportFilling(visit: Visit, { call, reports }: Application): Promise<Filling | null> {
  const questionnaire = call.reportForm?.questionnaire;
  if (!questionnaire?.items.length) return null;
  const returned = returnedReport({ reports })?.replies;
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

export function fallQuestion(lang: Lang): Question {
  return { kind: 'tick', name: 'confirmsFall', label: reportingWords.confirmFall[lang], optional: true };
}

function kindQuestion(application: Application, today: string, lang: Lang): Question {
  const { instrument, proposal } = application;
  const [next, kinds] = [nextTranche(application), reportKinds(application)];
  const yearly = duesOf(application, today).find((one) => one.what === 'yearly');
  const isYearlyOpen = yearly && reportOpensOn(yearly.day) <= today;
  const choices = kinds.map((value) => ({
    value,
    label:
      value === 'progress' && isYearlyOpen
        ? worded(reportingWords.yearly, { day: yearly.day }, lang)
        : worded(reportNames[value], { text: `${next?.rank}` }, lang),
  }));
  const hints: string[] = [];
  if (yearly && !isYearlyOpen)
    hints.push(worded(reportingWords.yearlyOpens, { day: reportOpensOn(yearly.day) }, lang));
  if (kinds.includes('final') && next && instrument !== 'guarantee') hints.push(costWords.oneReport[lang]);
  if (kinds.includes('final') && proposal && endsEarly(application, today))
    hints.push(
      worded(
        isImported(application) ? reportingWords.stillHeld : reportingWords.finalCloses,
        { day: proposal.finalReportOn },
        lang,
      ),
    );
  return {
    kind: 'choice',
    name: 'kind',
    label: stepWords.about[lang],
    choices,
    ...(hints.length > 0 && { hint: hints.join(' ') }),
  };
}

function resultQuestions({ visit: { lang }, application, startups }: StepReading): Question[] {
  const hasEarlier = measureNames.some((name) => lastResult(application, name));
  const questions = measuresAsked(application.call).map(
    (name): Question => ({
      kind: 'number',
      name,
      label: measures[name].name[lang],
      hint: `${measures[name].definition[lang]} ${earlierTotalText(application, name, lang)}`.trim(),
      optional: true,
    }),
  );
  if (startups.length > 0)
    questions.unshift({
      kind: 'tick',
      name: 'withStartups',
      label: startupWords.attach[lang](startups.length),
      optional: true,
    });
  const hint = (hasEarlier ? reportingWords.totalsHint : stepWords.resultsHint)[lang];
  return questions.length > 0
    ? [{ kind: 'group', name: 'results', label: stepWords.results[lang], hint, questions }]
    : [];
}

function resultValues({ results }: Report, lang: Lang): Record<string, string> {
  return Object.fromEntries(
    measureNames.flatMap((name) => {
      const value = results[name];
      if (value === undefined) return [];
      return [[name, measures[name].unit ? `${value}` : typedAmount(BigInt(value), lang)]];
    }),
  );
}

/** A report that was returned is the start of the next one, unless it ended the award too early. */
export function reportForm(reading: StepReading): StepPage {
  const { visit, application, filling, startups, missions } = reading;
  const { lang } = visit;
  const { today } = actionContextOf(visit);
  const w = inLang(stepWords, lang);
  const next = nextTranche(application);
  const returned = returnedReport(application);
  // The box that confirms a fall is offered only once the form has come back.
  const mayConfirmFall =
    visit.request.method === 'POST' && runningTotals.some((name) => lastTotal(application, name));
  const keptKind = reportKinds(application).find(
    (kind) => kind === returned?.kind && !(kind === 'final' && endsEarly(application, today)),
  );
  return {
    before: (
      <>
        {returned?.review && (
          <Notice
            kind="warning"
            text={worded(
              reportingWords.returned,
              { day: returned.review.day, text: returned.review.reasons },
              lang,
            )}
          />
        )}
        {next?.rank === 1 && isOnCosts(application) && (
          <Notice kind="info" text={isAdvance(application) ? w.claimAdvance : w.claimOnCosts} />
        )}
        {namesStartups(application.call) && isOpenTo(application, 'report') && (
          <p class="row">
            <a class="button" data-kind="secondary" href={visit.href(startupsPath(application.id))}>
              {startupWords.edit[lang]}
            </a>
            <span>{startupWords.editFirst[lang]}</span>
          </p>
        )}
        {!returned && <MissionFiguresNotice visit={visit} award={application} missions={missions} />}
        <StartupList lang={lang} startups={startups} />
      </>
    ),
    hidden: filling ? { typedIn: lang } : {},
    values: {
      ...filling?.values,
      kind: keptKind ?? proposedKind(application, today),
      said: returned?.said ?? '',
      withStartups: 'yes',
      ...(returned
        ? { ...spentValues(application, returned, lang), ...resultValues(returned, lang) }
        : proposedFromMissions(application, missions, lang)),
    },
    questions: [
      kindQuestion(application, today, lang),
      {
        kind: 'long',
        name: 'said',
        label: w.said,
        ...(next && { hint: worded(stepWords.saidHint, { text: conditionIn(next.condition, lang) }, lang) }),
      },
      ...(filling ? [fillingQuestion(filling)] : []),
      ...resultQuestions(reading),
      ...spentQuestions(application, lang),
      ...(mayConfirmFall ? [fallQuestion(lang)] : []),
      receiptQuestion(lang),
      { kind: 'files', name: 'files', label: w.receipts, hint: w.fileHint },
    ],
  };
}

/** The lines of the application's budget, or else one total. Free lines can be added to either. */
function spentQuestions(application: Application, lang: Lang): Question[] {
  const w = inLang(costWords, lang);
  const planned = plannedCosts(application);
  const label = applicationWords.spent[lang];
  const help = planned.length > 0 ? w.budgetHint : stepWords.spentHint[lang];
  const hint = `${help} ${earlierTotalText(application, 'spent', lang)}`.trim();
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
  return [{ kind: 'group', name: 'spending', label, hint, questions: [...lines, free] }];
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
