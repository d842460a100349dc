// INSEE's rule for business statistics: at least three companies, none above 85 % of the value. A reader knows every public value
// and can subtract it, so the rule is applied to the confidential values alone.
import { sha256 } from '#kit/base/ids.ts';

const companiesMin = 3;
const percentMax = 85;

/** One company's confidential value. */
export interface Secret<Value> {
  readonly actorId: string;
  readonly value: Value;
}

/** `none`: nothing is confidential. `unsafe`: the rule fails. `changed`: an earlier edition published another sum. */
export type Release =
  | { readonly verdict: 'none' | 'unsafe' | 'changed'; readonly fingerprint?: undefined }
  | { readonly verdict: 'included'; readonly fingerprint: string };

/**
 * A year's confidential sum is published with one value only, for the same companies: two editions then have no difference to take.
 * `earlier` is the fingerprint of the one already published. It hashes sums that a reader can work out, and no company's value.
 */
function release(
  secrets: readonly Secret<unknown>[],
  sums: readonly (bigint | number)[],
  isSafe: boolean,
  earlier: string | undefined,
): Release {
  if (secrets.length === 0) return { verdict: 'none' };
  if (!isSafe) return { verdict: 'unsafe' };
  const fingerprint = sha256(`${secrets.map((one) => one.actorId).sort()} ${sums}`);
  return (earlier ?? fingerprint) === fingerprint
    ? { verdict: 'included', fingerprint }
    : { verdict: 'changed' };
}

export function sumOf(values: readonly { readonly value: bigint }[]): bigint {
  return values.reduce((sum, one) => sum + one.value, 0n);
}

const abs = (value: bigint): bigint => (value < 0n ? -value : value);

/** Whether these values may be added to a public total. A zero hides nobody, so it is not one of the three. */
export function releaseSum(secrets: readonly Secret<bigint>[], earlier?: string): Release {
  const sum = sumOf(secrets);
  const sizes = secrets.map((one) => abs(one.value)).filter((size) => size > 0n);
  const isSafe =
    sizes.length >= companiesMin && sizes.every((size) => size * 100n <= abs(sum) * BigInt(percentMax));
  return release(secrets, [sum], isSafe, earlier);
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
  const counts = countsOf(secrets, codes);
  const picked = counts.filter((count) => count > 0);
  const isSafe =
    picked.length > 0 &&
    picked.every(
      (count) =>
        Math.min(count, secrets.length - count) >= companiesMin && count * 100 <= secrets.length * percentMax,
    );
  return release(secrets, counts, isSafe, earlier);
}
