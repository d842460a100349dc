export const addressQuestionWords = {
  title: { fr: 'Vérifier les changements d’adresse', en: 'Check address changes' },
  lead: {
    fr: 'Jusqu’à votre réponse, les inscriptions et les courriels restent à l’ancienne adresse, et son refus des envois groupés vaut aussi pour la nouvelle. Si c’est quelqu’un d’autre, le téléphone et la fonction du contact précédent sont retirés.',
    en: 'Until you answer, registrations and mail stay with the former address, and its refusal of mailings also applies to the new one. If it is somebody else, the previous contact’s phone number and job title are removed.',
  },
  question: {
    fr: (email: string, former: string) => `${email} remplace ${former}. Est-ce la même personne ?`,
    en: (email: string, former: string) => `${email} replaces ${former}. Is this the same person?`,
  },
  erased: { fr: 'une adresse effacée depuis', en: 'an address that has since been erased' },
  listedAs: {
    fr: (name: string) => `Nom saisi avec la nouvelle adresse : ${name}`,
    en: (name: string) => `Name entered with the new address: ${name}`,
  },
  same: { fr: 'Oui, elle a changé d’adresse', en: 'Yes, their address has changed' },
  other: { fr: 'Non, c’est quelqu’un d’autre', en: 'No, this is somebody else' },
  later: { fr: 'Décider plus tard', en: 'Decide later' },
  save: { fr: 'Enregistrer', en: 'Save' },
  none: { fr: 'Aucun changement d’adresse à vérifier.', en: 'No address changes to check.' },
  open: {
    fr: 'Cette adresse en remplace une autre. Indiquez s’il s’agit de la même personne.',
    en: 'This address replaces another. Say whether it is the same person.',
  },
  cleared: {
    fr: 'Le téléphone et la fonction du contact précédent ont été retirés.',
    en: 'The previous contact’s phone number and job title were removed.',
  },
  phoneCleared: {
    fr: 'Le téléphone du contact précédent a été retiré.',
    en: 'The previous contact’s phone number was removed.',
  },
  inTable: {
    fr: 'Est-ce la même personne ?',
    en: 'Is this the same person?',
  },
  answerLink: { fr: 'Vérifier les changements d’adresse', en: 'Check address changes' },
} as const;
