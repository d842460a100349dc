// INSEE's rule for business statistics: at least three companies, none above 85 % of the value. A reader knows every public value
// and can subtract it, so the rule is applied to the confidential values alone, and again to those that were never public.
import { sha256 } from './ids.ts';

const companiesMin = 3;
const percentMax = 85;

/** One company's confidential value. */
export interface Secret<Value> {
  readonly actorId: string;
  readonly value: Value;
  /** The company's value was public before, so a reader may know it. */
  readonly wasPublic?: boolean;
}

/** `none`: nothing is confidential. `unsafe`: the rule fails. `changed`: an earlier edition published another sum. */
export type Release =
  | { readonly verdict: 'none' | 'unsafe' | 'changed'; readonly fingerprint?: undefined }
  | { readonly verdict: 'included'; readonly fingerprint: string };

/**
 * A year's confidential sum is published with one value only, for the same companies: two editions then have no difference to take.
 * `earlier` is the fingerprint of the one already published. It hashes sums that a reader can work out, and no company's value.
 */
function release<Value>(
  secrets: readonly Secret<Value>[],
  sums: readonly (bigint | number)[],
  isSafe: (secrets: readonly Secret<Value>[]) => boolean,
  earlier: string | undefined,
): Release {
  if (secrets.length === 0) return { verdict: 'none' };
  if (!isSafe(secrets) || !isSafe(secrets.filter((one) => !one.wasPublic))) return { verdict: 'unsafe' };
  const fingerprint = sha256(`${secrets.map((one) => one.actorId).sort()} ${sums}`);
  return (earlier ?? fingerprint) === fingerprint
    ? { verdict: 'included', fingerprint }
    : { verdict: 'changed' };
}

export function sumOf(values: readonly { readonly value: bigint }[]): bigint {
  return values.reduce((sum, one) => sum + one.value, 0n);
}

const abs = (value: bigint): bigint => (value < 0n ? -value : value);

/** A zero hides nobody, so it is not one of the three. */
function isSafeSum(secrets: readonly Secret<bigint>[]): boolean {
  const sum = sumOf(secrets);
  const sizes = secrets.map((one) => abs(one.value)).filter((size) => size > 0n);
  return sizes.length >= companiesMin && sizes.every((size) => size * 100n <= abs(sum) * BigInt(percentMax));
}

/** Whether these values may be added to a public total. */
export function releaseSum(secrets: readonly Secret<bigint>[], earlier?: string): Release {
  return release(secrets, [sumOf(secrets)], isSafeSum, earlier);
}

export function countsOf(
  answers: readonly { readonly value: readonly string[] }[],
  codes: readonly string[],
): number[] {
  return codes.map((code) => answers.filter((one) => one.value.includes(code)).length);
}

/**
 * Whether these answers may be counted in a breakdown. The number of respondents is published, so those who did not pick a choice are
 * a cell too. One unsafe cell keeps the confidential answers out of every cell and of the total, which would otherwise give it back.
 */
export function releaseCounts(
  secrets: readonly Secret<readonly string[]>[],
  codes: readonly string[],
  earlier?: string,
): Release {
  const isSafe = (some: typeof secrets): boolean => {
    const picked = countsOf(some, codes).filter((count) => count > 0);
    return (
      picked.length > 0 &&
      picked.every(
        (count) =>
          Math.min(count, some.length - count) >= companiesMin && count * 100 <= some.length * percentMax,
      )
    );
  };
  return release(secrets, countsOf(secrets, codes), isSafe, earlier);
}
