// What the words of a list of awards mean. Each reader knows only what is certain: the page asks about the rest.
import { parseBoolean } from '#kit/base/boolean.ts';
import { statedUnit } from '#kit/base/currency.ts';
import { plainWords } from '#kit/base/text.ts';
import { type Decision, decisionOf, statusWords } from '#kit/imports/decision-words.ts';
import { isUnit } from '#kit/imports/units.ts';
import { type Instrument, instruments } from '../model/call.rules.ts';

/** A blank, or a word such as « En cours ». It is asked about only for a row that would add an award. */
export const unclear = 'unclear';

const paidWords =
  /^(?:(?:vers|pay|regl|mandat)ee?s?(?: en totalite| integralement)?|paid(?: in full)?|fully paid|disbursed)$/;

export function statusOf(text: string): Decision | 'paid' | typeof unclear | undefined {
  const words = statusWords(text);
  if (paidWords.test(words)) return 'paid';
  // An award may be settled for less than its amount, and « En cours » is said of requests too.
  if (text === '' || /^(?:en cours|in progress|soldee?s?|completed)$/.test(words)) return unclear;
  if (/^(?:en attente|pending)$/.test(words)) return 'pending';
  return decisionOf(text);
}

export function paymentStateOf(text: string): 'paid' | 'unpaid' | undefined {
  const words = statusWords(text);
  if (paidWords.test(words) || parseBoolean(text) === true || words === 'x') return 'paid';
  const isUnpaid = /^(?:non (?:verse|paye)e?s?|a (?:verser|payer)|en attente|unpaid|not paid|pending|due)$/;
  return text === '' || isUnpaid.test(words) || parseBoolean(text) === false ? 'unpaid' : undefined;
}

const instrumentWords: Readonly<Record<Instrument, RegExp>> = {
  grant:
    /^(?:subventions?(?: d (?:investissement|equipement|exploitation)| de fonctionnement| exceptionnelle)?|aide en numeraire|numeraire|grants?|subsidy)$/,
  equity: /^(?:prise de participation|participation|fonds propres|equity)$/,
  loan: /^(?:prets?(?: d honneur| a taux zero| participatif| d amorcage| bonifie)?|(?:interest free )?loans?)$/,
  recoverable_advance: /^(?:avances?(?: (?:recuperable|remboursable)s?)?|(?:recoverable|repayable) advance)$/,
  guarantee: /^(?:garantie(?: d emprunt| de pret)?|(?:loan )?guarantee)$/,
};

export function kindOf(text: string): Instrument | 'in_kind' | typeof unclear | undefined {
  const words = text.includes('?') ? '' : plainWords(text);
  if (text === '') return unclear;
  // With cash too, the file does not say how much of the amount is cash.
  if (/\b(?:en nature|in kind)\b|^nature$/.test(words)) return 'in_kind';
  return instruments.find((one) => instrumentWords[one].test(words));
}

/** Whether a purpose or a heading speaks of aid that is not a grant. */
export function suggestsOtherKind(text: string): boolean {
  return /\b(?:prets?|loans?|avances? (?:remb|recup)\w*|garantie|guarantee|equity|en nature|in kind|mise a disposition|prise de participation)\b/.test(
    plainWords(text),
  );
}

export function currencyOf(text: string): 'euro' | 'other' | typeof unclear | undefined {
  if (text === '') return unclear;
  const { currency = 'EUR' } = statedUnit(text);
  if (!isUnit(text) || currency === null) return undefined;
  return currency === 'EUR' ? 'euro' : 'other';
}

export const wholeShare = 1_000_000n;

/** In millionths: « 0.7 », « 70 % » and « 70 » are one share, and « 1 » or a blank is the whole. */
export function shareOf(text: string): bigint | undefined {
  if (text === '') return wholeShare;
  const [, number, percent] = /^(\d{1,3}(?:[.,]\d+)?)\s?(%)?$/.exec(text) ?? [];
  const read = Number(number?.replace(',', '.'));
  const fraction = percent || read > 1 ? read / 100 : read;
  return fraction > 0 && fraction <= 1 ? BigInt(Math.round(fraction * Number(wholeShare))) : undefined;
}

/** Whether a cell of identifiers only says that there is no SIRET: « 0 », « NC », or an association's RNA number. */
export function statesNoSiret(text: string): boolean {
  return !/[1-9]/.test(text) || /^W\w\d{8}$/.test(text);
}

/** How beneficiaries' names are compared: without accents, case, spaces or legal form. */
export function beneficiaryKey(name: string): string {
  const words = plainWords(name.replaceAll('.', ''));
  const legalForm = /^(?:sasu?|sarl|eurl|sa|scop|scic) | (?:sasu?|sarl|eurl|sa|scop|scic|ltd|gmbh|inc)$/g;
  return words.replace(legalForm, '').replaceAll(' ', '');
}

const stageWords =
  /\b(?:(?:\d+(?:er|e|eme|nd|st|rd|th)|premier|second|deuxieme|first|final) )?(?:avenant|acompte|solde|tranche|versement|paiement|complement|reversement|remboursement|regularisation|annulation|amendment|install?ment|payment|balance|repayment|refund|top up)(?: n)?(?: \d{1,2})?\b/g;

/** A purpose without the words that name a later step of it: « Prototype (solde) » is « prototype ». */
export function barePurpose(purpose: string): string {
  return plainWords(plainWords(purpose).replace(stageWords, ' '));
}
