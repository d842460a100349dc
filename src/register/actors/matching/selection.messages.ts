import { counted } from '#kit/base/grammar.ts';

export const selectionWords = {
  hint: {
    fr: 'Vérifiez chaque ligne et décochez celles dont vous doutez. Pour comparer les candidats d’une organisation, cliquez sur son nom. Si vous refusez une ligne, tous ses candidats sont refusés.',
    en: 'Check each row and untick those you are unsure of. To compare an organisation’s candidates, click its name. Rejecting a row rejects all its candidates.',
  },
  column: { fr: 'Meilleur candidat', en: 'Best candidate' },
  forActor: { fr: (name: string) => `, pour ${name}`, en: (name: string) => `, for ${name}` },
  ceased: { fr: 'unité cessée', en: 'closed' },
  accept: { fr: 'Accepter les lignes cochées', en: 'Accept selected rows' },
  refuse: { fr: 'Refuser les lignes cochées', en: 'Reject selected rows' },
  accepted: {
    fr: (count: number) => `${counted(count, 'fr', 'SIREN enregistré', 'SIREN enregistrés')}.`,
    en: (count: number) => `${counted(count, 'en', 'SIREN')} saved.`,
  },
  refused: {
    fr: (count: number) => `${counted(count, 'fr', 'proposition refusée', 'propositions refusées')}.`,
    en: (count: number) => `${counted(count, 'en', 'suggestion')} rejected.`,
  },
  undone: {
    fr: 'Réponses annulées : ces organisations sont de nouveau à examiner.',
    en: 'Answers undone: these organisations are back in the list to review.',
  },
} as const;

export const selectionRefusals = {
  NOTHING_TICKED: { fr: 'Cochez au moins une ligne.', en: 'Select at least one row.' },
  SELECTION_CHANGED: {
    fr: 'Une ligne cochée a changé ou a déjà reçu une réponse. Rien n’a été enregistré : vérifiez la liste et recommencez.',
    en: 'A selected row has changed or has already been answered. Nothing was saved: check the list and try again.',
  },
} as const;
