// The columns of a list of members, and how they are recognised.

import type { Sequence } from '#kit/base/sequence.ts';
import { mostly, repeatsFewNames, samplesOf } from '#kit/imports/column-values.ts';
import { targetField } from '#kit/imports/field-target.ts';
import { mailRefusalField } from '#kit/imports/mail-refusals/columns.ts';
import {
  isDescriptive,
  personFields,
  personFillers,
  reviewPersonColumns,
} from '#kit/imports/person-columns.ts';
import type { Ask } from '#kit/imports/questions.ts';
import { cancellationHeading, cellWords, headingWords, isBlank, tickOf } from '#kit/imports/status-words.ts';
import { type ColumnChoice, headingField, type ImportTarget } from '#kit/imports/target.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import { balanceExportNames, memberFieldExportNames } from './export-names.rules.ts';
import { memberFields } from './fields.rules.ts';
import { questions } from './import-words.rules.ts';
import {
  isMethod,
  itemOf,
  itemVocabulary,
  memberVocabulary,
  owingVocabulary,
  paidOnVocabulary,
  paidVocabulary,
  refundVocabulary,
  statusOf,
  statusVocabulary,
} from './payment-words.rules.ts';

const deciding = { decides: true, repeats: true };
const amount = { type: 'amount', mayBeSmall: true, repeats: true } as const;

const paymentWord =
  /\b(?:payee?s?|paiements?|reglee?s?|reglements?|versee?s?|versements?|encaisse\w*|acquittee?|a jour|paid|payments?|received)\b/;
const statusWord = /\b(?:statuts?|status|etat|state|situation)\b/;
const owingWord =
  /\b(?:reste|restant|impayee?s?|non payee?|non reglee?|unpaid|outstanding|overdue|retard|balance|solde)\b/;
const duesWord = /\b(?:cotisations?|cotis|montant|amount|dues|prix|price|contribution|membership fee)\b/;
const otherAmount =
  /\b(?:dons?|donations?|promo|remise|discount|options?|frais|tva|vat|tax|net|converted|pourboire)\b/;
const memberWord = /^(?:(?:est|is) )?(?:adherente?|adhesion|membre|member|membership)?$/;
const endWord = /\b(?:echeance|expir\w*|fin|jusqu|validite|end|ends|until|renewal due)\b/;
const startWord =
  /^(?:date|horodateur|timestamp|created(?: date)?(?: utc)?)$|\b(?:adhesion|inscription|commande|cotis\w*|debut|order|start|joined|membership|transaction)\b/;

const referenceWord = /\b(?:reference|ref|numero|num|number|id|identifiant|no?)\b/;
const transactionWord =
  /\b(?:paiement|reglement|virement|cheque|transaction|commande|payment|transfer|order)\b/;

function withoutYear(heading: string): string {
  return headingWords(heading.replace(/(?:19|20)\d\d(?: ?[-/–] ?(?:20)?\d\d)?/g, ' '));
}

function isDates(cells: readonly string[]): boolean {
  return mostly('date', cells);
}

function isAmounts(cells: Sequence<string>): boolean {
  return mostly('number', cells) && !cells.every((cell) => /^[01]$/.test(cell));
}

/** The field of a column whose heading speaks of a payment. */
function paymentField(words: string, cells: readonly string[]): string | null {
  if (
    /\b(?:reference|ref|numero|id|n|lien|link|url|prevue?|souhaitee?|expected|limite|next|prochain|mise a jour|fiscal)\b/.test(
      words,
    )
  )
    return null;
  if (/\b(?:mode|moyen|type|method|source)\b/.test(words)) return 'method';
  if (statusWord.test(words)) return 'status';
  if (/\b(?:date|le|on|at)\b/.test(words) || isDates(cells)) return 'paidOn';
  if (/\bamount\b|\bmontant\b/.test(words) || isAmounts(cells)) return 'amountPaid';
  return 'paid';
}

