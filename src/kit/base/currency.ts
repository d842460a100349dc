import { namesOtherCurrency, unitPower } from './decimal.ts';

const isoCodes = new Set(Intl.supportedValuesOf('currency'));

export function isCurrency(code: string): boolean {
  return isoCodes.has(code);
}

/** A code may follow a multiple, as in « kUSD », but not end a word, as in « valeur ». */
const wordStart = '(?<=(?:^|[^a-z])(?:k|m|mds?)?)';
const spellings: readonly (readonly [RegExp, string])[] = [
  [new RegExp(`(?:d['’])?(?:€|${wordStart}eur(?:os?)?(?![a-z]))`, 'i'), 'EUR'],
  [/(?<![a-z])(?:ca?|cad|can)\$|\$ ?ca[nd]?\b|(?:de )?dollars? canadiens?|canadian dollars?/i, 'CAD'],
  [/(?<![a-z])au?\$|\$ ?aud?\b|(?:de )?dollars? australiens?|australian dollars?/i, 'AUD'],
  [/(?<![a-z])hk\$|\$ ?hk\b/i, 'HKD'],
  [/(?<![a-z])nz\$|\$ ?nz\b/i, 'NZD'],
  [/(?<![a-z])sg?\$|\$ ?sg\b/i, 'SGD'],
  [/(?<![a-z])r\$/i, 'BRL'],
  [/(?<![a-z])mx\$/i, 'MXN'],
  [/(?:us ?)?\$(?: ?usd?\b)?|(?:de |u\.?s\.? )?dollars?(?: us\b| am[ée]ricains?)?/i, 'USD'],
  [/£(?:gb\b)?|(?:de )?livres? sterling|\bpounds?(?: sterling)?|\bsterling/i, 'GBP'],
  [/(?:de )?francs? suisses?|swiss francs?|\bs?fr\.(?! ?[a-z])/i, 'CHF'],
  [/jp¥|(?:de )?\byens?\b/i, 'JPY'],
  [/cn¥|(?:de )?\byuans?\b|\brmb\b/i, 'CNY'],
  [/₹/, 'INR'],
  [/₪/, 'ILS'],
  [/₩/, 'KRW'],
  [/zł/i, 'PLN'],
];
const usualCodes = new RegExp(
  `${wordStart}(?:usd|gbp|chf|cad|aud|jpy|cny|sek|nok|dkk|pln|czk|ils|inr|sgd|hkd|brl|aed|xpf|xof|xaf)(?![a-z])`,
  'i',
);
/** Other codes are also words, such as TOP and ALL: they count beside a number, alone, in brackets, or after « en ». */
const anyCode =
  /(?<=(?:^|[\d([]|\b(?:[ei]n|[EI]N|de|of) ) ?(?:k|K|M|Mds?)? ?)[A-Z]{3}(?=$|[)\]]| ?\d[\d.,]| ?(?:k|m|M|milli\w+)\b)/g;

export interface NamedCurrency {
  /** ISO 4217. */
  readonly currency: string | null;
  readonly rest: string;
}

/** The currency that a text names, and the text with `instead` in its place. `$` alone is USD. */
export function splitCurrency(text: string, instead = ' '): NamedCurrency {
  const code = usualCodes.exec(text)?.[0];
  // In « CAD $ », the code says which dollar it is.
  if (code !== undefined)
    return {
      currency: code.toUpperCase(),
      rest: text.replace(usualCodes, instead).replace(/[$¥£]/, '').trim(),
    };
  for (const [pattern, currency] of spellings)
    if (pattern.test(text)) return { currency, rest: text.replace(pattern, instead).trim() };
  const other = text.match(anyCode)?.find(isCurrency);
  return other
    ? { currency: other, rest: text.replace(other, instead).trim() }
    : { currency: null, rest: text };
}

/** In both fields, undefined means that nothing is stated, and null that what is stated is not understood. */
export interface StatedUnit {
  /** Of ten: 3 for « k€ ». */
  readonly power?: number | null;
  readonly currency?: string | null;
}

/** The multiple and the currency of a heading, a unit cell or a number format: « CA (k€) », "$M", « en milliers de CHF ». */
export function statedUnit(text: string): StatedUnit {
  const { currency, rest } = splitCurrency(text, ' € ');
  const others = rest.replace('€', '');
  const second = splitCurrency(others).currency;
  const isUnclear =
    second === null
      ? namesOtherCurrency(others) || /\b[km]?(?:kr|f?cfa|couronnes)\b/i.test(others)
      : second !== currency;
  const bare = rest
    .replace(/\bde +€/, '€')
    .replace(/\bb +€|€ +b\b|^b$/i, 'Md')
    .replace(/\bmm\b|^mn?$/i, 'millions');
  const power = unitPower(bare.replace(/^Md$|^bn$/i, 'milliards'));
  return {
    power: power === 0 ? undefined : power,
    currency: isUnclear ? null : (currency ?? undefined),
  };
}
