// What the heading of a column of figures is about, without its year and unit.
import { namesPacificFrancs, splitCurrency } from '#kit/base/currency.ts';
import { namesRunningTotal, yearsOfHeading } from '#kit/imports/periods.ts';
import { headingKey } from '#register/actors/model/import-fields.rules.ts';

const filler =
  /^(?:\d+|x\d*|d|de|des|du|en|au|fin|in|of|nb|nombre|number|total|totaux|moyen|annuel|annual|annee|exercice|ht|[km]|mds?|bn|mio|(?:[km]|mds?)?eur(?:os?)?|milliers?|millions?|milliards?|thousands?|billions?)$/;

export function subjectOf(heading: string): string {
  const bare = namesPacificFrancs(heading) ? splitCurrency(heading).rest : heading;
  const words = headingKey(bare.replace(/(?<!\d)(?:19|20)\d{2}(?!\d)/g, ' ')).split(' ');
  return words.filter((word) => !filler.test(word)).join(' ');
}

const raisedSubject =
  /^(?:(?:fonds|montants?|capitaux) leves?|(?:montants? )?levees?(?: fonds)?|(?:(?:funds?|amount|capital) )?raised|fundraising)$/;

/** « Nombre de levées » and « Année de levée » are no amounts. */
export function namesRaised(heading: string): boolean {
  const isOther = heading.includes('%') || /^(?:nb|nombre|number|annee)\b/.test(headingKey(heading));
  return !isOther && yearsOfHeading(heading).length <= 1 && raisedSubject.test(subjectOf(heading));
}

/** « Fonds levés 2023 (M€) », in any currency. */
export function namesYearRaised(heading: string): boolean {
  const isOfOneYear = yearsOfHeading(heading).length === 1 && !namesRunningTotal(heading);
  // « Total levé fin 2023 » is all that was raised until then.
  return isOfOneYear && !/\b(?:fin|au)\b/i.test(heading) && namesRaised(splitCurrency(heading).rest);
}
