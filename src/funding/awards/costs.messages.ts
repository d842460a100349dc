import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { worded } from '#kit/http/objection.ts';
import { costNames, costWords } from '../applications/costs.messages.ts';
import type { Application } from '../model/application.rules.ts';
import { rateOf } from '../model/rate.rules.ts';
import type { Settlement } from './settlement.rules.ts';

export const reviewWords = {
  costs: { fr: 'Dépenses à écarter', en: 'Costs to reject' },
  costsHint: {
    fr: 'Laissez une ligne vide pour retenir tout son montant. Le bénéficiaire lit vos motifs ; ils ne sont pas publiés.',
    en: 'Leave a line blank to accept its whole amount. The beneficiary can read your reasons. They are not published.',
  },
  rejectedOn: { fr: '{text} : montant écarté', en: '{text}: amount rejected' },
  whyOn: { fr: '{text} : motif', en: '{text}: reason' },
  claimedHint: { fr: 'Déclaré : {amount}.', en: 'Claimed: {amount}.' },
  rejectedBefore: {
    fr: 'Écarté dans le rapport précédent : {amount}.',
    en: 'Rejected in the previous report: {amount}.',
  },
  amountHint: {
    fr: 'Laissez vide pour payer tout ce que les dépenses retenues permettent. Le reste de la tranche demeure engagé.',
    en: 'Leave blank to pay all that the accepted costs allow. The rest of the instalment stays committed.',
  },
  outcome: { fr: 'Résultat si le rapport est accepté', en: 'Outcome if the report is accepted' },
  correctedOutcome: { fr: 'Résultat après correction', en: 'Outcome after the correction' },
  calculate: { fr: 'Recalculer le résultat', en: 'Recalculate the outcome' },
  saveCorrection: { fr: 'Enregistrer la correction', en: 'Save the correction' },
  correctionReasons: { fr: 'Motif de la correction', en: 'Reason for the correction' },
  notSaved: {
    fr: 'Rien n’est encore enregistré. Le résultat a été recalculé avec vos chiffres : vérifiez-le, puis enregistrez.',
    en: 'Nothing is saved yet. The outcome has been recalculated with your figures. Check it, then save.',
  },
  ordered: {
    fr: 'Un ordre de paiement de {amount} sera préparé. Une autre personne devra l’approuver.',
    en: 'A payment order for {amount} will be prepared. Another person will have to approve it.',
  },
  notOrdered: {
    fr: 'L’ordre de paiement sera à préparer plus tard. {text}',
    en: 'The payment order will have to be prepared later. {text}',
  },
  voided: {
    fr: 'L’ordre de paiement de {amount} sera annulé.',
    en: 'The payment order for {amount} will be cancelled.',
  },
  nothing: { fr: 'Il n’y a rien à payer.', en: 'There is nothing to pay.' },
  recovery: {
    fr: 'Un recouvrement de {amount} sera ouvert. Le bénéficiaire pourra répondre avant toute décision.',
    en: 'A recovery of {amount} will be started. The beneficiary can reply before any decision.',
  },
  recoveryOpen: {
    fr: 'Le bénéficiaire a déjà reçu un courrier de recouvrement. Il n’en sera pas envoyé d’autre.',
    en: 'The beneficiary has already had a recovery notice, so no other will be sent.',
  },
  recoveryWithdrawn: {
    fr: 'Le recouvrement de {amount} sera abandonné.',
    en: 'The recovery of {amount} will be abandoned.',
  },
} as const;

export const settlementNames = {
  due: { fr: 'Aide définitive', en: 'Final amount of the award' },
  paid: { fr: 'Déjà versé', en: 'Already paid' },
  toPay: { fr: 'Reste à verser', en: 'Left to pay' },
  underWay: { fr: 'Dont paiement déjà en cours', en: 'Of which already being paid' },
  payable: { fr: 'À verser sur ce rapport', en: 'Payable on this report' },
  released: { fr: 'Solde dégagé, non versé', en: 'Balance released, not paid' },
  overpaid: { fr: 'Trop-perçu', en: 'Overpayment' },
} as const;

export const statementWords = {
  accepted: {
    fr: 'Votre rapport du {day} est accepté. Les dépenses sont comptées depuis le début du projet.',
    en: 'Your report of {day} has been accepted. Costs are counted from the start of the project.',
  },
  corrected: {
    fr: 'Les dépenses retenues dans votre rapport du {day} sont corrigées. Ce décompte remplace le précédent.',
    en: 'The accepted costs of your report of {day} have been corrected. This statement replaces the previous one.',
  },
  rule: {
    fr: 'L’aide ne dépasse ni le montant attribué ni {share} des dépenses retenues.',
    en: 'The funding cannot exceed the amount awarded or {share} of the accepted costs.',
  },
  ownRateRule: {
    fr: 'L’aide est versée à son propre taux : dépenses retenues × {amount} ÷ {limit} (environ {share}), sans dépasser le montant attribué.',
    en: 'The award is paid at its own rate: accepted costs × {amount} ÷ {limit} (about {share}), up to the amount awarded.',
  },
  calculation: { fr: 'Calcul de l’aide', en: 'Calculation of the funding' },
  heard: {
    fr: 'Vous pouvez présenter vos observations avant toute décision de remboursement.',
    en: 'You can send your comments before any decision on repayment.',
  },
  withdrawn: {
    fr: 'Le courrier du {day}, qui annonçait un remboursement de {amount}, est retiré.',
    en: 'The notice of {day} about a repayment of {amount} is withdrawn.',
  },
  correctedMail: {
    fr: 'Les dépenses retenues dans votre rapport sont corrigées. {text}',
    en: 'The accepted costs of your report have been corrected. {text}',
  },
  seeStatement: {
    fr: 'Le décompte, avec le motif de chaque dépense écartée, est dans votre dossier.',
    en: 'The statement, with the reason for each rejected cost, is on your application’s page.',
  },
} as const;

/** The figures of a settlement, as the form, the letter, the mail and a recovery's notice all give them. */
export function settlementFacts(settlement: Settlement, lang: Lang): { label: string; value: string }[] {
  const { costs, isFinal, due, paid, toPay, underWay, released, overpaid } = settlement;
  const w = inLang(settlementNames, lang);
  const rows: [string, bigint][] = costs
    ? (['claimed', 'rejected', 'accepted'] as const).map((name) => [costNames[name][lang], costs[name]])
    : [];
  if (isFinal) rows.push([w.due, due], [w.paid, paid]);
  rows.push(overpaid > 0n ? [w.overpaid, overpaid] : [isFinal ? w.toPay : w.payable, toPay]);
  if (isFinal && underWay > 0n) rows.push([w.underWay, underWay]);
  if (released > 0n) rows.push([w.released, released]);
  return rows.map(([label, cents]) => ({ label, value: formatAmount(cents, lang) }));
}

export function settlementText(settlement: Settlement, lang: Lang): string {
  return settlementFacts(settlement, lang)
    .map(({ label, value }) => worded(costWords.fact, { text: label }, lang) + value)
    .join('\n');
}

/** Null where costs do not limit the award. */
export function shareRule(application: Application, lang: Lang): string | null {
  const rate = rateOf(application);
  return (
    rate &&
    worded(statementWords[rate.own ? 'ownRateRule' : 'rule'], { ...rate.own, share: rate.share }, lang)
  );
}
