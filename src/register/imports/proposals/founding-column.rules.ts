// Finds the column that says when each organisation was founded.
import { parseDate } from '#kit/dates/parse-date.ts';
import { plainYear } from '../column-values.rules.ts';
import { type Changes, type Sample, shareOf } from './samples.rules.ts';

const founding =
  /\b(?:found(?:ed|ing|ation)|fond(?:ee?|ation)|incorporat\w+|immatricul\w+|constitu\w+|establish\w+|inception|launch\w*|lance\w*|creation (?:\w+ ){0,2}(?:societe|entreprise|startup))\b/;
/** With whole days, these may date a record, a contract or a person. */
const beginning = /\b(?:crea\w+|creee?|start(?:ed)?|debut|demarrage|naissance|nee? en|born)\b/;
const otherEvent =
  /\b(?:promo\w*|cohort\w*|batch|class|saison|season|session|edition|entree?|arrivee|join\w*|adhe\w+|memb\w+|client|customer|partenaire|partner|inscri\w+|incub\w+|accel\w+|accompagn\w+|program\w*|label\w*|laureat\w*|prix|award\w*|selection\w*|sortie|exit\w*|fin|end|clos\w+|cloture|ferm\w+|radi\w+|cessation|acqui\w+|rachat|ipo|lev\w+|tour|round|fund\w*|financ\w+|invest\w*|derni\w+|last|latest|next|updat\w+|maj|jour|modif\w+|ajout\w*|added|contact|visite|contrat|cotisation|fiche|record|dirigeante?|fondateur|founder|produit|product|exercice|fiscal|bilan|ca|effectifs?|code|id|stand|montant|amount)\b/;
/** Alone, these date the row's figures or deal. */
const bareDate =
  /^(?:annee|an|year|date|mois|month|periode?|millesime|fy|quand|when|trimestre|quarter)(?: \d)?$/;

function dateOf(cell: string): string[] {
  const text = plainYear(cell);
  const read = [parseDate(text, 'day-first'), parseDate(text, 'month-first')].find((one) => one.ok);
  return read?.ok ? [read.value] : [];
}

/** 2 if the heading agrees with the values, 1 for past years or months that are spread as companies' ages are, else 0. */
function fit({ field, words, cells }: Sample, thisYear: number): number {
  if (field !== null || otherEvent.test(words) || bareDate.test(words)) return 0;
  const dates = cells.flatMap(dateOf).filter((date) => date >= '1800' && date < String(thisYear + 1));
  if (dates.length <= cells.length * 0.6) return 0;
  if (founding.test(words)) return 2;
  if (shareOf(dates, (date) => date.length === 10 && !date.endsWith('-01')) > 0.5) return 0;
  if (beginning.test(words)) return 2;
  const years = new Set(dates.map((date) => Number(date.slice(0, 4))));
  return years.size >= 3 && Math.max(...years) - Math.min(...years) >= 4 ? 1 : 0;
}

/** Of two columns that only their values suggest, neither is proposed. */
export function foundingColumn(samples: readonly Sample[], thisYear: number): Changes {
  if (samples.some(({ field }) => field === 'active_from')) return [];
  const fits = samples.map((one) => fit(one, thisYear));
  if (fits.includes(2)) return [[fits.indexOf(2), 'active_from']];
  return fits.filter(Boolean).length === 1 ? [[fits.indexOf(1), 'active_from']] : [];
}
