// What the words of a list of awards mean. Each reader knows only what is certain: the page asks about the rest.
import { parseBoolean } from '#kit/base/boolean.ts';
import { hasFixedRate, statedUnit } from '#kit/base/currency.ts';
import { numberIn } from '#kit/base/parse-number.ts';
import { plainWords } from '#kit/base/text.ts';
import { type Decision, decisionOf, statusWords } from '#kit/imports/decision-words.ts';
import { isUnit } from '#kit/imports/units.ts';
import { type Instrument, instruments } from '../model/call.rules.ts';

/** A blank, or a word such as « En cours ». It is asked about only for a row that would add an award. */
export const unclear = 'unclear';

const paidWords =
  /^(?:(?:vers|pay|regl|mandat)ee?s?(?: en totalite| integralement)?|paid(?: in full)?|fully paid|disbursed)$/;

const transfer = /^(?:virement|versement|paiement|mandat|payment|transfer) /;
const madeWords = /^(?:(?:pass|effectu|execut|vir|realis)ee?s?|made|cleared|executed)$/;
const notMadeWords =
  /^(?:(?:rejet|refus|retourn|bloqu|gel|annul|echou|non (?:effectu|execut))ee?s?|rejet|echec|revenue?s?|suspendue?s?|bounced|returned|rejected|failed|frozen|blocked|cancell?ed|suspended|on hold|not made)$/;

export function statusOf(text: string): Decision | 'paid' | 'not_made' | typeof unclear | undefined {
  const words = statusWords(text);
  if (paidWords.test(words)) return 'paid';
  if (transfer.test(words) && notMadeWords.test(words.replace(transfer, ''))) return 'not_made';
  // An award may be settled for less than its amount, and « En cours » is said of requests too.
  if (text === '' || /^(?:en cours|in progress|soldee?s?|completed)$/.test(words)) return unclear;
  if (/^(?:en attente|pending)$/.test(words)) return 'pending';
  return decisionOf(text);
}

export function paymentStateOf(text: string): 'paid' | 'unpaid' | 'not_made' | undefined {
  const words = statusWords(text).replace(transfer, '');
  if (notMadeWords.test(words)) return 'not_made';
  if (paidWords.test(words) || madeWords.test(words) || parseBoolean(text) === true || words === 'x')
    return 'paid';
  const isUnpaid = /^(?:non (?:verse|paye)e?s?|a (?:verser|payer)|en attente|unpaid|not paid|pending|due)$/;
  return text === '' || isUnpaid.test(words) || parseBoolean(text) === false ? 'unpaid' : undefined;
}

const instrumentWords: Readonly<Record<Instrument, RegExp>> = {
  grant:
    /^(?:subventions?(?: d (?:investissement|equipement|exploitation)| de fonctionnement| exceptionnelle)?|(?:aide en |en )?numeraire|grants?|subsidy)$/,
  equity: /^(?:prise de participation|participation|fonds propres|equity)$/,
  loan: /^(?:prets?(?: d honneur| a taux zero| participatif| d amorcage| bonifie)?|(?:interest free )?loans?)$/,
  recoverable_advance: /^(?:avances?(?: (?:recuperable|remboursable)s?)?|(?:recoverable|repayable) advance)$/,
  guarantee: /^(?:garantie(?: d emprunt| de pret)?|(?:loan )?guarantee)$/,
};

export function kindOf(text: string): Instrument | 'in_kind' | typeof unclear | undefined {
  const words = text.includes('?') ? '' : plainWords(text);
  if (text === '') return unclear;
  // With cash too, the page asks what the amount gives.
  if (/\b(?:en nature|in kind)\b|^nature$/.test(words)) return 'in_kind';
  return instruments.find((one) => instrumentWords[one].test(words));
}

export function namesCash(text: string): boolean {
  return /\b(?:numeraire|especes|cash|financiere?)\b/.test(plainWords(text));
}

