// Finds the column that says when each organisation was founded.
import { parseDate } from '#kit/dates/parse-date.ts';
import { plainYear } from '../column-values.rules.ts';
import { type Changes, type Sample, shareOf } from './samples.rules.ts';

const founding =
  /^(?:found(?:ed|ing|ation)|fond(?:ee?|ation)|incorporat\w+|immatricul\w+|constitu\w+|establish\w+|inception|launch(?:ed)?|lance(?:e|ment)?|exist\w+)$/;
/** With whole days, these may date a record or a contract, unless the heading names the company. */
const beginning = /^(?:crea(?:tion|ted)?|creee?|start(?:ed)?|debut|demarrage|nee?|born)$/;
const company =
  /^(?:societe|entreprise|startup|structure|boite|organi[sz]ation|org|company|business|activite|activity|rcs|insee|sirene)$/;
const filler =
  /^(?:annee|an|year|yr|date|dt|mois|month|d[eu]?|l[ae]?|en|et|au|of|the|in|on|at|and|votre|your|when|was|quelle|est|depuis|since|officielle|official|juridique|legale?|a+|y+|mm|jj|dd)$/;

export function dateOf(cell: string): string[] {
  const text = plainYear(cell);
  const read = [parseDate(text, 'day-first'), parseDate(text, 'month-first')].find((one) => one.ok);
  return read?.ok ? [read.value] : [];
}

/** The words of a heading that say what it dates. */
export function eventWords(words: string): string[] {
  const all = words.replace('start up', 'startup').split(' ');
  return all.filter((word) => !filler.test(word) && !company.test(word));
}

/** Any other word in the heading may name another event, as in « Lancement du produit ». */
function datesFounding({ field, words, cells }: Sample, thisYear: number): boolean {
  const all = words.replace('start up', 'startup').split(' ');
  const namesCompany = all.some((word) => company.test(word));
  const events = eventWords(words);
  const isStart = (word: string): boolean =>
    founding.test(word) || beginning.test(word) || (namesCompany && word === 'naissance');
  if (field !== null || events.length === 0 || !events.every(isStart)) return false;
  const dates = cells.flatMap(dateOf).filter((date) => date >= '1800' && date < String(thisYear + 1));
  if (dates.length <= cells.length * 0.6) return false;
  if (namesCompany || events.some((word) => founding.test(word))) return true;
  return shareOf(dates, (date) => date.length === 10 && !date.endsWith('-01')) <= 0.5;
}

/** The date is public, and past years could be those of any event, so values alone never decide. */
export function foundingColumn(samples: readonly Sample[], thisYear: number): Changes {
  if (samples.some(({ field }) => field === 'active_from')) return [];
  const found = samples.find((one) => datesFounding(one, thisYear));
  return found ? [[found.index, 'active_from']] : [];
}
