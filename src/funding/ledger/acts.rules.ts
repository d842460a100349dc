import type { Lang } from '#kit/base/i18n.ts';
import { declineAct } from '../model/application-state.rules.ts';
import { conditionIn } from '../model/call.rules.ts';

/** What Totem itself writes as an entry's act. An entry stores one text for both languages, so these must not change. */
export const storedActs = {
  released: 'Solde non utilisé, selon le rapport final / Unused balance, according to the final report',
  adjusted: 'Ajustement aux dépenses retenues / Adjustment to the accepted costs',
  undated:
    'date du versement inconnue, daté du jour de l’attribution / payment date unknown, award date used',
  amended: 'Modification importée / Imported change',
  followed: 'Investissement importé / Imported investment',
  undone: 'Import annulé / Import undone',
  declined: declineAct,
  lapsed: 'Non acceptée dans le délai / Not accepted in time',
} as const;

/** An act for a page, with Totem's own words in the reader's language only. What a person typed is left as it is. */
export function actSaid(act: string, lang: Lang): string {
  const stored = Object.values(storedActs).find((one) => act.includes(one));
  if (!stored) return conditionIn(act, lang);
  const [fr = stored, en = stored] = stored.split(' / ');
  return act.replace(stored, { fr, en }[lang]);
}
