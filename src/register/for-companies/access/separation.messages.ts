export const separationWords = {
  intro: {
    fr: 'Ces personnes ont été ajoutées ou invitées depuis la fusion. Indiquez l’organisation de chacune : son contact et son accès la suivront. Aucun e-mail n’est envoyé.',
    en: 'These people were added or invited after the merge. Choose each person’s organisation: their contact details and access will go with them. No email is sent.',
  },
  both: { fr: 'Les deux', en: 'Both' },
  unknown: {
    fr: 'Je ne sais pas : garder le contact, retirer son accès',
    en: 'I don’t know: keep the contact, remove their access',
  },
} as const;
