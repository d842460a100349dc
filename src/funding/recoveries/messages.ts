import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { worded } from '#kit/http/objection.ts';
import type { Overpayment } from '../model/debt.rules.ts';

const overpaymentWords = {
  grounds: {
    fr: 'Les sommes versées dépassent l’aide due pour les dépenses retenues dans le rapport final, accepté le {day}. L’aide ne peut pas dépasser {share} de ces dépenses.',
    en: 'The payments exceed the funding due for the costs accepted in the final report on {day}. The award may not exceed {share} of those costs.',
  },
  groundsAtOwnRate: {
    fr: 'Les sommes versées dépassent l’aide due pour les dépenses retenues dans le rapport final, accepté le {day}. L’aide est versée à son propre taux : {amount} pour un coût prévu de {limit}.',
    en: 'The payments exceed the funding due for the costs accepted in the final report on {day}. The award is paid at its own rate: {amount} for a planned cost of {limit}.',
  },
  dueAtOwnRate: {
    fr: 'Aide due (dépenses retenues × {amount} ÷ {limit}) : {text}',
    en: 'Funding due (accepted costs × {amount} ÷ {limit}): {text}',
  },
  costs: { fr: 'Dépenses retenues : {amount}', en: 'Accepted costs: {amount}' },
  due: {
    fr: 'Aide due ({share} des dépenses retenues) : {amount}',
    en: 'Funding due ({share} of the accepted costs): {amount}',
  },
  paid: { fr: 'Sommes versées et non remboursées : {amount}', en: 'Paid and not repaid: {amount}' },
  cents: { fr: 'Trop-perçu : {amount}', en: 'Overpayment: {amount}' },
} as const;

export function overpaymentText(over: Overpayment, lang: Lang): { grounds: string; calculation: string } {
  const { own, share, day } = over;
  const lines = (['costs', 'due', 'paid', 'cents'] as const).map((name) =>
    name === 'due' && own
      ? worded(overpaymentWords.dueAtOwnRate, { ...own, text: formatAmount(over.due, lang) }, lang)
      : worded(overpaymentWords[name], { amount: over[name], share }, lang),
  );
  const grounds = worded(
    overpaymentWords[own ? 'groundsAtOwnRate' : 'grounds'],
    { ...own, share, day },
    lang,
  );
  return { grounds, calculation: lines.join('\n') };
}