const otherKindWords =
  /\b(?:prets?|loans?|emprunt\w*|ptz|avances? (?:remb|recup)\w*|(?<!non |not )(?:rembours\w*|recuperables?|repa(?:y\w*|id))|pa(?:y|id) back|interets|(?:sans|taux d) interet|taux (?:zero|0)|interest (?:free|rate)|garanties?|guarantees?|equity|convertibles?|bsa|fonds propres|(?:au|en) capital|compte courant|en nature|in kind|mise a disposition|prise de participation)\b/;

/** Whether a cell, a heading or a title speaks of aid that is not a grant. */
export function suggestsOtherKind(text: string): boolean {
  return otherKindWords.test(plainWords(text));
}

/** Whether a heading names a term of a loan or an investment, such as its rate or its duration. */
export function namesLoanTerm(heading: string): boolean {
  const words = plainWords(heading);
  const term =
    /\b(?:taux|rate|taeg|teg|interet|interest|duree|duration|term|maturit[ey]|differe|echeances?|echeancier|mensualites?|annuites?|amortissement|encours|capital restant|crd|valorisation|valuation)\b/;
  const ofGrant =
    /\b(?:aide|subvention|grant|(?:co ?)?financement|funding|intervention|projet|project|planned|actual|tva|vat|change|exchange)\b/;
  return term.test(words) && !ofGrant.test(words);
}

/** The currency of an amount, if it cannot be converted to euros: its ISO code, else the word that the cell uses. */
export function otherCurrencyIn(text: string, ofColumn?: string | null): string | null {
  const word = text.replace(/[\d\s.,'’()−–-]+/g, ' ').trim();
  const { currency = /^(?:ff?|frs?)$/i.test(word) ? null : ofColumn } = statedUnit(text);
  if (currency === null) return word.slice(0, 40) || null;
  return currency === undefined || hasFixedRate(currency) ? null : currency;
}

/** What tells one payment's columns from another's: « Date du solde » goes with « Solde », « Date 2 » with « Versement 2 ». */
export function stageOf(heading: string): string {
  return (plainWords(heading).match(/acompte|avance|solde|deposit|balance|\d+/g) ?? []).sort().join(' ');
}

export function currencyOf(text: string): 'euro' | 'other' | typeof unclear | undefined {
  if (text === '') return unclear;
  const { currency = 'EUR' } = statedUnit(text);
  if (!isUnit(text) || currency === null) return undefined;
  return hasFixedRate(currency) ? 'euro' : 'other';
}

export const wholeShare = 1_000_000n;

/** In millionths: « 0.7 », « 70 % » and « 70 » are one share, and « 1 » or a blank is the whole. */
export function shareOf(text: string): bigint | undefined {
  if (text === '') return wholeShare;
  const read = numberIn(text, 'percent', null, Infinity);
  const fraction = text.endsWith('%') || read > 1 ? read / 100 : read;
  return fraction > 0 && fraction <= 1 ? BigInt(Math.round(fraction * Number(wholeShare))) : undefined;
}

/** Whether a cell of identifiers only says that there is no SIRET: « 0 », « NC », or an association's RNA number. */
export function statesNoSiret(text: string): boolean {
  return !/[1-9]/.test(text) || /^W\w\d{8}$/.test(text);
}

/** Whether a heading names the funder's own number for each award. */
export function namesRowId(heading: string): boolean {
  const words = plainWords(heading).replace(/\b(?:de|du|la|l|d)\b| /g, '');
  return /^(?:u?u?id|identifi(?:ant|er)|n|no|num|numero|(?:id|identifiant|n|no|num|numero|code)(?:dossier|subvention|aide|demande|engagement|unique)|(?:grant|award|record)id)$/.test(
    words,
  );
}

const stageWords =
  /\b(?:(?:\d+(?:er|e|eme|nd|st|rd|th)|premier|second|deuxieme|first|final) )?(?:avenant|acompte|solde|tranche|versement|paiement|complement|reversement|remboursement|regularisation|annulation|amendment|install?ment|payment|balance|repayment|refund|top up)(?: n)?(?: \d{1,2})?\b/g;

/** A purpose without the words that name a later step of it: « Prototype (solde) » is « prototype ». */
export function barePurpose(purpose: string): string {
  return plainWords(plainWords(purpose).replace(stageWords, ' '));
}
