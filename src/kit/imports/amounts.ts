// A cell's amount in euros, given its column's unit and currency.
import { inEuroCents, namesPacificFrancs, splitCurrency, statedUnit } from '../base/currency.ts';
import { hundredthsOf } from '../base/decimal.ts';
import { type Cents, decimalEuros } from '../base/money.ts';
import { parseNumber } from '../base/parse-number.ts';
import { tidyValue } from '../base/text.ts';
import type { ColumnChoice } from './target.ts';
import { isUnit } from './units.ts';

type Unit = Pick<ColumnChoice, 'power' | 'currency'>;

function centsOf(written: string, column: Unit): Cents | false {
  const cell = namesPacificFrancs(written) ? `${splitCurrency(written).rest} XPF` : written;
  const [, before = '', number = '', after = ''] = /^(€|EUR)? ?(\d[\d .,'’]*)(\D*)$/.exec(cell) ?? [];
  const unit = `${after} ${before}`.trim();
  if (unit !== '' && !isUnit(unit)) return false;
  const { power = unit === '' ? column.power : 0, currency = column.currency } = statedUnit(unit);
  if (typeof power !== 'number') return false;
  const read = parseNumber(number, 'number', null, power);
  const hundredths = read.ok ? hundredthsOf(read.value) : null;
  return hundredths !== null && hundredths < 10n ** 15n && (inEuroCents(hundredths, currency) ?? false);
}

/** Accountants write a negative amount as -90, (90) or 90-. */
export function signedCentsOf(cell: string, column: Unit): Cents | false {
  const unsigned = cell.replace(/^(€ ?)?[-−–] ?|(?<=[\d€]) ?[-−–]$/, '$1').replace(/^\((.*)\)$/, '$1');
  const cents = centsOf(unsigned, column);
  return cents !== false && unsigned !== cell ? -cents : cents;
}

/** Under a heading in Pacific francs, « 25 000 F » is in that currency. */
export function withNamedFrancs(cell: string, { currency }: Unit): string {
  return currency === 'XPF' ? cell.replace(/(?<=\d\s?[kM]?)(?:f|frs?|francs?)\.?$/i, ' XPF') : cell;
}

/** An amount in Pacific francs, written in euros. One that cannot be converted names its currency; any other cell stays as it is. */
export function writtenInEuros(cell: string, column: Unit): string {
  if (!/\d/.test(cell) || (column.currency !== 'XPF' && !namesPacificFrancs(cell))) return cell;
  const cents = signedCentsOf(tidyValue(cell), column);
  if (cents !== false) return `${decimalEuros(cents)} €`;
  return splitCurrency(cell).currency === null ? `${cell} XPF` : cell;
}
