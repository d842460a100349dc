import { isCurrency } from '#kit/base/currency.ts';
import { type Decimal, parseDecimal } from '#kit/base/decimal.ts';
import type { Cents } from '#kit/base/money.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { FormReader } from '#kit/forms/form-reader.ts';

/** A receipt in another currency. The books only know its value in euros. */
export interface ForeignReceipt {
  readonly label: string;
  /** ISO 4217. */
  readonly currency: string;
  /** Exact, with a decimal point. */
  readonly amount: string;
  /** Units of the currency for one euro on `day`, as the European Central Bank quotes them. */
  readonly rate: string;
  readonly day: string;
  readonly cents: Cents;
}

export type ReceiptRefusal =
  | 'CURRENCY_INVALID'
  | 'NUMBER_INVALID'
  | 'CURRENCY_DECIMALS'
  | 'NUMBER_UNCLEAR'
  | 'RATE_MISMATCH'
  | 'RECEIPT_WORTHLESS';

type Reader = Pick<FormReader<ReceiptRefusal>, 'text' | 'object' | 'sound' | 'optional' | 'day' | 'rows'>;

/** What a bank charged may differ from the day's rate by this many per cent. */
const tolerance = 5n;
const centsMax = 999_999_999_999_999n;

/** The rows `receipt-<rank>-…` of a report's form. */
export function readForeignReceipts(read: Reader, today: string): ForeignReceipt[] {
  return read.rows('receipt').flatMap((row) => readReceipt(read, row, today) ?? []);
}

function readReceipt(read: Reader, row: string, today: string): ForeignReceipt | null {
  const label = read.text(`${row}label`);
  const currency = read.text(`${row}currency`).toUpperCase();
  if (currency === 'EUR' || !isCurrency(currency)) read.object(`${row}currency`, 'CURRENCY_INVALID');
  const decimals = read.sound(`${row}currency`) ? decimalsOf(currency) : 3;
  const amounts = possibleValues(read, `${row}amount`).filter((one) => one.scale <= decimals);
  if (amounts.length === 0) read.object(`${row}amount`, 'CURRENCY_DECIMALS', { text: `${decimals}` });
  const rates = possibleValues(read, `${row}rate`);
  const day = read.day(`${row}day`, today);
  const typed = read.optional('amount', `${row}euros`);
  if (!read.sound(`${row}amount`, `${row}rate`, `${row}euros`)) return null;

  const all = amounts.flatMap((amount) =>
    rates.map((rate) => ({ amount, rate, cents: inEuros(amount, rate) })),
  );
  const [only, second] = all.filter(({ cents }) => typed === null || isClose(typed, cents));
  if (!only)
    read.object(`${row}euros`, 'RATE_MISMATCH', {
      amount: all[0]?.cents ?? 0n,
      share: Number(tolerance) * 100,
    });
  else if (second) read.object(`${row}${rates.length > 1 ? 'rate' : 'amount'}`, 'NUMBER_UNCLEAR');
  else if (only.cents === 0n || only.cents > centsMax) read.object(`${row}amount`, 'RECEIPT_WORTHLESS');
  else
    return {
      label,
      currency,
      day,
      amount: written(only.amount),
      rate: written(only.rate),
      cents: typed ?? only.cents,
    };
  return null;
}

function decimalsOf(currency: string): number {
  return (
    new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2
  );
}

/** « 1,250 » has two: one and a quarter, or a thousand and more. */
function possibleValues(read: Reader, field: string): Decimal[] {
  const text = tidyValue(read.text(field, 24));
  const values = ([',', '.'] as const).flatMap((mark) => {
    const parsed = parseDecimal(text, mark);
    return parsed.ok && BigInt(parsed.value.digits) > 0n ? [parsed.value] : [];
  });
  if (values.length === 0) read.object(field, 'NUMBER_INVALID');
  return values[0]?.scale === values[1]?.scale ? values.slice(0, 1) : values;
}

/** Rounded to the nearest cent, a half upwards. */
function inEuros(amount: Decimal, rate: Decimal): Cents {
  const above = BigInt(amount.digits) * 100n * 10n ** BigInt(rate.scale);
  const below = BigInt(rate.digits) * 10n ** BigInt(amount.scale);
  return (2n * above + below) / (2n * below);
}

function isClose(typed: Cents, computed: Cents): boolean {
  return (typed > computed ? typed - computed : computed - typed) * 100n <= computed * tolerance;
}

function written({ digits, scale }: Decimal): string {
  return scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}
