// The fields of a rule set's forms.
import type { Said } from '#kit/base/i18n.ts';
import { ok } from '#kit/base/result.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Field } from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';
import { type FactName, type MetricKey, metricKeys, metrics } from '../metrics/catalogue.rules.ts';
import { operatorNames } from '../metrics/messages.ts';
import { type CriterionAnswers, criterionAnswers, criterionOf, factAnswers, factOf } from './form.rules.ts';
import { ruleWords as w } from './messages.ts';
import {
  alternatives,
  type Criterion,
  type Heading,
  type NewRuleSet,
  placesMax,
  type TrackContent,
  type TrackRules,
} from './rule-set.rules.ts';

export const metricNames = Object.fromEntries(metricKeys.map((key) => [key, metrics[key].name])) as Readonly<
  Record<MetricKey, Said>
>;

const folded = { kind: 'group', folded: true } as const;
const titleField = ask.said(w.title, { max: 120 });

export const headingFields: FormField<Heading> = ask
  .group({
    title: titleField,
    asOf: ask.day(w.asOf, { hint: w.asOfHint }),
    year: ask.year(w.year, { hint: w.yearHint, min: 1990 }),
  })
  .check(({ asOf, year }) => year > Number(asOf.slice(0, 4)) && { field: 'year', code: 'YEAR_AFTER_DATE' });

export function creationFields(owner: Owner): FormField<NewRuleSet> {
  if (owner.kind !== 'territory') return headingFields;
  return ask.group({ heading: headingFields, localOnly: ask.tick(w.localOnly) }).map<NewRuleSet>(
    ({ heading, localOnly }) => ({ ...heading, isLocalOnly: localOnly }),
    ({ isLocalOnly = false, ...heading }) => ({ heading, localOnly: isLocalOnly }),
  );
}

function periodField(label: Said, hint?: Said): FormField<string> {
  return ask.text(label, { hint, width: 'short' }).or('');
}

function criterionField(fields: readonly Field[]): FormField<Criterion> {
  const tested = fields.map(({ key, label }): [string, Said] => [
    `field:${key}`,
    { fr: w.profileField.fr(label.fr), en: w.profileField.en(label.en) },
  ]);
  const details = {
    alternative: ask
      .one(w.alternative, alternatives, (value) => ({ value, label: value }), {
        hint: w.alternativeHint,
        prompt: w.always,
      })
      .ifBlank(undefined),
    source: ask.text(w.source, { max: 500 }).or(''),
    rival: ask.text(w.rival).or(''),
    rivalSource: ask.text(w.rivalSource, { max: 500 }).or(''),
    unknown: ask.tick(w.thresholdUnknown),
    blankFails: ask.tick(w.blankFails),
  };
  return ask
    .group<CriterionAnswers>({
      fact: ask.text(w.fact).askedAs(ask.choice(w.fact, { ...metricNames, ...Object.fromEntries(tested) })),
      period: periodField(w.period, w.periodHint),
      op: ask.choice(w.operator, operatorNames),
      value: ask.text(w.threshold, { hint: w.thresholdHint, max: 5000, hasDecimals: true }).ifBlank(''),
      ...ask.section(w.more, details, folded),
    })
    .resolve(
      (answers, { lang }) => criterionOf(answers, fields, lang),
      (criterion, lang) => criterionAnswers(criterion, fields, lang),
    );
}

/** `fields`: those of the actors that a criterion may test. */
export function criteriaField(fields: readonly Field[]): FormField<readonly Criterion[]> {
  const row = { kept: criterionField(fields).onlyWith('remove', ['']), remove: ask.tick(w.removeCondition) };
  return ask
    .rows(w.condition, row, { more: w.addCondition })
    .named('criterion')
    .ifBlank([])
    .map<readonly Criterion[]>(
      (rows) => rows.flatMap(({ kept }) => kept ?? []),
      (criteria) => criteria.map((kept) => ({ kept, remove: false })),
    );
}

/** Posted as `<prefix>-fact` and `<prefix>-period`. */
function factField(
  prefix: string,
  list: FormField<MetricKey>,
  period: FormField<string>,
): FormField<FactName | null> {
  return ask
    .group({
      fact: ask.text(w.fact).askedAs(list).named(`${prefix}-fact`).ifBlank(''),
      period: period.named(`${prefix}-period`),
    })
    .resolve<FactName | null>(
      (answers) => (answers.fact === '' ? ok(null) : factOf(answers)),
      (fact) => (fact ? factAnswers(fact) : { fact: '', period: '' }),
    );
}

const measured = metricKeys.filter((key) => metrics[key].unit !== 'yes_no');

const tieFields = {
  tie: factField(
    'tie',
    ask.choice(w.tieBreak, metricNames, { hint: w.tieBreakHint, prompt: w.none }),
    periodField(w.tiePeriod),
  ),
  isLowest: ask.tick(w.lowest).named('tie-lowest'),
  minimum: ask.integer(w.minimum, { hint: w.minimumHint, min: 1, max: placesMax }).optional(),
};

const rankingFields: FormField<TrackRules['ranking']> = ask
  .group({
    by: factField(
      'rank',
      ask.choice(w.rankBy, metricNames, { among: measured, prompt: w.none }),
      periodField(w.rankPeriod, w.periodHint),
    ),
    places: ask.integer(w.places, { min: 1, max: placesMax }).optional(),
    placesUnknown: ask.tick(w.placesUnknown),
    ...ask.section(w.ties, tieFields, folded),
  })
  .check(
    ({ by, places, placesUnknown }) =>
      by && !places && !placesUnknown && { field: 'places', code: 'REQUIRED' },
  )
  .check(({ by, places, tie, minimum }) =>
    Object.entries({ places, 'tie-fact': tie, minimum })
      .filter(([, value]) => by === null && value !== null)
      .map(([field]) => ({ field, code: 'NEEDS_RANKING' })),
  )
  .map<TrackRules['ranking']>(
    ({ by, places, tie, isLowest, minimum }) =>
      by === null
        ? undefined
        : {
            by,
            places,
            ...(tie && { tieBreak: { fact: tie, order: isLowest ? 'lowest' : 'highest' } }),
            ...(minimum && { minimumPerRegion: minimum }),
          },
    (ranking) => ({
      by: ranking?.by ?? null,
      places: ranking?.places ?? null,
      placesUnknown: ranking?.places === null,
      tie: ranking?.tieBreak?.fact ?? null,
      isLowest: ranking?.tieBreak?.order === 'lowest',
      minimum: ranking?.minimumPerRegion ?? null,
    }),
  );

export function trackFields(fields: readonly Field[]): FormField<TrackContent> {
  return ask.group<TrackContent>({
    title: titleField,
    criteria: criteriaField(fields),
    ...ask.section(w.ranking, { ranking: rankingFields }, { kind: 'group', hint: w.rankingHint }),
  });
}
