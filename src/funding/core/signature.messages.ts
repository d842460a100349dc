import type { Said } from '#kit/base/i18n.ts';
import type { Application } from '../model/application.rules.ts';
import { awaitsCopy, signatureOf } from '../model/signature.rules.ts';

export const signatureNames = {
  checked: { fr: 'Signée et vérifiée', en: 'Signed and checked' },
  waiting: { fr: 'Exemplaire signé pas encore vérifié', en: 'Signed copy not checked yet' },
  rejected: { fr: 'Exemplaire signé refusé', en: 'Signed copy rejected' },
  missing: { fr: 'Aucun exemplaire signé reçu', en: 'No signed copy received' },
  amendment_missing: { fr: 'Avenant sans exemplaire signé', en: 'Amendment without a signed copy' },
  unreviewed: { fr: 'Exemplaire reçu, vérification non enregistrée', en: 'Copy received, no check recorded' },
  not_required: {
    fr: 'Acceptée en ligne, sans exemplaire signé (sous le seuil)',
    en: 'Accepted online, with no signed copy (under the threshold)',
  },
  imported: { fr: 'Aide importée, sans exemplaire ici', en: 'Imported award, with no copy here' },
} as const;

export const signatureWords = {
  agreement: { fr: 'Convention', en: 'Agreement' },
  sendFirst: { fr: 'Envoyer la convention signée', en: 'Send the signed agreement' },
  obtain: { fr: 'Obtenir la convention signée', en: 'Get the signed agreement' },
  lacking: { fr: 'Convention signée manquante', en: 'Signed agreement missing' },
  notPublic: { fr: 'Ce document n’est pas public.', en: 'This document is not public.' },
  warning: {
    fr: 'Les conditions de cette aide n’ont pas d’exemplaire signé et vérifié.',
    en: 'There is no signed and checked copy of this award’s terms.',
  },
  confirms: {
    fr: 'J’approuve ce paiement sans convention signée et vérifiée. Mon nom sera indiqué aux auditeurs.',
    en: 'I approve this payment without a signed and checked agreement. Auditors will see my name.',
  },
  approvals: {
    fr: 'Paiements approuvés sans convention signée et vérifiée',
    en: 'Payments approved without a signed and checked agreement',
  },
  warned: { fr: 'Avertissement', en: 'Warning' },
  confirmed: { fr: 'Lu et confirmé', en: 'Read and confirmed' },
  unconfirmed: { fr: 'Non affiché (envoi par un programme)', en: 'Not shown (sent by a program)' },
  unsignedApproval: { fr: 'Approuvé sans convention signée', en: 'Approved without a signed agreement' },
} as const;

/** What to say beside a payment to come. Null if its terms are signed, or need not be. */
export function signatureMark(award: Application): Said | null {
  if (signatureOf(award) === 'waiting') return signatureNames.waiting;
  return awaitsCopy(award) ? signatureWords.lacking : null;
}
