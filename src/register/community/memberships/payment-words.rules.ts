// What a cell says about a membership and its payment. Only whole cells that are certain are known: the page asks about the others.
import { mostly } from '#kit/imports/column-values.ts';
import {
  cancellationOf,
  cellWords,
  flagVocabulary,
  isBlank,
  isCross,
  isMoment,
  tickOf,
} from '#kit/imports/status-words.ts';
import { closedVocabulary, type ValueOption, type Vocabulary } from '#kit/imports/target.ts';

/** `validated` is paid unless the row lacks a payment that other rows have. `silent` says nothing about the payment. */
type Payment = 'paid' | 'validated' | 'unpaid' | 'silent' | 'cancelled' | 'refunded' | 'ended';

const paid =
  /^(?:(?:cotisation|adhesion|facture|paiement|reglement|cheque|virement|payment|dues|fully) )?(?:payee?|reglee?|acquittee?|encaissee?|recue?|soldee?|a jour|a jour de cotisation|paid|paid up|paid in full|received|settled|succeeded|up to date)$/;
const validated =
  /^(?:(?:commande|paiement|order|payment) )?(?:validee?|confirmee?|effectue|traitee?|completed?|confirmed|processed|successful|ok)$/;
const unpaid =
  /^(?:(?:cotisation|paiement|reglement|cheque|virement|prelevement|payment) )?(?:(?:non|pas|pas encore|not|not yet) (?:payee?|reglee?|recue?|encaissee?|a jour|paid|received)|payee? en partie|partly paid|pas encore|not yet|impayee?|a (?:payer|regler|relancer|encaisser|recevoir|facturer)|en attente(?: de (?:paiement|reglement)| d encaissement)?|en retard|rejetee?|unpaid|pending(?: payment| new| renewal)?|awaiting payment|overdue|past due|outstanding|due)$/;
const ended =
  /^(?:(?:adhesion|membership) )?(?:expiree?|perimee?|resiliee?|demission|demissionnaire|radiee?|ancien (?:membre|adherent)|expired|lapsed|resigned|former member)$/;
const creditNote = /^(?:avoir|note de credit|credit note|chargeback)$/;
const silent = /^(?:actif|active|adherente?|membre|member|nouveau|nouvelle|new|renouvellement|renewal)$/;
const method =
  /^(?:(?:paye|regle|paid) )?(?:par |en |by )?(?:virement(?: bancaire| sepa)?|vir|cheque|chq|especes?|liquide|cb|carte(?: bancaire| bleue| de credit)?|prelevement(?: sepa| automatique)?|sepa|helloasso|paypal|stripe|cash|check|(?:credit |debit )?card|(?:bank |wire )?transfer|direct debit)(?: (?:n|no) \d+| \d{5,})?$/;

export function isMethod(text: string): boolean {
  return method.test(cellWords(text));
}

export function statusOf(text: string): Payment | undefined {
  const words = cellWords(text);
  if (paid.test(words) || (/^(?:paye|regle|paid) /.test(words) && isMethod(text))) return 'paid';
  if (validated.test(words)) return 'validated';
  if (unpaid.test(words) || isCross(text)) return 'unpaid';
  if (creditNote.test(words)) return 'refunded';
  if (ended.test(words)) return 'ended';
  return isBlank(text) || silent.test(words) ? 'silent' : cancellationOf(text);
}

function paymentOf(text: string): Payment | undefined {
  if (isBlank(text) || tickOf(text) === false) return 'unpaid';
  return tickOf(text) || isMoment(text) || isMethod(text) ? 'paid' : statusOf(text);
}

const paidOption = { value: 'paid', label: { fr: 'Cotisation payée', en: 'Dues paid' } };
const unpaidOption = { value: 'unpaid', label: { fr: 'Cotisation non payée', en: 'Dues not paid' } };
export const paymentOptions: readonly ValueOption[] = [paidOption, unpaidOption];
const options = [
  ...paymentOptions,
  { value: 'refunded', label: { fr: 'Remboursement ou avoir', en: 'Refund or credit note' } },
  { value: 'cancelled', label: { fr: 'Adhésion annulée', en: 'Membership cancelled' } },
  { value: 'silent', label: { fr: 'Sans rapport avec le paiement', en: 'Not about the payment' } },
];

export const statusVocabulary: Vocabulary = closedVocabulary(options, statusOf);
export const paidVocabulary: Vocabulary = closedVocabulary(options, paymentOf);

export const paidOnVocabulary: Vocabulary = closedVocabulary(options, (text) => {
  if (isBlank(text)) return 'silent';
  return /^4\d{4}$/.test(text) ? 'paid' : paymentOf(text);
});

/** For « Reste à payer » or « Impayé ». */
export const owingVocabulary: Vocabulary = closedVocabulary(options, (text) => {
  if (isBlank(text)) return 'silent';
  if (mostly('number', [text]))
    return /^[-−(]/.test(text) ? undefined : /[1-9]/.test(text) ? 'unpaid' : 'validated';
  const tick = tickOf(text);
  return tick === null ? undefined : tick ? 'unpaid' : 'validated';
});

export const refundVocabulary: Vocabulary = flagVocabulary(
  { fr: 'Annulée ou remboursée', en: 'Cancelled or refunded' },
  { fr: 'Toujours valable', en: 'Still valid' },
  (text) => cancellationOf(text) !== undefined,
);

export const otherItem =
  /\b(?:dons?|donations?|gifts?|billets?|billetterie|tickets?|boutique|shop|t shirt|goodies|evenement|event|soiree|sponsoring)\b/;

export function itemOf(text: string): 'membership' | 'other' | undefined {
  const words = cellWords(text);
  if (
    /^(?:adhesions?|cotisations?|memberships?|dues|adherente?|membre|member)(?: annuelle| \d{4})?$/.test(
      words,
    )
  )
    return 'membership';
  const isOther =
    /^(?:dons?(?: libre| ponctuel| mensuel)?|donation|gift|billet|billetterie|ticket|boutique|evenement|event|non (?:adherent|membre|member))$/;
  return isOther.test(words) ? 'other' : undefined;
}

export const itemOptions: readonly ValueOption[] = [
  { value: 'membership', label: { fr: 'Une adhésion', en: 'A membership' } },
  { value: 'other', label: { fr: 'Autre chose (don, billet…)', en: 'Something else (gift, ticket…)' } },
];

export const itemVocabulary: Vocabulary = closedVocabulary(itemOptions, itemOf);

/** For « Adhérent » above ticks. */
export const memberVocabulary: Vocabulary = closedVocabulary(itemOptions, (text) => {
  if (isBlank(text) || tickOf(text) === false) return 'other';
  return tickOf(text) || isMoment(text) ? 'membership' : undefined;
});
