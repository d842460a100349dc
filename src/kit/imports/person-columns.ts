// The columns that name a person in a team's spreadsheet, or in an export of memberships or tickets.
import { isEmail } from '../base/email.ts';
import type { Said } from '../base/i18n.ts';
import { addressWords, bareAddress, holdsSeveralAddresses } from '../base/pasted-address.ts';
import type { SheetRow } from '../tables/sheet.ts';
import type { ImportRow } from './cells.ts';
import { mostly, samplesOf } from './column-values.ts';
import { personWords } from './messages.ts';
import { fullName, nameKey, spellsName } from './person-names.ts';
import { headingWords } from './status-words.ts';
import type { TargetField } from './target.ts';

const wholeNames = [
  'nom complet',
  'prénom et nom',
  'prénom nom',
  'nom de la personne',
  'full name',
  'person’s name',
];
const surnames = ['nom de famille', 'nom d’usage', 'last name', 'lastname', 'surname', 'family name'];
/** These may also head a company's name, or ticks. */
const holders = ['adhérent', 'membre', 'participant', 'contact', 'member', 'attendee'];

export const personFields: readonly TargetField[] = [
  {
    name: 'name',
    label: { fr: 'Nom', en: 'Name' },
    holds: 'name',
    headings: [
      'nom',
      'name',
      'name original name',
      'nom nom d’origine',
      ...wholeNames,
      ...surnames,
      ...holders,
    ],
  },
  {
    name: 'firstName',
    label: { fr: 'Prénom', en: 'First name' },
    headings: ['prénom', 'prénoms', 'first name', 'firstname', 'given name', 'forename'],
  },
  {
    name: 'email',
    label: { fr: 'Adresse électronique', en: 'E-mail address' },
    holds: 'email',
    headings: [
      'email',
      'e-mail',
      'mail',
      'courriel',
      'adresse électronique',
      'adresse email',
      'adresse e-mail',
      'e-mail address',
      'email address',
    ],
  },
  {
    name: 'organisation',
    label: { fr: 'Organisation', en: 'Organisation' },
    headings: [
      'organisation',
      'raison sociale',
      'entreprise',
      'société',
      'structure',
      'organisme',
      'startup',
      'start-up',
      'company',
      'organization',
      'employer',
    ].flatMap((word) => [word, `nom ${word}`, `${word} name`]),
  },
  { name: 'payerName', label: { fr: 'Nom du payeur', en: 'Payer’s last name' }, headings: ['nom payeur'] },
  {
    name: 'payerFirstName',
    label: { fr: 'Prénom du payeur', en: 'Payer’s first name' },
    headings: ['prénom payeur'],
  },
  {
    name: 'payerEmail',
    label: { fr: 'Adresse du payeur', en: 'Payer’s e-mail' },
    headings: ['email payeur'],
  },
];

export const personFillers: readonly string[] = [
  ...holders,
  'adh',
  'billet',
  'ticket',
  'user',
  'guest',
  'customer',
  'client',
];

const payerHeading = /\b(?:payeur|acheteur|commande|facturation|buyer|payer|purchaser|order|billing)\b/;
const otherPerson =
  /\b(?:parrain|referent|responsable|parent|invite par|referr\w+|invited by|organi[sz](?:er|ateur)|host)\b/;

/** Whether a heading, in plain words, is about a buyer, a sponsor or whoever entered the row. */
export function namesSomebodyElse(words: string): boolean {
  return [
    payerHeading,
    otherPerson,
    /\b(?:owner|proprietaire|manager|assistante?|sender|expediteur|par|by)\b/,
  ].some((pattern) => pattern.test(words));
}

const thingHeading =
  /^(?:ticket name|nom du billet)$|\b(?:event|evenement|meeting|reunion|formule|tarif|product|produit|campagne|ville|city|town|commune|adresse|address|commentaires?|comments?|notes?|remarques?)\b/;

function payerField(words: string, cells: readonly string[]): string | null {
  if (mostly('email', cells)) return 'payerEmail';
  if (/\b(?:prenom|first ?name)\b/.test(words)) return 'payerFirstName';
  return /\b(?:nom|name|surname)\b/.test(words) || /^(?:payeur|acheteur|buyer|payer)$/.test(words)
    ? 'payerName'
    : null;
}