export const recoveryWords = {
  recoveries: { fr: 'Recouvrements', en: 'Recoveries' },
  none: {
    fr: 'Aucun recouvrement. Ouvrez-en un pour demander le remboursement de sommes versées.',
    en: 'No recovery of funds has been started. Start one to ask the beneficiary to repay money they have received.',
  },
  considered: {
    fr: 'Un remboursement de {amount} est envisagé. Date limite de réponse : {day}.',
    en: 'A repayment of {amount} is being considered. Deadline for a reply: {day}.',
  },
  howToPay: { fr: 'Voir comment payer (PDF)', en: 'See how to pay (PDF)' },
  owed: {
    fr: 'Il reste {amount} à rembourser, au plus tard le {day}.',
    en: '{amount} is still to be repaid, by {day}.',
  },
  see: { fr: 'Voir le recouvrement', en: 'View the recovery' },
  numbered: { fr: 'Recouvrement n° {text}', en: 'Recovery no. {text}' },
  notice: { fr: 'Courrier préalable', en: 'Notice of intended recovery' },
  noticeTitle: { fr: 'Courrier préalable à une demande de remboursement', en: 'Notice of intended recovery' },
  noticeText: {
    fr: 'Nous envisageons de vous demander le remboursement de {amount} au titre de cette aide, pour les motifs ci-dessous. Aucune décision n’est encore prise.',
    en: 'We are considering asking you to repay {amount} of this award, for the reasons below. No decision has been made yet.',
  },
  noticeRights: {
    fr: 'Vous pouvez présenter vos observations écrites jusqu’au {day}, sur la page du dossier ou par courrier. Vous pouvez aussi demander à être entendu, et vous faire assister ou représenter (code des relations entre le public et l’administration, art. L121-1 et L122-1).',
    en: 'You can reply in writing until {day}, on the award’s page or by post. You can also ask for a hearing, and have someone assist or represent you (French Code of Relations between the Public and the Administration, art. L121-1 and L122-1).',
  },
  replyAddress: {
    fr: 'Adresse pour répondre par courrier : {text}',
    en: 'Address for a reply by post: {text}',
  },
  askAddress: {
    fr: 'Pour répondre par courrier, demandez l’adresse postale au gestionnaire.',
    en: 'To reply by post, ask the fund manager for the postal address.',
  },
  amountOn: { fr: '{amount}, le {day}', en: '{amount}, on {day}' },
  grounds: { fr: 'Motifs', en: 'Grounds' },
  groundsHint: {
    fr: 'Indiquez les faits et la clause ou le texte qui n’est pas respecté.',
    en: 'State the facts and the clause or rule that was not complied with.',
  },
  replyUntil: { fr: 'Date limite de réponse', en: 'Deadline for replying' },
  said: { fr: 'Vos observations', en: 'Your reply' },
  repliedOn: { fr: 'Observations du {day}', en: 'Reply dated {day}' },
  copiedOn: {
    fr: 'Observations saisies par le gestionnaire le {day}',
    en: 'Reply entered by the manager on {day}',
  },
  copiedReply: {
    fr: 'Observations reçues par courrier ou à l’oral',
    en: 'Reply received by post or in person',
  },
  claim: { fr: 'Titre de recette', en: 'Repayment claim' },
  claimTitle: { fr: 'Décision de recouvrement', en: 'Recovery decision' },
  claimText: {
    fr: 'Nous vous demandons de rembourser {amount} d’ici le {day}. Indiquez la référence {text} avec votre paiement.',
    en: 'Please repay {amount} by {day}. Quote the reference {text} with your payment.',
  },
  payByTransfer: {
    fr: 'Payez par virement sur le compte {text}.',
    en: 'Pay by bank transfer to the account {text}.',
  },
  payAccountant: {
    fr: 'Le comptable public vous indiquera comment payer.',
    en: 'The public accountant will tell you how to pay.',
  },
  heard: {
    fr: 'Nous avons examiné vos observations, à la suite de notre courrier du {day}.',
    en: 'We have considered your reply to our notice of {day}.',
  },
  unheard: {
    fr: 'Nous n’avons pas reçu de réponse à notre courrier du {day}.',
    en: 'We received no reply to our notice of {day}.',
  },
  replaces: {
    fr: 'Cette décision remplace celle du {day}.',
    en: 'This decision replaces the decision dated {day}.',
  },
  earlier: { fr: 'Version précédente n° {text}', en: 'Earlier version no. {text}' },
  reference: { fr: 'Numéro du titre de recette', en: 'Claim number (titre de recette)' },
  decisionGrounds: { fr: 'Motifs de la décision', en: 'Grounds for the decision' },
  calculation: { fr: 'Calcul du montant', en: 'How the amount was calculated' },
  appeal: { fr: 'Voies et délais de recours', en: 'How and when to appeal' },
  appealHint: {
    fr: 'Adaptez ce texte au statut du financeur.',
    en: 'Adapt this text to the funder’s legal status.',
  },
  usualAppeal: {
    fr: 'Vous pouvez contester cette décision dans les deux mois suivant sa notification, par un recours gracieux auprès de son auteur ou devant le tribunal administratif (code de justice administrative, art. R421-1).',
    en: 'You can appeal against this decision within two months of receiving it, either to the authority that made it or to the administrative court (Code of administrative justice, art. R421-1).',
  },
  signatory: { fr: 'Prénom et nom du signataire', en: 'Signatory’s full name' },
  signatoryHint: {
    fr: 'La décision d’une administration doit les indiquer (code des relations entre le public et l’administration, art. L212-1).',
    en: 'A public body’s decision must state it (French Code of Relations between the Public and the Administration, art. L212-1).',
  },
  capacity: { fr: 'Qualité du signataire', en: 'Signatory’s position' },
  dueOn: { fr: 'À rembourser au plus tard le', en: 'To be repaid by' },
  issuer: { fr: 'Émetteur', en: 'Issuer' },
  award: { fr: 'Décision d’attribution', en: 'Award decision' },
  madeOn: { fr: 'Fait le {day}', en: 'Dated {day}' },
  forFunder: { fr: 'Pour {text}', en: 'For {text}' },
  received: { fr: 'Encaissé', en: 'Received' },
  writtenOff: { fr: 'Passé en perte', en: 'Written off' },
  left: { fr: 'Reste à recouvrer', en: 'Left to recover' },
  abandonedOn: { fr: 'Abandonné le {day}', en: 'Abandoned on {day}' },
  againstClaim: {
    fr: 'Déduire du titre de recette {text} (reste à recouvrer : {amount})',
    en: 'Deduct from claim {text} ({amount} left to recover)',
  },
  noticeLeft: { fr: 'Remboursement envisagé : {amount}.', en: 'Repayment being considered: {amount}.' },
  againstNotice: {
    fr: 'Déduire du remboursement envisagé ({amount})',
    en: 'Deduct from the repayment being considered ({amount})',
  },
  againstNoticeHint: {
    fr: 'Le bénéficiaire a remboursé sans attendre la décision. L’écriture et son motif sont publics.',
    en: 'The beneficiary has repaid without waiting for the decision. The entry and its reason are public.',
  },
  lowerHint: {
    fr: 'Vous pouvez demander moins que dans le courrier préalable. Modifiez alors le calcul. Pour ne rien demander, abandonnez le recouvrement.',
    en: 'You can ask for less than the notice said. If you do, edit the calculation too. To ask for nothing, abandon the recovery.',
  },
  publishedOn: { fr: 'Date de l’annonce au BODACC', en: 'Date of the BODACC notice' },
  publishedHint: {
    fr: 'Saisissez la date de publication, et non celle du jugement. Si la procédure a été signalée par erreur, effacez les deux dates.',
    en: 'Enter the date of publication, not the date of the judgment. If the insolvency proceedings were recorded by mistake, clear both dates.',
  },
  declaredOn: { fr: 'Créance déclarée le', en: 'Creditor’s claim filed on' },
  declaredHint: {
    fr: 'Pour une collectivité, c’est le comptable public qui déclare la créance.',
    en: 'For a local authority, the public accountant files the claim.',
  },
  declare: {
    fr: 'Procédure collective : déclarez la créance au mandataire judiciaire d’ici le {day} (code de commerce, art. R622-24).',
    en: 'Insolvency proceedings: file your claim with the creditors’ representative by {day} (Commercial Code, art. R622-24).',
  },
  relief: {
    fr: 'Procédure collective : le délai de déclaration est passé. La date limite pour demander un relevé de forclusion est le {day} (code de commerce, art. L622-26).',
    en: 'Insolvency proceedings: the deadline for filing your claim has passed. The last day to ask the court to accept a late claim is {day} (Commercial Code, art. L622-26).',
  },
  declared: {
    fr: 'Procédure collective : créance déclarée le {day}.',
    en: 'Insolvency proceedings: creditor’s claim filed on {day}.',
  },
} as const;

