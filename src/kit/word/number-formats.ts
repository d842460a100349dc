const romans = {
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
};

function roman(value: number): string {
  let [text, rest] = ['', value];
  for (const [letters, worth] of Object.entries(romans)) {
    text += letters.repeat(Math.floor(rest / worth));
    rest %= worth;
  }
  return text;
}

/** After z come aa, bb and so on. */
function repeated(signs: string, value: number): string {
  return signs.charAt((value - 1) % signs.length).repeat(Math.ceil(value / signs.length));
}

const alphabet = 'abcdefghijklmnopqrstuvwxyz';

/** Undefined for a format that is not known, such as numbers in words. */
export function formatNumber(value: number, format: string): string | undefined {
  if (format === 'none' || format === 'bullet') return '';
  if (format === 'decimalZero') return String(value).padStart(2, '0');
  if (format === 'decimal' || value < 1 || value > 3999) return String(value);
  if (format === 'lowerLetter') return repeated(alphabet, value);
  if (format === 'upperLetter') return repeated(alphabet, value).toUpperCase();
  if (format === 'lowerRoman') return roman(value);
  if (format === 'upperRoman') return roman(value).toUpperCase();
  return format === 'chicago' ? repeated('*†‡§', value) : undefined;
}