/** The field of a column whose heading speaks of dues, of being a member, or is a year. */
function duesField(words: string, cells: readonly string[]): string | null {
  // Ticks and words may outnumber the amounts, which must not be lost for that.
  const hasAmount = cells.some((cell) => isAmounts([cell]) && !mostly('year', [cell]));
  if (isAmounts(cells) || (hasAmount && !isDates(cells)) || (cells.length === 0 && words !== ''))
    return duesWord.test(words) || !/^(?:adherent|membre|member)/.test(words) ? 'dues' : null;
  if (isDates(cells)) return null;
  // Under a year, any word says whether that year was paid.
  if (words === '' && !cells.every((cell) => tickOf(cell) !== null)) return 'paid';
  const most = (test: (cell: string) => boolean): boolean => cells.filter(test).length * 2 > cells.length;
  if (memberWord.test(words) && most((cell) => tickOf(cell) !== null)) return 'member';
  return most((cell) => paidVocabulary.knows(cell) && statusOf(cell) !== 'silent') ? 'paid' : null;
}

/** The field that a column's heading and values show together. Null leaves the first guess. */
function shownField(heading: string, cells: readonly string[]): string | null {
  const words = withoutYear(heading);
  if (cancellationHeading.test(words)) return 'refunded';
  if (owingWord.test(words) && !isDates(cells)) return 'owing';
  if (/\ba (?:payer|regler)\b|\bto pay\b|^(?:du|due)$/.test(words) && !isDates(cells))
    return isAmounts(cells) ? 'dues' : 'owing';
  if (otherAmount.test(words)) return null;
  if (
    referenceWord.test(words) &&
    transactionWord.test(words) &&
    !/\b(?:mode|moyen|method|date)\b/.test(words)
  )
    return 'reference';
  if (paymentWord.test(words)) return paymentField(words, cells);
  if (/^(?:mode|moyen)$/.test(words) && cells.some(isMethod)) return 'method';
  if (isDates(cells) && endWord.test(words)) return 'endsOn';
  if (isDates(cells) && startWord.test(words) && !/\b(?:premiere|first|depuis|since)\b/.test(words))
    return 'startsOn';
  if (duesWord.test(words) && statusWord.test(words)) return 'status';
  if (heading !== '' && (duesWord.test(words) || memberWord.test(words))) return duesField(words, cells);
  return cells.some((cell) => itemOf(cell) === 'other') &&
    /\b(?:type|nature|kind|item|produit|product|objet)\b/.test(words)
    ? 'item'
    : null;
}

/** A vocabulary knows « Validé » under any heading, such as « Certificat médical ». That is asked about, unless the cells speak of money. */
function believedField(field: string | null, heading: string, cells: readonly string[]): string | null {
  const { vocabulary } = membersTarget.fields.find((one) => one.name === field) ?? {};
  if (field === 'category' && isAmounts(cells) && /tarif/i.test(heading)) return 'dues';
  if (vocabulary === undefined || headingField(membersTarget, heading) === field) return field;
  if (cells.every(isMethod)) return 'method';
  if (field === 'item') return field;
  const isAboutMoney = cells.some(
    (cell) => statusOf(cell) === 'paid' && !/^recu|^received/.test(cellWords(cell)),
  );
  return isAboutMoney ||
    /^(?:(?:membership|member|order|subscription) status|(?:statut|etat) (?:de l |de la |du )?(?:adhesion|adherent|membre|commande))$/.test(
      withoutYear(heading),
    )
    ? 'status'
    : null;
}

/** Roughly, to compare two columns. */
function wholeTotal(cells: readonly string[]): number {
  return cells.reduce((sum, cell) => sum + Number(cell.replace(/[.,]\d\d?\D*$|\D/g, '')), 0);
}

/** "Fee" is the dues, except in a payment provider's export, where it stands beside a larger amount. */
function withFee(
  fields: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): readonly (string | null)[] {
  const words = headings.map(withoutYear);
  if (fields.includes('dues') || words.some((one) => /^(?:gross|net|total|brut)\b/.test(one))) return fields;
  const paid = wholeTotal(samplesOf(rows, fields.indexOf('amountPaid')));
  return fields.map((field, index) => {
    const cells = samplesOf(rows, index);
    const isFee = /^(?:annual |yearly |member |subscription )?fees?(?: eur)?$/.test(words[index] ?? '');
    return isFee && isAmounts(cells) && wholeTotal(cells) * 2 > paid ? 'dues' : field;
  });
}

const contactHeading =
  /^(?:(?:nom|prenom|et|du|de|l|la|main|primary|personne|a) )*(?:contact(?:er)?|interlocut(?:eur|rice)|dirigeante?|gerante?|representante?|correspondante?|ceo)(?: (?:principale?|name|person|nom))?$/;

