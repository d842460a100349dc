// What the headings and the labels of a budget mean.
import { plainWords } from '#kit/base/text.ts';
import { isUnit } from '#kit/imports/units.ts';

export type Side = 'cost' | 'income' | 'target';

/** Matched against `bareWords`. The first that matches wins. */
const headings = {
  id: /^(identifiant totem|totem id)$/,
  withoutYear: /^(sans annee|no year)$/,
  year: /^(annees?|exercice|year)$/,
  start: /^(date |annee |forecasted )?(debut|demarrage|lancement|start)( date)?$/,
  end: /^(date |annee )?(fin|echeance|end|due|deadline)( date)?$/,
  description: /^(description|descriptif|contenu|resume|details?)( action)?$/,
  priority: /^(priorite|axe|axe strategique|volet|pilier|priority)$/,
  lead: /^(structure |organisme )?(pilote|pilotage|porteur|porteuse|porte par|responsable|referente?|chef (file|projet)|maitre ouvrage|lead|owner|responsible)( action)?$/,
  target: /^(cibles?|indicateur|objectif chiffre|resultat attendu|targets?)$/,
  startValue: /^(valeur depart|valeur initiale|depart|starting value)$/,
  value: /^(valeur visee|valeur cible|target value)$/,
  isRunningCosts: /^(frais equipe|running costs)$/,
  wording: /^(objet|purpose)$/,
  funderKind: /^(type financeur|funder type)$/,
  kind: /^(nature|apport|forme|type apport|kind|contribution type)$/,
  statedDay: /^(date etat|date vote|status date)$/,
  state: /^(etat|statut|situation|ou est on|status|state)( financement| demande)?$/,
  mayBeNamed: /^(nommer public|name public)$/,
  action: /^(action financee|action liee|pour action|for action)$/,
  side: /^(sens|type|depenses? (ou )?recettes?|recettes? (ou )?depenses?)$/,
  title:
    /^((nom|titre|intitule|libelle|nature|postes?|source) )?(postes?|intitule|libelle|titre|nom|designation|rubrique|ligne|projet|operation|actions?|financeurs?|qui paie|item|line|name|title|funders?)$/,
} as const;

export type Field = keyof typeof headings;
export const fields = Object.keys(headings) as Field[];

const fillers =
  /\b(de|des|du|d|la|le|les|l|en|of|the|in|previsionnel\w*|prevue?s?|estimee?s?|ht|ttc|[km]?eur|euros?|ke|k|m|milliers|millions|20\d\d)\b/g;

/** Without brackets, units, years and small words: « Coût prévisionnel 2027 (k€) » is « cout ». */
function bareWords(text: string): string {
  const words = plainWords(text.slice(0, 200).replace(/\([^()]*\)/g, ' '));
  return words.replace(fillers, ' ').replace(/ +/g, ' ').trim();
}

const costWords = /^(depenses?|charges|couts?|emplois|besoins|(plan )?actions|costs?|expenses|expenditure)$/;
const incomeWords =
  /^(recettes?|produits|ressources|financements?|financeurs|income|revenue|funding|funders)$/;
const sideFillers =
  /\b(sous|total|totaux|general|postes?|nature|libelle|sources?|montant|directe?s|indirecte?s|eligibles|fonctionnement|investissement|exploitation|[ivx]+|[a-d\d])\b/g;

/** Only for a label that says nothing else: « Total des dépenses », but not « Financement de l’innovation ». */
export function sideOf(label: string): Side | undefined {
  const words = bareWords(label).replace(sideFillers, '').trim();
  if (costWords.test(words)) return 'cost';
  return incomeWords.test(words) ? 'income' : undefined;
}

export function sideOfHeading(heading: string): Side | undefined {
  const words = bareWords(heading);
  if (/\b(financeur|funder|qui paie)\b/.test(words)) return 'income';
  if (/\b(action|projet|operation)$/.test(words)) return 'cost';
  return headings.target.test(words) ? 'target' : sideOf(heading);
}

/** A season such as « 2026-27 » gives both of its years. */
export function yearsIn(text: string): string[] {
  const whole = text.replace(/(?<!\d)(20\d\d) ?[-–/] ?(\d\d)(?![\d/-])/g, '$1 20$2');
  return [...new Set(whole.match(/(?<![\d.,])20[1-6]\d(?![\d]|[.,]\d)/g))];
}

