export const selectedLinkWords = {
  title: { fr: 'Lier à une organisation', en: 'Link to an organisation' },
  lead: {
    fr: 'Un laboratoire, un incubateur, un pôle… Le lien est public si les deux organisations le sont.',
    en: 'A laboratory, an incubator, a cluster… The link is public if both organisations are.',
  },
  mode: { fr: 'Action', en: 'Action' },
  add: { fr: 'Ajouter ce lien', en: 'Add this link' },
  remove: { fr: 'Retirer ce lien', en: 'Remove this link' },
  save: { fr: 'Enregistrer', en: 'Save' },
} as const;
