import { inLang, type Lang } from '../base/i18n.ts';
import { formatAmount } from '../base/money.ts';
import { formatNumber } from '../base/numbers.ts';
import { parseDate } from '../dates/parse-date.ts';
import { formatPartialDate } from '../dates/partial-date.ts';
import type { Bound, Condition } from './filters.ts';
import { chipWords } from './messages.ts';

const valuesNamed = 3;

/** What a chip says after its column's name: « Sète, Mèze », « de 10 à 50 », « vide ». */
export function chipText<Row>(condition: Condition<Row>, lang: Lang): string {
  const { filter, oneOf, noneOf, contains, min, max, empty } = condition;
  const w = inLang(chipWords, lang);
  const named = (values: readonly string[]): string => {
    const choices =
      filter.type === 'choice' ? filter.choices.filter((one) => values.includes(one.value)) : [];
    const labels = choices.slice(0, valuesNamed).map((one) => one.label);
    return labels.join(', ') + (choices.length > valuesNamed ? ` +${choices.length - valuesNamed}` : '');
  };
  const [from, to] = [min && boundText(min, lang), max && boundText(max, lang)];
  const ends = filter.type === 'date' ? { min: w.since, max: w.until } : { min: w.atLeast, max: w.atMost };
  const range = from && to ? w.between(from, to) : (from && ends.min(from)) || (to && ends.max(to));
  const narrowing = [oneOf.length > 0 && named(oneOf), contains !== '' && w.contains(contains), range]
    .filter(Boolean)
    .join(', ');
  const excluded = noneOf.length > 0 && w.except(named(noneOf));
  if (narrowing === '')
    return [empty === false && w.notEmpty, excluded || (empty && w.empty)].filter(Boolean).join(', ');
  return [empty ? w.orEmpty(narrowing) : narrowing, excluded].filter(Boolean).join(', ');
}

function boundText({ typed, value }: Bound, lang: Lang): string {
  if (typeof value === 'number') return Math.abs(value) < 10_000 ? typed : formatNumber(value, lang);
  if (typeof value === 'bigint') return formatAmount(value, lang);
  const date = value === null ? null : parseDate(typed);
  return date?.ok ? formatPartialDate(date.value, lang) : typed;
}
