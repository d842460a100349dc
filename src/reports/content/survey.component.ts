import { scaled } from '#kit/base/decimal.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatNumber, formatShare } from '#kit/base/numbers.ts';
import { countsOf, type Release, releaseCounts, releaseSum, sumOf } from '#kit/base/secrecy.ts';
import type { SurveyResults } from '#register/public.ts';
import { both, type Measure } from '../core/rules.ts';
import { isQuestion } from './assembly.rules.ts';
import { type Fingerprints, figure, measuresFrom, withheldOf } from './measure.component.ts';
import { measureWords as w } from './messages.ts';
import type { YearData } from './queries.ts';

type Question = SurveyResults['questions'][number];

/**
 * The team's own questions that can be added up. Headcount, turnover and funds raised are counted once, with the register's:
 * a second total could be subtracted from the first.
 */
export function reportedQuestions(survey: SurveyResults): Question[] {
  return survey.questions.filter(
    (one) => isQuestion(one) && ['number', 'boolean', 'choice', 'choices'].includes(one.type),
  );
}

interface Result extends Pick<Measure, 'label' | 'display' | 'basis'> {
  readonly release: Release;
  readonly counted: number;
  readonly definition: Said;
}

const percent = (part: number, whole: number): Said =>
  both((lang) => formatShare(Math.round((100 * part) / whole) * 100, lang));

function numberResult({ label, answers }: Question, earlier: string | undefined): Result {
  const all = answers.map((one) => ({ ...one, value: scaled(String(one.value), 6) }));
  const release = releaseSum(
    all.filter((one) => one.confidential),
    earlier,
  );
  const counted = all.filter((one) => !one.confidential || release.verdict === 'included');
  const sum = counted.length === 0 ? null : Number(sumOf(counted)) / 1e6;
  const mean = Math.round((10 * (sum ?? 0)) / counted.length) / 10;
  return {
    label: both((lang) => w.total[lang](label[lang])),
    display: figure(sum),
    basis: both((lang) => `${w.answers[lang](counted.length)}, ${w.mean[lang](formatNumber(mean, lang))}`),
    release,
    counted: counted.length,
    definition: w.sumOfAnswers,
  };
}

const yesOrNo = [
  { code: 'yes', label: { fr: 'Oui', en: 'Yes' } },
  { code: 'no', label: { fr: 'Non', en: 'No' } },
];

function choiceResult({ label, type, choices, answers }: Question, earlier: string | undefined): Result {
  const offered = type === 'boolean' ? yesOrNo : choices;
  const codes = offered.map((one) => one.code);
  const all = answers.map((one) => ({ ...one, value: [one.value].flat() }));
  const release = releaseCounts(
    all.filter((one) => one.confidential),
    codes,
    earlier,
  );
  const counted = all.filter((one) => !one.confidential || release.verdict === 'included');
  const counts = countsOf(counted, codes);
  const bars = offered.map((choice, rank) => {
    const value = counts[rank] ?? 0;
    const share = percent(value, counted.length);
    return {
      label: choice.label,
      value,
      text: both((lang) => `${formatNumber(value, lang)} (${share[lang]})`),
    };
  });
  return {
    label,
    display: counted.length === 0 ? figure(null) : { kind: 'chart', bars },
    basis: both((lang) => w.answers[lang](counted.length)),
    release,
    counted: counted.length,
    definition: type === 'choices' ? w.severalChoices : w.oneChoice,
  };
}

/** Short, since an edition stores thousands. Two companies with the same digits only make the rule stricter. */
const shortId = ({ actorId }: { readonly actorId: string }): string => actorId.slice(-8);

/** An answer can be changed in place once its acceptance is undone, so only the editions tell that it was public. */
function withPublishedAnswers(question: Question, published: readonly Measure[]): Question {
  const seen = new Set(
    published.filter((one) => one.key === question.key).flatMap((one) => one.publicAnswers ?? []),
  );
  const answers = question.answers.map((one) => ({
    ...one,
    wasPublic: one.wasPublic || seen.has(shortId(one)),
  }));
  return { ...question, answers };
}

export function surveyMeasures(
  { survey, today }: YearData,
  earlier: Fingerprints,
  published: readonly Measure[],
): Measure[] {
  if (!survey || survey.accepted === 0) return [];
  const { title, accepted, invited } = survey;
  const coverage = (count: number): Said => both((lang) => w.answeredBy[lang](w.outOf[lang](count, invited)));
  const origin = {
    perimeter: w.invited,
    source: both(() => title),
    coverage: coverage(accepted),
    day: today,
  };
  const measure = measuresFrom('survey', origin);
  const questions = reportedQuestions(survey).filter((one) => one.answers.length > 0);
  return [
    measure('respondents', figure(accepted)),
    measure('responseRate', { kind: 'figure', text: percent(accepted, invited) }),
    ...questions.map((question): Measure => {
      const resultOf = question.type === 'number' ? numberResult : choiceResult;
      const { label, display, basis, release, counted, definition } = resultOf(
        withPublishedAnswers(question, published),
        earlier.get(question.key),
      );
      const perimeter = release.fingerprint
        ? both((lang) => `${w.invited[lang]} ${w.included[lang]}`)
        : w.invited;
      return {
        key: question.key,
        section: 'survey',
        label,
        display,
        basis: counted === 0 ? undefined : basis,
        ...withheldOf(release),
        fingerprint: release.fingerprint,
        publicAnswers: question.answers.filter((one) => !one.confidential).map(shortId),
        note: { ...origin, definition, perimeter, coverage: coverage(counted) },
      };
    }),
  ];
}
