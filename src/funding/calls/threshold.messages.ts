import type { Lang } from '#kit/base/i18n.ts';
import { worded } from '#kit/http/objection.ts';
import type { Threshold } from '../model/call.rules.ts';

const comparisons = {
  above: { fr: 'plus de {limit}', en: 'more than {limit}' },
  from: { fr: '{limit} ou plus', en: '{limit} or more' },
} as const;

/** The totals for which `reachesThreshold` wants a signed text. */
export function thresholdText({ cents, operator }: Threshold, lang: Lang): string {
  return worded(comparisons[operator], { limit: BigInt(cents) }, lang);
}