/** Tells the buyer from the person, and keeps the column that gives the whole name best. For a target's `review`. */
export function reviewPersonColumns(
  guessed: readonly (string | null)[],
  headings: readonly string[],
  rows: readonly SheetRow[],
): (string | null)[] {
  const words = headings.map(headingWords);
  const fields = guessed.map((field, index) => {
    const [heading = '', cells] = [words[index], samplesOf(rows, index)];
    if (field !== null && field !== 'name' && field !== 'email') return field;
    if (payerHeading.test(heading)) return payerField(heading, cells);
    if (otherPerson.test(heading)) return null;
    if (/\b(?:prenom|first ?name|given name)\b/.test(heading) && !/\b(?:nom|last|surname)\b/.test(heading))
      return 'firstName';
    if (field !== 'name') return field ?? (mostly('email', cells) ? 'email' : null);
    if (thingHeading.test(heading)) return null;
    // Under an unknown heading, single words may be towns or first names.
    const isNamed =
      /\b(?:nom|name|lastname|surname)\b/.test(heading) ||
      holders.some((one) => headingWords(one) === heading);
    const isWhole = cells.filter((cell) => cell.includes(' ')).length * 2 > cells.length;
    const isDoubtful =
      guessed.includes('payerName') || isDescriptive(heading) || !(isWhole || guessed.includes('firstName'));
    return isNamed || !isDoubtful ? field : null;
  });
  const [best, second] = fields.includes('firstName') ? [surnames, wholeNames] : [wholeNames, []];
  const rank = (field: string, index: number): number => {
    const isIn = (some: readonly string[]): boolean =>
      some.some((one) => words[index]?.endsWith(headingWords(one)));
    if (field !== 'name') return guessed[index] === field ? 0 : 1;
    if (isIn(best)) return 0;
    return isIn(second) ? 2 : isIn(holders) ? 3 : 1;
  };
  for (const { name } of personFields) {
    const indexes = fields.flatMap((field, index) => (field === name ? [index] : []));
    for (const index of indexes.sort((a, b) => rank(name, a) - rank(name, b)).slice(1)) fields[index] = null;
  }
  return fields;
}

const descriptiveHeading =
  /\b(?:newsletter|rgpd|gdpr|consent\w*|opt ?in|droit a l image|promo|coupon|discount|reference|ref|numero|number|fonction|title|titre|role|source|utm|regime|diet\w*|allergi\w*|repas|taille|size|creat\w*|crea|modif\w*|updated|login|url|site|web|linkedin|qr|fuseau|timezone|tva|vat|tax|frais|fee)\b/;

/** « N° facture », "Invoice #". */
const numberHeading =
  /^(?:n|num) |^no (?:de |d )?(?:facture|recu|cheque|adherent)$|^(?:facture|invoice|receipt) (?:n|no|num|id)$/;

/** Whether a heading is about something that changes neither a payment nor a seat. This list only spares questions. */
export function isDescriptive(heading: string): boolean {
  const words = headingWords(heading);
  return descriptiveHeading.test(words) || numberHeading.test(words);
}

export interface Person {
  readonly name: string | null;
  /** In lower case. */
  readonly email: string | null;
  readonly organisation: string | null;
}

/** Video meetings add a device, a pronoun or "Guest" to a name. */
const meetingNote =
  / ?\((?:[^()]*\b(?:iphone|ipad|android|galaxy|guest|externe|external|unverified|non vérifi|invit)[^()]*|\p{L}+\/\p{L}+)\)$/iu;

/** The payer's address is kept only if the payer is the person. */
export function personOf(row: Pick<ImportRow, 'cell' | 'all'>): Person {
  const [named] = row.all('name');
  const hasOriginalName = /\(.*\b(?:name|nom)\b.*\)/i.test(named?.column.heading ?? '');
  const written = row.cell('name').replace(hasOriginalName ? / \(.*\)$/ : meetingNote, '');
  const payer = fullName(row.cell('payerFirstName'), row.cell('payerName'));
  // HelloAsso leaves the name blank when it is the payer's. Elsewhere, a ticket without a name is nobody's yet.
  const isPayer = named === undefined || /payeur/i.test(row.all('payerName')[0]?.column.heading ?? '');
  const name = fullName(row.cell('firstName'), written) || (isPayer ? payer : '');
  const email =
    row.cell('email') || (nameKey(name) === nameKey(payer) ? bareAddress(row.cell('payerEmail')) : '');
  return {
    name: name || null,
    email: (holdsSeveralAddresses(email) ? addressesOf(email, name)[0] : email.toLowerCase()) || null,
    organisation: row.cell('organisation') || null,
  };
}

/** The addresses of a cell, in lower case. Of several, one that spells `name` comes first. They may not be valid. */
export function addressesOf(cell: string, name: string): string[] {
  if (!holdsSeveralAddresses(cell)) return cell === '' ? [] : [bareAddress(cell).toLowerCase()];
  const isTheirs = (email: string): number => Number(name !== '' && spellsName(email, name));
  return addressWords(cell).toSorted((a, b) => isTheirs(b) - isTheirs(a));
}

const textMax = 256;

/** Why this person cannot be stored, apart from a missing name. */
export function personFault({ name, email, organisation }: Person): Said | null {
  if ([name, email, organisation].some((text) => text !== null && text.length > textMax))
    return personWords.tooLong;
  return email === null || isEmail(email) ? null : personWords.badEmail;
}

/** Whether this person had their data erased. */
export type IsErased = (person: Pick<Person, 'name' | 'email'>) => boolean;
