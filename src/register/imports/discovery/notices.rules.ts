// What a BODACC notice means for a company. The families and natures are those that the Annuaire des entreprises sorts, in
// workflows/data_pipelines/bodacc of annuaire-entreprises-data-gouv-fr/search-infra (August 2026).
import { foldName } from '#sirene/public.ts';

/** The company leaves one court's register, for another's or by closing a branch, and goes on trading. */
export function isMove(comment: string): boolean {
  const words = foldName(comment);
  if (/patrimoine|fusion|liquidation/.test(words)) return false;
  return /transfer.*(siege|ressort|etablissement)|siege.*transfer|etablissement (secondaire|complementaire)/.test(
    words,
  );
}

/** A striking-off or a judgment is withdrawn. */
export function isWithdrawal(comment: string, family: string): boolean {
  return /^rapport de (la )?radiation/.test(foldName(comment)) || foldName(family).includes('retractation');
}

/** Filings, extracts of judgments, and the law of 1967. */
export function isIgnoredFamily(family: string): boolean {
  return /^(avis de depot|extrait de jugement|loi de 1967)/.test(foldName(family));
}

const procedure = /liquidation judiciaire|redressement judiciaire|sauvegarde/i;

/**
 * The notice's own words. Its complement names people, so only the procedure that it mentions is kept, and only where the nature
 * names none.
 */
export function judgmentWords(family: string, nature: string, complement: string): string {
  const closes = (text: string): boolean => foldName(text).includes('cloture');
  if (nature === '') return family;
  if (closes(family) && !closes(nature)) return `${family} : ${nature}`;
  const isVague = /^autre jugement (prononcant|ouverture)$/.test(foldName(nature));
  const named = isVague && !closes(complement) ? procedure.exec(complement)?.[0] : undefined;
  return named ? `${nature} (… ${named} …)` : nature;
}

const formality =
  /^(depot|liste des creances|(autre )?avis de depot)|designation des organes|accordant un delai/;
const aboutAPerson = /faillite personnelle|interdiction de gerer|retablissement professionnel/;
const ending = /cloture|infirm|mettant fin(?!.*ouvrant)|^jugement (arretant|modifiant|de plan)/;
const opening = /liquidation judiciaire|redressement judiciaire|(?<!plan de )sauvegarde|ouverture.*procedure/;

/**
 * `insolvency` opens, extends or converts proceedings. `ruling` is another decision about them, such as their end or an appeal.
 * Null for a formality, and for a decision about a person.
 */
export function judgmentKind(judgment: string): 'insolvency' | 'ruling' | null {
  const words = foldName(judgment);
  if (formality.test(words) || aboutAPerson.test(words)) return null;
  return words === '' || (opening.test(words) && !ending.test(words)) ? 'insolvency' : 'ruling';
}
