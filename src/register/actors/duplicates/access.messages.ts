export const mergeAccessWords = {
  question: {
    fr: (person: string, from: string, to: string) =>
      `${person}, de « ${from} », fait-il ou elle aussi partie de « ${to} » ?`,
    en: (person: string, from: string, to: string) => `Does ${person}, of “${from}”, also belong to “${to}”?`,
  },
  company_manager: {
    fr: 'Responsable : peut lire et publier les chiffres confidentiels.',
    en: 'Manager: can read and publish confidential figures.',
  },
  company_member: {
    fr: 'Membre : voit les cotisations, les enquêtes et les contacts.',
    en: 'Member: sees dues, surveys and contacts.',
  },
  contact: {
    fr: 'Contact : peut recevoir les enquêtes et les invitations.',
    en: 'Contact: may be sent surveys and invitations.',
  },
  requested: {
    fr: 'Son organisation vient d’une demande d’ajout, que n’importe qui peut envoyer.',
    en: 'Their organisation came from a request to be listed, which anybody can send.',
  },
  keep: { fr: 'Oui', en: 'Yes' },
  endAccess: { fr: 'Non : retirer son accès', en: 'No: remove their access' },
  removeContact: {
    fr: 'Non : retirer ce contact et tout accès',
    en: 'No: remove this contact and any access',
  },
  managers: { fr: 'chaque responsable de l’organisation', en: 'each of the organisation’s managers' },
  reviewTitle: { fr: 'Vérifier les accès obtenus par une fusion', en: 'Check access gained through a merge' },
  reviewLead: {
    fr: 'Une fusion avait ouvert à ces personnes l’espace d’une autre organisation, sans que la question vous soit posée. La mise à jour a suspendu leur accès : répondez oui pour le leur rendre. Si l’une n’en fait pas partie, vérifiez aussi les chiffres publiés et les personnes qu’elle a invitées.',
    en: 'A merge gave these people another organisation’s pages, and you were not asked. The upgrade suspended their access: answer yes to give it back. If one does not belong there, also check the published figures and the people they invited.',
  },
  later: { fr: 'Décider plus tard', en: 'Decide later' },
  nothingToReview: { fr: 'Aucun accès à vérifier.', en: 'There is no access to check.' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
