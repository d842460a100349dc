// Exact arithmetic on decimal strings such as "-12.50".
import { decimalText, scaled, scaleOf } from '#kit/base/decimal.ts';

export function isDecimal(value: unknown): value is string {
  return typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value);
}

/** Negative, zero or positive. Rounding to a double keeps the order, so only equal doubles need the exact comparison. */
export function compareDecimals(a: string, b: string): number {
  if (a === b) return 0;
  const [x, y] = [Number(a), Number(b)];
  if (x !== y) return x < y ? -1 : 1;
  const scale = Math.max(scaleOf(a), scaleOf(b));
  const difference = scaled(a, scale) - scaled(b, scale);
  return difference < 0n ? -1 : Number(difference > 0n);
}

/** The absolute difference. */
export function distanceBetween(a: string, b: string): string {
  const scale = Math.max(scaleOf(a), scaleOf(b));
  // Whole numbers of up to 15 digits are exact as doubles, and much faster.
  if (scale === 0 && a.length <= 15 && b.length <= 15) return String(Math.abs(Number(a) - Number(b)));
  const difference = scaled(a, scale) - scaled(b, scale);
  return decimalOf(difference < 0n ? -difference : difference, scale);
}

/** `units` times ten to the power of minus `scale`, without trailing zeros. */
export function decimalOf(units: bigint, scale: number): string {
  return decimalText({ digits: String(units), scale });
}

const quotientScale = 20;

/**
 * A fraction with a positive denominator, to 20 decimals. A remainder adds a last digit, so that the result compares with
 * any threshold of up to 20 decimals as the fraction itself does.
 */
export function quotient(numerator: bigint, denominator: bigint): string {
  const shifted = numerator * 10n ** BigInt(quotientScale);
  const remainder = shifted % denominator;
  const last = remainder < 0n ? -1n : BigInt(remainder > 0n);
  return decimalOf((shifted / denominator) * 10n + last, quotientScale + 1);
}
