import { namesOtherCurrency, unitPower } from './decimal.ts';
import { recentResults } from './recent-results.ts';
import { plainWords } from './text.ts';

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
/** « F CFP », « FCFP », « francs Pacifique », "CFP francs". « CFP » alone must end the text, or come before an amount. */
const pacificFrancs = new RegExp(
  [
    String.raw`(?:de )?${wordStart}(?:f|frs?|francs?)[.\s-]*(?:c\.?f\.?p\b\.?|xpf|(?:du )?pacifiques?)`,
    String.raw`\b(?:cfp|pacific)\sfrancs?`,
    String.raw`${wordStart}(?:xpf(?![a-z])|f?cfpf?(?=$|[)\]]|\s?(?!20\d\d\b)\d))`,
  ].join('|'),
  'i',
);

export function namesPacificFrancs(text: string): boolean {
  return pacificFrancs.test(text);
}

/** Hundredths of a currency as euro cents. Null unless its rate is fixed: 1,000 Pacific francs are 8.38 euros. */
export function inEuroCents(hundredths: bigint, currency: string | null | undefined): bigint | null {
  if (currency === 'EUR') return hundredths;
  return currency === 'XPF' ? (hundredths * 838n + 50_000n) / 100_000n : null;
}

export function hasFixedRate(currency: string | null | undefined): boolean {
  return inEuroCents(0n, currency) !== null;
}

const usualCodes = new RegExp(
  `${wordStart}(?:usd|gbp|chf|cad|aud|jpy|cny|sek|nok|dkk|pln|czk|ils|inr|sgd|hkd|brl|aed|xof|xaf)(?![a-z])`,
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
  if (namesPacificFrancs(text)) return { currency: 'XPF', rest: text.replace(pacificFrancs, instead).trim() };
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

let currencyWords: ReadonlySet<string> | undefined;

/** « dirham », « peso », « ariary »: the words that a currency's French and English names share, and a few that differ. */
function isCurrencyWord(word: string): boolean {
  if (currencyWords === undefined) {
    const [french, english] = ['fr', 'en'].map((lang) => new Intl.DisplayNames(lang, { type: 'currency' }));
    const shared = [...isoCodes].flatMap((code) => {
      const [first = ''] = plainWords(french?.of(code) ?? '').split(' ');
      return plainWords(english?.of(code) ?? '').endsWith(` ${first}`) ? first : [];
    });
    const others = 'f fr dh livre roupie rupee rouble ruble lira krona krone kronor kroner reais shekel';
    currencyWords = new Set([...shared, ...others.split(' ')]);
  }
  return currencyWords.has(word) || currencyWords.has(word.replace(/s$/, ''));
}

/** « (F) », « en dirhams », « Montant MAD »: not euros, though the text may not say which currency it is. */
function suggestsCurrency(text: string): boolean {
  const [, code = ''] = /[\p{Ll}\d][ _]([A-Z]{3})(?: \d{4})?$/u.exec(text) ?? [];
  if (isCurrency(code) || /\b(?:devise|monnaie) locale|\blocal currency/i.test(text)) return true;
  const [, first = '', second = ''] =
    /(?:[([](?:[ei]n )?|\b[ei]n )(?:milli\w+ (?:de|of) )?(\p{L}+)(?: (\p{L}+))?(?:[)\]]|$)/iu.exec(text) ??
    [];
  const words = [first, first.replace(/^[kKM](?=[A-Z])/, ''), second];
  return words.some((word) => word !== '' && word !== 'FR' && isCurrencyWord(plainWords(word)));
}

/** In both fields, undefined means that nothing is stated, and null that what is stated is not understood. */
export interface StatedUnit {
  /** Of ten: 3 for « k€ ». */
  readonly power?: number | null;
  readonly currency?: string | null;
}

/** The cells of a column repeat a few units. */
const recentUnits = recentResults<StatedUnit>(200);

/** The multiple and the currency of a heading, a unit cell or a number format: « CA (k€) », "$M", « en milliers de CHF ». */
export function statedUnit(text: string): StatedUnit {
  return recentUnits(text, () => readUnit(text));
}

function readUnit(text: string): StatedUnit {
  const { currency, rest } = splitCurrency(text, ' € ');
  const others = rest.replace('€', '');
  const second = splitCurrency(others).currency;
  const isUnclear =
    second === null
      ? namesOtherCurrency(others) ||
        /\b[km]?(?:kr|f?cfa|couronnes)\b/i.test(others) ||
        (currency === null && suggestsCurrency(text))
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
