// A threshold as people type it, in the unit of its fact.
import { parseBoolean } from '#kit/base/boolean.ts';
import { namesOtherCurrency, parseDecimal } from '#kit/base/decimal.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { Objection } from '#kit/http/objection.ts';
import { decimalOf } from '../evaluator/decimal.rules.ts';
import type { Unit } from '../metrics/catalogue.rules.ts';

const lengthMax = 40;
const powers: Readonly<Record<string, number>> = { k: 3, m: 6, md: 9, bn: 9 };
const unitSigns: Partial<Record<Unit, RegExp>> = { EUR: /€|eur(os?)?/i, USD: /\$|usd/i, percent: /%/ };

/** « 40 M€ », "1,500,000", « 39,90 % » or « oui », as a decimal string. A fault is about `field`. */
export function parseThreshold(
  field: string,
  typed: string,
  unit: Unit,
  lang: Lang,
): Result<string, Objection> {
  if (typed === '') return refuse({ field, code: 'REQUIRED' });
  if (typed.length > lengthMax) return refuse({ field, code: 'TOO_LONG', text: String(lengthMax) });
  const text = tidyValue(typed);
  if (unit === 'yes_no') {
    const answer = parseBoolean(text);
    return answer === null ? refuse({ field, code: 'YES_OR_NO' }) : ok(answer ? '1' : '0');
  }
  const bare = text.replace(unitSigns[unit] ?? '', '').trim();
  if (namesOtherCurrency(bare) || /[€%]|eur/i.test(bare)) return refuse({ field, code: 'WRONG_UNIT' });
  const [, minus, digits = '', multiple = ''] = /^([-−])?(.*?)\s*(k|md|m|bn)?$/i.exec(bare) ?? [];
  const number = parseDecimal(digits, lang === 'fr' ? ',' : '.');
  if (!number.ok || number.value.scale > 6) return refuse({ field, code: 'NUMBER_INVALID' });
  const units = BigInt(number.value.digits) * 10n ** BigInt(powers[multiple.toLowerCase()] ?? 0);
  return ok(decimalOf(minus ? -units : units, number.value.scale));
}

/** What `parseThreshold` reads back as the same value, in either language. */
export function thresholdText(value: string, unit: Unit, lang: Lang): string {
  if (unit === 'yes_no') return { fr: ['non', 'oui'], en: ['no', 'yes'] }[lang][Number(value)] ?? '';
  const [whole = '', decimals] = value.split('.');
  const grouped = unit === 'year' ? whole : whole.replace(/\B(?=(\d{3})+$)/g, ' ');
  return decimals ? `${grouped}${lang === 'fr' ? ',' : '.'}${decimals}` : grouped;
}
