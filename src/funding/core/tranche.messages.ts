import type { Lang } from '#kit/base/i18n.ts';
import type { Tranche } from '../model/application.rules.ts';
import { basisNames, conditionIn } from '../model/call.rules.ts';

export const basisChoices = {
  signature: { fr: 'À la signature, sans rapport', en: 'On signature, with no report' },
  report: { fr: 'Sur un rapport intermédiaire', en: 'On an interim report' },
  final: { fr: 'Sur le rapport final', en: 'On the final report' },
} as const;

/** A tranche's condition, with when it is paid unless the condition says just that. */
export function conditionSaid({ condition, basis }: Tranche, lang: Lang): string {
  const text = conditionIn(condition, lang);
  if (!basis || text === basisNames[basis][lang]) return text;
  return `${text} (${basisChoices[basis][lang].toLowerCase()})`;
}
