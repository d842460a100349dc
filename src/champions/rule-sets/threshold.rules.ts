// A threshold as people type it, in the unit of its fact.
import { parseBoolean } from '#kit/base/boolean.ts';
import { decimalText, namesOtherCurrency } from '#kit/base/decimal.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatDecimal, typedNumber } from '#kit/base/numbers.ts';
import { parseNumber } from '#kit/base/parse-number.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Unit } from '../metrics/catalogue.rules.ts';

const lengthMax = 40;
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
  // A percentage may have three decimals, so the language settles them. A leading currency sign shows an English text.
  const mark = lang === 'fr' ? ',' : '.';
  const number = parseNumber(
    /^[€$]\d/.test(text) ? `€${bare}` : bare,
    'money',
    unit === 'percent' ? mark : lang,
  );
  if (!number.ok && number.refusals.includes('NUMBER_AMBIGUOUS'))
    return refuse({ field, code: 'NUMBER_AMBIGUOUS' });
  if (!number.ok || number.value.scale > 6) return refuse({ field, code: 'NUMBER_INVALID' });
  return ok(decimalText(number.value));
}

/** What `parseThreshold` reads back as the same value, in either language. */
export function thresholdText(value: string, unit: Unit, lang: Lang): string {
  if (unit === 'yes_no') return { fr: ['non', 'oui'], en: ['no', 'yes'] }[lang][Number(value)] ?? '';
  const text = unit === 'percent' ? value : value.replace(/\.\d{3}$/, '$&0');
  return unit === 'year' ? typedNumber(text, lang) : formatDecimal(text, lang, ' ');
}
