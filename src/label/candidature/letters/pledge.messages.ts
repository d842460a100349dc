export const pledgeWords = {
  corrected: { fr: 'Le signataire a corrigé sa lettre.', en: 'The signatory corrected the letter.' },
  withdrawn: { fr: 'La lettre de soutien a été retirée.', en: 'The letter of support was withdrawn.' },
  added: { fr: 'Repris de la lettre de soutien.', en: 'Taken from the letter of support.' },
  which: { fr: 'Promesses à ajouter', en: 'Pledges to add' },
  whichHint: {
    fr: 'Ne cochez pas celles que vous avez déjà saisies. Les engagements sont publiés après le label : si une lettre n’est pas publique, demandez l’accord de son signataire.',
    en: 'Leave out those that you have already entered. Commitments are published once the label is awarded: if a letter is not public, ask its signatory first.',
  },
  add: { fr: 'Ajouter aux engagements', en: 'Add to the commitments' },
  uncounted: {
    fr: 'Des promesses de vos lettres de soutien ne figurent pas dans les engagements.',
    en: 'Some pledges in your letters of support are not among the commitments.',
  },
  withheld: { fr: 'Engagements à ne pas publier', en: 'Commitments to leave unpublished' },
  allWithheld: {
    fr: 'Tous les engagements sont cochés : il ne reste rien à publier.',
    en: 'Every commitment is ticked, so there is nothing left to publish.',
  },
  unnamed: {
    fr: (names: string) =>
      `Ces soutiens n’ont pas accepté d’être cités : ${names}. Demandez leur accord avant de publier leur engagement.`,
    en: (names: string) =>
      `These supporters have not agreed to be named: ${names}. Ask them before you publish their commitment.`,
  },
  willBeFollowed: {
    fr: 'Votre engagement rejoint ceux du dossier. Si le territoire est labellisé, il peut être publié avec son montant et son suivi, même si votre lettre ne l’est pas.',
    en: 'Your commitment is added to the application’s. If the territory gets the label, it may be published with its amount and progress, even if your letter is not.',
  },
} as const;