/** Beside a column of contacts, « Nom » or « Adhérent » is the company. A person too may have a « Référent ». */
function withContact(
  fields: (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const words = headings.map(headingWords);
  const hasCompany = fields.includes('organisation');
  const names = words.flatMap((_, index) =>
    [null, 'name'].includes(fields[index] ?? null) && mostly('name', samplesOf(rows, index)) ? index : [],
  );
  const headed = (pattern: RegExp): number | undefined => names.find((at) => pattern.test(words[at] ?? ''));
  const contact = headed(contactHeading);
  if (hasCompany) {
    const other = headed(/^(?:nom (?:du )?)?(?:referente?|responsable)$/);
    const isColleague = repeatsFewNames(rows, other ?? -1, fields.indexOf('organisation'));
    const person = contact ?? (isColleague ? undefined : other);
    return person === undefined || fields.includes('name') ? fields : fields.with(person, 'name');
  }
  const company = headed(/^(?:nom|name|(?:nom (?:de l |du )?)?(?:adherent|membre)|member(?: name)?)$/);
  const hasOwnFirstName = fields.some((one, at) => one === 'firstName' && !words[at]?.includes('contact'));
  if (contact === undefined || company === undefined || hasOwnFirstName) return fields;
  return fields
    .map((one) => (one === 'name' ? null : one))
    .with(company, 'organisation')
    .with(contact, 'name');
}

/** A date, a reference and one amount may be a list of payments. Only their dates tell equal instalments apart. */
function askPayments(columns: readonly ColumnChoice[], ask: Ask): readonly ColumnChoice[] {
  const having = (...fields: string[]): ColumnChoice[] =>
    columns.filter((one) => fields.includes(one.field ?? ''));
  const day = having('startsOn').find(({ heading }) => headingWords(heading) === 'date');
  const [sum, ...others] = having('dues', 'amountPaid');
  const isStated = others.length + having('status', 'paid', 'paidOn').length > 0;
  if (!day || !sum || isStated || having('reference').length === 0) return columns;
  const answer = ask({
    name: 'are-payments',
    label: questions.arePayments,
    options: [
      { value: 'yes', label: questions.payments },
      { value: 'no', label: questions.memberships },
    ],
    remembered: true,
  });
  if (answer !== 'yes') return columns;
  return columns
    .with(columns.indexOf(day), { ...day, field: 'paidOn' })
    .with(columns.indexOf(sum), { ...sum, field: 'amountPaid' });
}

/** In the list's own export, they repeat what its other columns say. */
const derivedHeadings = [balanceExportNames.surplusCents, balanceExportNames.lines].flatMap(
  ({ fr, en }): string[] => [fr, en],
);

export const membersTarget: ImportTarget = {
  name: 'memberships',
  label: { fr: 'Des adhésions', en: 'Memberships' },
  rowsMax: 20_000,
  required: [['name', 'organisation', 'payerName', 'siren', 'email']],
  fillers: [...personFillers, 'adhésion', 'membership'],
  fields: [
    ...personFields,
    mailRefusalField,
    { name: 'siren', label: { fr: 'SIREN', en: 'SIREN' }, headings: ['siren', 'siret'], holds: 'siren' },
    {
      name: 'website',
      label: { fr: 'Site web', en: 'Website' },
      headings: ['site', 'site web', 'site internet', 'website'],
    },
    {
      ...targetField(memberFields.year),
      holds: undefined,
      decides: true,
      yearOf: { fr: 'L’adhésion', en: 'The membership' },
    },
    { name: 'startsOn', label: { fr: 'Date d’adhésion', en: 'Start date' }, repeats: true },
    { name: 'endsOn', label: { fr: 'Fin de l’adhésion', en: 'End date' }, ...deciding },
    targetField(memberFields.category),
    { ...targetField(memberFields.duesCents), name: 'dues', ...amount, decides: true },
    {
      name: 'discount',
      label: { fr: 'Montant de la remise', en: 'Discount amount' },
      headings: ['montant code promo', 'montant de la remise', 'montant remise', 'discount amount'],
      ...amount,
    },
    {
      name: 'currency',
      label: { fr: 'Devise', en: 'Currency' },
      headings: ['devise', 'monnaie', 'currency'],
      type: 'unit',
      decides: true,
    },
    {
      name: 'status',
      label: { fr: 'Statut', en: 'Status' },
      headings: ['statut de la commande', 'statut', 'état', 'status'],
      vocabulary: statusVocabulary,
      ...deciding,
    },
    {
      name: 'paid',
      label: { fr: 'Payée (oui ou non)', en: 'Paid (yes or no)' },
      headings: ['payé', 'payée', 'réglé', 'réglée', 'paiement', 'paid', 'payment'],
      vocabulary: paidVocabulary,
      ...deciding,
    },
    {
      name: 'paidOn',
      label: { fr: 'Date du paiement', en: 'Payment date' },
      vocabulary: paidOnVocabulary,
      ...deciding,
    },
    { name: 'method', label: { fr: 'Moyen de paiement', en: 'Payment method' }, ...deciding },
    {
      name: 'reference',
      label: memberFields.paymentReference.label,
      headings: ['référence', 'réf'],
      repeats: true,
    },
    {
      name: 'amountPaid',
      label: { fr: 'Montant payé', en: 'Amount paid' },
      ...amount,
      decides: true,
      expectsTotal: (heading) => /ce jour|to date|so far/i.test(heading),
    },
    {
      name: 'owing',
      label: { fr: 'Reste à payer', en: 'Still owed' },
      holds: 'number',
      vocabulary: owingVocabulary,
      ...deciding,
    },
    {
      name: 'refunded',
      label: { fr: 'Annulée ou remboursée', en: 'Cancelled or refunded' },
      vocabulary: refundVocabulary,
      ...deciding,
    },
    {
      name: 'member',
      label: { fr: 'Adhérent (oui ou non)', en: 'Member (yes or no)' },
      vocabulary: memberVocabulary,
      ...deciding,
    },
    {
      name: 'item',
      label: { fr: 'Adhésion, don ou billet', en: 'Membership, gift or ticket' },
      vocabulary: itemVocabulary,
      ...deciding,
    },
  ],
  fieldOfHeading: (heading) =>
    /^(?:cotisation |dues )?(?:19|20)\d\d$/.test(headingWords(heading)) ? 'dues' : null,
  ignores: (heading) =>
    derivedHeadings.includes(heading) ||
    (isDescriptive(heading) && !statusWord.test(headingWords(heading))) ||
    /^(?:adherent|member|member since|membre depuis|carte d adherent|referente?|suivie? par|owner)$/.test(
      headingWords(heading),
    ),
  // Beside an amount that was paid, another one may be what was due. Without a heading, any amount or name may matter.
  suspects: (heading, cells) =>
    heading === ''
      ? isAmounts(cells) || mostly('name', cells)
      : isAmounts(cells) &&
        cells.every((cell) => /^[1-9]\d{0,3}(?:[.,]\d\d?)? ?€?$|^0$/.test(cell)) &&
        !otherAmount.test(headingWords(heading)) &&
        !/^(?:n|no|num|id|cp|code)\b|\b(?:id|age|effectif|quantite|quantity)\b|^$/.test(
          headingWords(heading),
        ) &&
        !mostly('year', cells),
  askFields: (columns, _rows, ask) => askPayments(columns, ask),
  review: (guessed, headings, rows) => {
    const fields = guessed.map((field, index) => {
      const [heading = '', cells] = [
        headings[index],
        samplesOf(rows, index).filter((cell) => !isBlank(cell)),
      ];
      if (field === 'year' || field === 'currency') return field;
      // The list's own export starts with a column that repeats the organisation or the person.
      if (
        Object.values<string>(memberFieldExportNames.name).includes(headings[3] ?? '') &&
        (index === 0 ? /^(?:Adhérent|Member)$/.test(heading) : derivedHeadings.includes(heading))
      )
        return null;
      // Where another column says who paid, dues of 0 or 1 € are no ticks.
      if (field === 'dues' && guessed.includes('paid') && mostly('number', cells)) return field;
      const isPersonal =
        personFields.some(({ name }) => name === field) && headingField(membersTarget, heading) !== null;
      const shown = isPersonal || field === 'category' ? null : shownField(heading, cells);
      const isSeason = cells.length > 0 && cells.every((cell) => /^20\d\d ?[-/] ?(?:20)?[2-9]\d$/.test(cell));
      return shown ?? (isSeason && !guessed.includes('year') ? 'year' : believedField(field, heading, cells));
    });
    const category = fields.indexOf('category');
    const withOneCategory = fields.map((field, index) =>
      field === 'category' && index > category ? null : field,
    );
    const reviewed = reviewPersonColumns(withFee(withOneCategory, headings, rows), headings, rows);
    return withContact(reviewed, headings, rows);
  },
};
