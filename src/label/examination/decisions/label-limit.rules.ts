/** A call's maximum number of labels, and how much of it is used. */
export interface LabelLimit {
  readonly maximum: number;
  /** Granted under the call, and neither withdrawn nor expired. */
  readonly granted: number;
}

/** By how many labels the maximum would be exceeded if `more` were granted. */
export function labelExcess({ maximum, granted }: LabelLimit, more: number): number {
  return Math.max(granted + more - maximum, 0);
}
