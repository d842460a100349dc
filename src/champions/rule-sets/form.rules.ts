// Reads the forms of a rule set, and gives the values that fill them.

import { parseBoolean } from '#kit/base/boolean.ts';
import { namesOtherCurrency, parseDecimal } from '#kit/base/decimal.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';
import { type Field, isOrdered } from '#register/public.ts';
import { operators, type Reading } from '../evaluator/condition.rules.ts';
import { decimalOf } from '../evaluator/decimal.rules.ts';
import {
  type FactName,
  isYear,
  metricKeys,
  metricOf,
  metrics,
  splitFact,
  type Unit,
} from '../metrics/catalogue.rules.ts';
import { fieldCriterion, testedField } from './field-criteria.rules.ts';
import { alternatives, type Criterion, type RuleContent, type TrackRules } from './rule-set.rules.ts';

type RuleFault =
  | 'UNKNOWN_FACT'
  | 'PERIOD_INVALID'
  | 'PERIOD_UNUSED'
  | 'NUMBER_INVALID'
  | 'WRONG_UNIT'
  | 'YES_OR_NO'
  | 'EQUALS_ONLY'
  | 'EQUALS_ONLY_FIELD'
  | 'FIELD_VALUE'
  | 'SOURCES_DIFFER'
  | 'NEEDS_RANKING'
  | 'YEAR_AFTER_DATE';
export type RuleReader = Omit<FormReader<RuleFault>, 'result'>;
type Values = Record<string, string>;

export const placesMax = 100_000;

export function readHeading(read: RuleReader): Pick<RuleContent, 'title' | 'asOf' | 'year'> {
  const [title, asOf, year] = [read.said('title', 120), read.day('asOf'), read.count('year', 1990, 2199)];
  if (read.sound('asOf') && year > Number(asOf.slice(0, 4))) read.object('year', 'YEAR_AFTER_DATE');
  return { title, asOf, year };
}

/** The fields `<prefix>fact` and `<prefix>period`. */
export function readFact(read: RuleReader, prefix: string): FactName {
  const [typed, field] = [read.text(`${prefix}fact`), `${prefix}period`];
  const key = metricKeys.find((one) => one === typed);
  if (!key) {
    read.object(`${prefix}fact`, 'UNKNOWN_FACT', { text: typed });
    return 'turnover';
  }
  const { period } = metrics[key];
  if (!period && read.has(field)) read.object(field, 'PERIOD_UNUSED');
  if (!period || (period === 'optional' && !read.has(field))) return key;
  if (period === 'accounts') return `${key}:${read.count(field, 2, 10)}`;
  const text = read.text(field);
  const number = /^\d{1,4}$/.test(text) ? Number(text) : 0;
  if (number < 1 || number > (isYear(number) ? 2199 : 30)) read.object(field, 'PERIOD_INVALID');
  return `${key}:${number}`;
}

const powers: Readonly<Record<string, number>> = { k: 3, m: 6, md: 9, bn: 9 };
const unitSigns: Partial<Record<Unit, RegExp>> = { EUR: /€|eur(os?)?/i, USD: /\$|usd/i, percent: /%/ };

/** « 40 M€ », "1,500,000", « 39,90 % » or « oui », as a decimal string. */
export function readValue(read: RuleReader, field: string, unit: Unit, lang: Lang): string {
  const text = tidyValue(read.text(field, 40));
  if (unit === 'yes_no') {
    const answer = parseBoolean(text);
    if (answer === null) read.object(field, 'YES_OR_NO');
    return answer ? '1' : '0';
  }
  const bare = text.replace(unitSigns[unit] ?? '', '').trim();
  if (namesOtherCurrency(bare) || /[€%]|eur/i.test(bare)) read.object(field, 'WRONG_UNIT');
  const [, minus, digits = '', multiple = ''] = /^([-−])?(.*?)\s*(k|md|m|bn)?$/i.exec(bare) ?? [];
  const number = parseDecimal(digits, lang === 'fr' ? ',' : '.');
  if (!number.ok || number.value.scale > 6) {
    read.object(field, 'NUMBER_INVALID');
    return '0';
  }
  const units = BigInt(number.value.digits) * 10n ** BigInt(powers[multiple.toLowerCase()] ?? 0);
  return decimalOf(minus ? -units : units, number.value.scale);
}

/** What `readValue` reads back as the same value, in either language. */
export function typedValue(value: string, unit: Unit, lang: Lang): string {
  if (unit === 'yes_no') return { fr: ['non', 'oui'], en: ['no', 'yes'] }[lang][Number(value)] ?? '';
  const [whole = '', decimals] = value.split('.');
  const grouped = unit === 'year' ? whole : whole.replace(/\B(?=(\d{3})+$)/g, ' ');
  return decimals ? `${grouped}${lang === 'fr' ? ',' : '.'}${decimals}` : grouped;
}

function readFieldCriterion(read: RuleReader, prefix: string, field: Field, lang: Lang): Criterion {
  const op = read.choice(`${prefix}op`, operators);
  if (op !== '=' && !isOrdered(field)) read.object(`${prefix}op`, 'EQUALS_ONLY_FIELD');
  if (read.has(`${prefix}period`)) read.object(`${prefix}period`, 'PERIOD_UNUSED');
  const parsed = field.parse(read.text(`${prefix}value`, 500), lang);
  if (!parsed.ok)
    read.object(`${prefix}value`, 'FIELD_VALUE', { text: parsed.refusals[0]?.message[lang] ?? '' });
  const value = parsed.ok ? parsed.value : null;
  if (value === null) read.object(`${prefix}value`, 'REQUIRED');
  return fieldCriterion({
    key: field.key,
    type: field.type,
    op,
    value,
    blankFails: read.has(`${prefix}blankFails`),
  });
}

