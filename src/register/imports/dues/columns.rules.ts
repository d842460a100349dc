// The columns of a list of organisations that give their memberships. The import of members recognises them.
import { mostly, samplesOf } from '#kit/imports/column-values.ts';
import { guessFields } from '#kit/imports/guess.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { cellWords, headingWords } from '#kit/imports/status-words.ts';
import type { ColumnChoice, ImportTarget, TargetField, Vocabulary } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { membersTarget } from '#register/community/memberships/import-target.rules.ts';
import { statusOf } from '#register/community/memberships/payment-words.rules.ts';

/** Starts the name of a field of the import of members, in a list of organisations. */
export const duesPrefix = 'dues:';
/** Starts the names of that import's questions. */
export const duesQuestionPrefix = 'dues-';

const paymentFields = ['dues', 'amountPaid', 'paid', 'paidOn', 'owing'];
const offeredFields = [
  ...paymentFields,
  'status',
  'member',
  'year',
  'category',
  'method',
  'reference',
  'refunded',
];

const notMember =
  /^(?:prospects?|leads?|(?:non|pas|not|not a) (?:adherente?|membre|member)|ancienne? (?:adherente?|membre)|ex (?:adherente?|membre)|former member|aucune|none)$/;

function withNonMembers(vocabulary: Vocabulary): Vocabulary {
  const read = (text: string): string | undefined =>
    notMember.test(cellWords(text)) ? 'other' : vocabulary.read?.(text);
  return {
    options: vocabulary.options,
    read,
    knows: (text) => read(text) !== undefined,
    leaveOut: { fr: 'Pas d’adhésion', en: 'No membership' },
  };
}

/** The import of members, for a list in which some rows are no members. */
export const mixedListTarget: ImportTarget = {
  ...membersTarget,
  fields: membersTarget.fields.map((field) =>
    field.vocabulary ? { ...field, vocabulary: withNonMembers(field.vocabulary) } : field,
  ),
};

/** They have no headings and decide nothing, so that a list without dues is asked nothing about them. */
export const duesFields: readonly TargetField[] = mixedListTarget.fields
  .filter(({ name }) => offeredFields.includes(name))
  .map(({ headings: _headings, decides: _decides, ...field }) => ({
    ...field,
    name: duesPrefix + field.name,
    label: { fr: `adhésion : ${field.label.fr}`, en: `membership: ${field.label.en}` },
  }));

export function isDuesColumn({ field }: Pick<ColumnChoice, 'field'>): boolean {
  return field?.startsWith(duesPrefix) ?? false;
}

const duesWord = /\b(?:cotis\w*|adhesions?|dues|memberships?)\b/;
const memberWord = /\b(?:adherente?s?|membres?|members?)\b/;
const otherContribution = /\b(?:sociales?|patronales?|salariales?|foncieres?|urssaf|retraite|mutuelle|cfe)\b/;
/** Any other word may make it another payment, as in « Montant de la subvention ». */
const plainWord =
  /^(?:\d+|montant|amount|fees?|annual|annuelle?|tarif|payee?s?|paid|regle\w*|verse\w*|recue?|received|encaisse\w*|paiement|payment|date|mode|moyen|method|statut|status|etat|reste|solde|balance|outstanding|payer|jour|due?|ref|reference|annee|exercice|saison|year|college|formule|eur|euros?|ttc|ht|a|au|de|en|l|la|le|of|on|)$/;

function tellsPayment(cells: readonly string[]): boolean {
  return cells.some((cell) => ['paid', 'unpaid'].includes(statusOf(cell) ?? ''));
}

/** The field of the import of members, if this column is surely about them. `isFree`: no other field reads it. */
function duesFieldOf(
  guess: string | null,
  heading: string,
  cells: readonly string[],
  isFree: boolean,
): string | null {
  const words = headingWords(heading);
  const isNamed = duesWord.test(words) || memberWord.test(words);
  const isYearly = /^membership \d{4}$/.test(words) && mostly('number', cells);
  const field = guess ?? (isYearly ? 'dues' : null);
  if (field === null || !offeredFields.includes(field) || otherContribution.test(words)) return null;
  // « Année d’adhésion » is the first year.
  if (field === 'year' && isNamed && !words.includes('cotis')) return null;
  if (isNamed) return field;
  const isPlain = isFree && words.split(' ').every((word) => plainWord.test(word));
  return isPlain && (field !== 'status' || tellsPayment(cells)) ? field : null;
}

/**
 * Suggests the columns of dues, in a list that speaks of memberships and gives a payment or a year's members. `isKept` tells the
 * columns that stay as they are.
 */
export function withDuesColumns(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
  isKept: (index: number) => boolean,
): (string | null)[] {
  const words = headings.map(headingWords);
  if (!words.some((one) => duesWord.test(one) || memberWord.test(one))) return [...fields];
  const guessed = guessFields(membersTarget, headings, rows);
  const found = guessed.map((guess, index) =>
    isKept(index)
      ? null
      : duesFieldOf(guess, headings[index] ?? '', samplesOf(rows, index), fields[index] === null),
  );
  // « Team members » or « Nombre de membres » counts other people.
  const isAboutMembers = words.some((one, index) =>
    duesWord.test(one)
      ? !otherContribution.test(one)
      : memberWord.test(one) &&
        (found[index] !== null || fields[index] === 'name' || /^(?:adherente?|membre|member)$/.test(one)),
  );
  if (!isAboutMembers) return [...fields];
  const isDated = (index: number): boolean => yearsOfHeading(headings[index] ?? '').length > 0;
  // « Montant » may be anything's: it is the dues only beside their payment, and where no other column gives them.
  const isVague = (index: number): boolean =>
    found[index] === 'dues' && !/cotis|dues|fee|adhe|memb/.test(words[index] ?? '');
  const hasOwnAmount = found.some((field, index) => field === 'dues' && !isVague(index));
  const givesDues = found.some((field, index) => {
    if (isVague(index)) return false;
    const cells = samplesOf(rows, index);
    // Under a bare « Statut », anything may be « En attente ».
    if (field === 'status')
      return duesWord.test(words[index] ?? '')
        ? tellsPayment(cells)
        : cells.some((cell) => statusOf(cell) === 'paid');
    return cells.length > 0 && (field === 'member' ? isDated(index) : paymentFields.includes(field ?? ''));
  });
  const hasYears = found.some((field, index) => field !== null && isDated(index));
  return fields.map((field, index) => {
    const isSpare = (found[index] === 'year' && hasYears) || (isVague(index) && hasOwnAmount);
    const own = givesDues && !isSpare && found[index];
    if (own) return duesPrefix + own;
    return field ?? (givesDues && guessed[index] === 'currency' && !isKept(index) ? 'unit' : null);
  });
}

/** Whether a private column, such as a « Statut » that also marks prospects, says who is a member. */
export function tellsMembers(heading: string, cells: readonly string[]): boolean {
  return (
    /^(?:statut|status|relation|relationship)$/.test(headingWords(heading)) &&
    cells.some((cell) => /^(?:adherente?|membre|member)$/.test(cellWords(cell)))
  );
}

/** Whether a private column dates the membership, and not something else about the organisation. */
export function datesMembership(heading: string): boolean {
  return duesWord.test(headingWords(heading));
}