/** 0 for « Année 1 » and « N », 1 for « Année 2 » and « N+1 ». */
export function yearRank(heading: string): number | undefined {
  const [, rank, later] =
    /^(?:(?:annee|an|year) (\d\d?)|(?:annee )?n(?: (\d))?)$/.exec(bareWords(heading)) ?? [];
  if (rank) return Number(rank) - 1;
  if (/N ?[-°]/i.test(heading)) return undefined;
  return later || /^(annee )?n$/.test(bareWords(heading)) ? Number(later ?? 0) : undefined;
}

const amountWords =
  /^(montants?|total|totaux|budget|bp|couts?|somme|subvention|valorisation|global|amount|cost|annee|exercice| )*$/;

/** A field, a year, `total` for an amount, or `funder` for « Financeur 2 ». */
export function headingRole(heading: string): string | undefined {
  if (heading === '' || heading.length > 100) return undefined;
  const words = bareWords(heading);
  const [year, second] = yearsIn(heading);
  const isAmount = amountWords.test(words);
  if (year && !second && (isAmount || sideOf(heading)) && !/^\d+ ?€$/.test(heading)) return year;
  if (/^financeur \d$/.test(words)) return 'funder';
  const field = fields.find((one) => headings[one].test(words));
  if (field) return field;
  if (isAmount && (words === '' ? isUnit(heading) : !second || words.includes('total'))) return 'total';
  return sideOf(heading) && 'title';
}

/** Its cells may be targets or descriptions. */
export function isObjectiveHeading(heading: string): boolean {
  return /^(objectifs?|objectives?|goals?)$/.test(bareWords(heading));
}

export function isPayerHeading(heading: string): boolean {
  return /^(qui (paie|paye|finance)|(co ?)?financeurs?|(finance|paye)e? par|payeurs?|funders?|funded by|who pays)$/.test(
    bareWords(heading),
  );
}

/** Its numbers are not money. */
export function isCodeHeading(heading: string): boolean {
  return (
    heading.includes('%') ||
    /\b(n|no|num|numero|codes?|comptes?|id|ref|siren|siret|taux|part|etp|quantite)\b/.test(
      plainWords(heading),
    )
  );
}

/** `sure` says only that it is a total. `maybe` may also be a name, such as « Total Énergies ». */
export function totalName(label: string): 'sure' | 'maybe' | undefined {
  const words = bareWords(label);
  if (label === '' || costWords.test(words) || incomeWords.test(words)) return 'sure';
  if (!/\b(total|totaux|subtotal|ensemble|somme|cumul)\b/.test(words)) return undefined;
  const rest = words.replace(
    /\b(sous|sub|grand|total|totaux|subtotal|ensemble|somme|cumul|general|global|budget|cout|montant|projet|plan|annuel|axe|volet|phase|nature|kind|au moins|at least|\d+)\b/g,
    '',
  );
  return rest.trim() === '' || sideOf(rest) || /^sous total/.test(words) ? 'sure' : 'maybe';
}

/** A row that is worked out from the others, or that details the one above. */
export function derivedRow(label: string): 'balance' | 'detail' | undefined {
  if (/^(dont|of which) /.test(plainWords(label))) return 'detail';
  const balance =
    /^(solde|ecart|resultat( net| exercice)?|excedent|deficit|benefice|equilibre|reste a (trouver|financer)|balance|surplus|still to find)$/;
  return balance.test(bareWords(label)) ? 'balance' : undefined;
}

export function isPriorityTitle(label: string): boolean {
  return /^(axe|priorite|volet|pilier|priority) /.test(plainWords(label));
}

export function saysInKind(text: string): boolean {
  const words = plainWords(text);
  const at = words.search(/\b(en nature|in kind|contributions volontaires)\b/);
  return at >= 0 && !/\b(hors|sans|dont|compris|et|excluding|including|and)\b/.test(words.slice(0, at));
}

export function looksLikeNumber(cell: string): boolean {
  return (
    cell.length < 40 && /^[-−–+(€ ]*\d[\d\s.,'’]*(?:[kKmM]?(?:€|eur|EUR|euros?)|[kKM%])?[ )]*$/.test(cell)
  );
}