function readCriterion(read: RuleReader, prefix: string, lang: Lang): Criterion {
  const fact = readFact(read, prefix);
  const op = read.choice(`${prefix}op`, operators);
  if (!read.sound(`${prefix}fact`)) return { fact, op, thresholds: null };
  const { unit } = metricOf(fact);
  if (unit === 'yes_no' && op !== '=') read.object(`${prefix}op`, 'EQUALS_ONLY');
  const reading = (value: string, source: string): Reading => ({
    value: readValue(read, prefix + value, unit, lang),
    source: read.has(prefix + source) ? read.text(prefix + source, 500) : '',
  });
  const hasRival = read.has(`${prefix}rival`) || read.has(`${prefix}rivalSource`);
  const isUnknown = read.has(`${prefix}unknown`) && !read.has(`${prefix}value`) && !hasRival;
  const thresholds = isUnknown
    ? null
    : [reading('value', 'source'), ...(hasRival ? [reading('rival', 'rivalSource')] : [])];
  const [first, second] = thresholds ?? [];
  if (first && second && !first.source) read.object(`${prefix}source`, 'SOURCES_DIFFER');
  if (second && (!second.source || second.source === first?.source))
    read.object(`${prefix}rivalSource`, 'SOURCES_DIFFER');
  return { fact, op, thresholds };
}

/** `fields`: those of the actors that a criterion may test. */
export function readCriteria(read: RuleReader, lang: Lang, fields: readonly Field[] = []): Criterion[] {
  return read
    .rows('criterion')
    .filter((prefix) => !read.has(`${prefix}remove`))
    .map((prefix) => {
      const field = fields.find(({ key }) => read.text(`${prefix}fact`) === `field:${key}`);
      const criterion = field
        ? readFieldCriterion(read, prefix, field, lang)
        : readCriterion(read, prefix, lang);
      const letter = `${prefix}alternative`;
      return read.has(letter) ? { ...criterion, alternative: read.choice(letter, alternatives) } : criterion;
    });
}

export function readTrack(
  read: RuleReader,
  id: string,
  lang: Lang,
  fields: readonly Field[] = [],
): TrackRules {
  const track = { id, title: read.said('title', 120), criteria: readCriteria(read, lang, fields) };
  if (!read.has('rank-fact')) {
    for (const field of ['places', 'tie-fact', 'minimum'])
      if (read.has(field)) read.object(field, 'NEEDS_RANKING');
    return track;
  }
  const ranking: TrackRules['ranking'] = {
    by: readFact(read, 'rank-'),
    places: read.has('placesUnknown') && !read.has('places') ? null : read.count('places', 1, placesMax),
    ...(read.has('tie-fact') && {
      tieBreak: { fact: readFact(read, 'tie-'), order: read.has('tie-lowest') ? 'lowest' : 'highest' },
    }),
    ...(read.has('minimum') && { minimumPerRegion: read.count('minimum', 1, placesMax) }),
  };
  return { ...track, ranking };
}

function factValues(fact: FactName, prefix: string): Values {
  const { key, period } = splitFact(fact);
  return { [`${prefix}fact`]: key, [`${prefix}period`]: String(period ?? '') };
}

export function criteriaValues(
  criteria: readonly Criterion[],
  lang: Lang,
  fields: readonly Field[] = [],
): Values {
  const rows = criteria.flatMap(({ fact, op, thresholds, test, alternative = '' }, index) => {
    const [first, second] = thresholds ?? [];
    const typed = (one?: Reading): string => (one ? typedValue(one.value, metricOf(fact).unit, lang) : '');
    return Object.entries({
      ...factValues(fact, ''),
      op,
      value: typed(first),
      source: first?.source ?? '',
      rival: typed(second),
      rivalSource: second?.source ?? '',
      unknown: thresholds ? '' : 'yes',
      alternative,
      ...(test && {
        fact: `field:${test.key}`,
        period: '',
        op: test.op,
        value: testedField(fields, test)?.show(test.value, lang) ?? '',
        blankFails: test.blankFails ? 'yes' : '',
      }),
    }).map(([name, value]) => [`criterion-${index + 1}-${name}`, value]);
  });
  return Object.fromEntries(rows);
}

export function trackValues(
  { title, criteria, ranking }: TrackRules,
  lang: Lang,
  fields: readonly Field[] = [],
): Values {
  return {
    titleFr: title.fr,
    titleEn: title.en,
    ...criteriaValues(criteria, lang, fields),
    ...(ranking && {
      ...factValues(ranking.by, 'rank-'),
      places: String(ranking.places ?? ''),
      placesUnknown: ranking.places === null ? 'yes' : '',
      minimum: String(ranking.minimumPerRegion ?? ''),
    }),
    ...(ranking?.tieBreak && {
      ...factValues(ranking.tieBreak.fact, 'tie-'),
      'tie-lowest': ranking.tieBreak.order === 'lowest' ? 'yes' : '',
    }),
  };
}
