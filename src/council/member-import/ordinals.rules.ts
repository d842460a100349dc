const french =
  `unieme deuxieme troisieme quatrieme cinquieme sixieme septieme huitieme neuvieme dixieme onzieme
  douzieme treizieme quatorzieme quinzieme seizieme`.split(/\s+/);
const english = `first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth
  fourteenth fifteenth sixteenth seventeenth eighteenth nineteenth twentieth`.split(/\s+/);
const others: ReadonlyMap<string, number> = new Map([
  ['premier', 1],
  ['premiere', 1],
  ['seconde', 2],
  ['vingtieme', 20],
  ['trentieme', 30],
]);
const tens: ReadonlyMap<string, number> = new Map([
  ['dix', 10],
  ['vingt', 20],
  ['twenty', 20],
  ['trente', 30],
]);
const romanUnits = ['', 'i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix'];
const suffix = '(?: ?(?:er|ere|re|e|eme|me|em|ieme|ier|iere|nd|nde|d|de|st|rd|th))?';
const inDigits = new RegExp(`^(?:(?:n|no|numero|rang) ?)?(\\d{1,2})${suffix}$`);
const inRoman = /^(x{0,3})(ix|iv|v?i{0,3})(?:er|ere|re|e|eme)?$/;

/** The rank that these plain words state, and nothing else: « dix septieme », « 2nd », « n 3 », « iiie ». */
export function ordinalOf(words: string): number | null {
  const digits = inDigits.exec(words)?.[1];
  if (digits !== undefined) return Number(digits) || null;
  const [, xs = '', units = ''] = inRoman.exec(words) ?? [];
  if (xs + units !== '') return xs.length * 10 + romanUnits.indexOf(units);
  const [, ten, last = ''] = /^(?:(\w+) (?:et )?)?(\w+)$/.exec(words) ?? [];
  const unit = others.get(last) ?? Math.max(french.indexOf(last), english.indexOf(last)) + 1;
  const base = ten === undefined ? 0 : tens.get(ten);
  return unit === 0 || base === undefined ? null : base + unit;
}