export const letterEndWords = {
  withdrawn: {
    name: { fr: '{text} (document retiré le {day})', en: '{text} (withdrawn on {day})' },
    warning: {
      fr: 'Ce document a été retiré le {day} et ne s’applique plus. Son texte d’origine figure ci-dessous.',
      en: 'This document was withdrawn on {day} and no longer applies. Its original text is below.',
    },
  },
  replaced: {
    name: { fr: '{text} (document remplacé le {day})', en: '{text} (replaced on {day})' },
    warning: {
      fr: 'Ce document a été remplacé par la décision du {day} et ne s’applique plus. Son texte d’origine figure ci-dessous.',
      en: 'This document was replaced by the decision dated {day} and no longer applies. Its original text is below.',
    },
  },
} as const;

/** By the document's language. */
export const writtenIn = {
  fr: {
    fr: 'Ce document sera en français, comme la convention. Rédigez ses textes en français.',
    en: 'This document will be in French, like the agreement. Write its texts in French.',
  },
  en: {
    fr: 'Ce document sera en anglais, comme la convention. Rédigez ses textes en anglais.',
    en: 'This document will be in English, like the agreement. Write its texts in English.',
  },
} as const;

export const recoveryStateNames = {
  notified: { fr: 'Réponse attendue', en: 'Awaiting a reply' },
  replied: { fr: 'En attente de décision', en: 'Awaiting a decision' },
  claimed: { fr: 'À rembourser', en: 'To be repaid' },
  repaid: { fr: 'Remboursé', en: 'Repaid' },
  written_off: { fr: 'Soldé avec une perte', en: 'Closed with a loss' },
  abandoned: { fr: 'Abandonné', en: 'Abandoned' },
} as const;

export const recoveryMails = {
  notified: {
    fr: 'Le gestionnaire envisage de vous demander le remboursement de {amount}. Vous pouvez répondre jusqu’au {day} sur la page du dossier. Aucune décision n’est encore prise. Le courrier est joint à ce message.\n\nMotifs : {text}',
    en: 'The fund manager may ask you to repay {amount}. You can reply until {day} on the award’s page. No decision has been made yet. The notice is attached.\n\nGrounds: {text}',
  },
  replied: {
    fr: 'Le bénéficiaire a envoyé ses observations sur le recouvrement.',
    en: 'The beneficiary has replied to the recovery notice.',
  },
  claimed: {
    fr: 'Vous devez rembourser {amount} d’ici le {day} (titre de recette {text}). La décision et les voies de recours sont sur la page du dossier.',
    en: 'You must repay {amount} by {day} (repayment claim {text}). The decision and how to appeal are on the award’s page.',
  },
  corrected: {
    fr: 'Le titre de recette {text} a été corrigé. Son montant est de {amount}, à rembourser d’ici le {day}.',
    en: 'Repayment claim {text} has been corrected. It is for {amount}, to be repaid by {day}.',
  },
  repaid: {
    fr: 'Nous avons reçu votre remboursement de {amount} le {day}.',
    en: 'We received your repayment of {amount} on {day}.',
  },
  settled: {
    fr: 'Nous avons reçu votre remboursement de {amount} le {day}. Votre dette est soldée : il ne reste rien à rembourser au titre de ce recouvrement.',
    en: 'We received your repayment of {amount} on {day}. Your debt is settled: nothing is left to repay under this recovery.',
  },
  partlyRepaid: {
    fr: 'Nous avons reçu votre remboursement de {amount} le {day}. Il reste {limit} à rembourser.',
    en: 'We received your repayment of {amount} on {day}. {limit} is still to be repaid.',
  },
  abandoned: {
    fr: 'Le remboursement ne vous est plus demandé. Motifs : {text}',
    en: 'You no longer need to make this repayment. Reasons: {text}',
  },
} as const;
