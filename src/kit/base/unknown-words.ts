import { plainWords } from './text.ts';

const abbreviations = /^(?:n ?[acdr]|n ?s ?p|tb[acd]|null|nan)$/;
const french =
  /^(?:(?:montant|chiffre|donnee)s? )?(?:(?:non|pas) (?:connu|communique|divulgue|devoile|renseigne|precise|publie|public|disponible|dispo)|inconnu|indisponible|confidentiel(?:le)?|ne sai[st] pas|pas de donnee|a (?:preciser|confirmer))e?s?$/;
const english =
  /^(?:amount )?(?:unknown|undisclosed|unavailable|unspecified|confidential|no data|not (?:known|disclosed|available|provided|reported|specified|public))(?: amount)?$/;

/** True for an empty cell, a dash, « n.c. », "undisclosed" and the like. « #N/A » is a formula that failed, and « néant » may be zero. */
export function saysNothing(text: string): boolean {
  if (/^#|\d|[^\p{Script=Latin}\P{L}]/u.test(text)) return false;
  const words = plainWords(text);
  if (words === '') return !/\p{So}/u.test(text);
  return [abbreviations, french, english].some((pattern) => pattern.test(words));
}
