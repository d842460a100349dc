/**
 * Whether a run lost too many companies for them to have closed or moved: more than a quarter and at least three, or all.
 * A change in the service is then the likelier cause.
 */
export function isFarFewer(found: number, missing: number): boolean {
  return missing * 4 > found + missing && (missing >= 3 || found === 0);
}
