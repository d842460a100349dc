import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Choice } from '#kit/forms/fields.tsx';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import type { Field } from '#register/public.ts';
import { type MetricKey, metricKeys, metrics } from '../metrics/catalogue.rules.ts';
import { operatorNames } from '../metrics/messages.ts';
import { ruleWords } from './messages.ts';
import { alternatives } from './rule-set.rules.ts';

export function factChoices(lang: Lang, keys: readonly MetricKey[] = metricKeys): Choice[] {
  return keys.map((value) => ({ value, label: metrics[value].name[lang] }));
}

export function headingQuestions(lang: Lang): Question[] {
  const w = inLang(ruleWords, lang);
  return [
    { kind: 'said', name: 'title', label: w.title, maxlength: 120 },
    { kind: 'day', name: 'asOf', label: w.asOf, hint: w.asOfHint },
    { kind: 'number', name: 'year', label: w.year, hint: w.yearHint },
  ];
}

export function criteriaQuestion(lang: Lang, fields: readonly Field[]): Question {
  const w = inLang(ruleWords, lang);
  const optional = true;
  const letters = alternatives.map((value) => ({ value, label: value }));
  const tested = fields.map(({ key, label }) => ({
    value: `field:${key}`,
    label: w.profileField(label[lang]),
  }));
  const details: Question[] = [
    {
      kind: 'choice',
      name: 'alternative',
      label: w.alternative,
      hint: w.alternativeHint,
      prompt: w.always,
      choices: letters,
    },
    { kind: 'text', name: 'source', label: w.source, optional },
    { kind: 'text', name: 'rival', label: w.rival, optional },
    { kind: 'text', name: 'rivalSource', label: w.rivalSource, optional },
    { kind: 'tick', name: 'unknown', label: w.thresholdUnknown },
    { kind: 'tick', name: 'blankFails', label: w.blankFails },
  ];
  return {
    kind: 'rows',
    name: 'criterion',
    label: w.condition,
    more: w.addCondition,
    questions: [
      { kind: 'choice', name: 'fact', label: w.fact, choices: [...factChoices(lang), ...tested] },
      { kind: 'number', name: 'period', label: w.period, hint: w.periodHint, optional },
      { kind: 'choice', name: 'op', label: w.operator, choices: choicesOf(inLang(operatorNames, lang)) },
      { kind: 'text', name: 'value', label: w.threshold, hint: w.thresholdHint },
      { kind: 'group', name: 'more', label: w.more, folded: true, questions: details },
      { kind: 'tick', name: 'remove', label: w.removeCondition },
    ],
  };
}

export function rankingQuestion(lang: Lang): Question {
  const w = inLang(ruleWords, lang);
  const optional = true;
  const measured = metricKeys.filter((key) => metrics[key].unit !== 'yes_no');
  const ties: Question[] = [
    {
      kind: 'choice',
      name: 'tie-fact',
      label: w.tieBreak,
      hint: w.tieBreakHint,
      prompt: w.none,
      choices: factChoices(lang),
    },
    { kind: 'number', name: 'tie-period', label: w.tiePeriod, optional },
    { kind: 'tick', name: 'tie-lowest', label: w.lowest },
    { kind: 'number', name: 'minimum', label: w.minimum, hint: w.minimumHint, optional },
  ];
  return {
    kind: 'group',
    name: 'ranking',
    label: w.ranking,
    hint: w.rankingHint,
    questions: [
      {
        kind: 'choice',
        name: 'rank-fact',
        label: w.rankBy,
        prompt: w.none,
        choices: factChoices(lang, measured),
      },
      { kind: 'number', name: 'rank-period', label: w.rankPeriod, hint: w.periodHint, optional },
      { kind: 'number', name: 'places', label: w.places, optional },
      { kind: 'tick', name: 'placesUnknown', label: w.placesUnknown },
      { kind: 'group', name: 'ties', label: w.ties, folded: true, questions: ties },
    ],
  };
}
