export const sharingWords = {
  title: { fr: 'Suivi transmis au programme', en: 'Progress shared with the programme' },
  count: {
    fr: (shared: number, all: number) => `Engagements dont l’avancement est public : ${shared} sur ${all}.`,
    en: (shared: number, all: number) => `Commitments whose progress is public: ${shared} of ${all}.`,
  },
  leadOnly: { fr: 'Le responsable du territoire les choisit.', en: 'The territory’s lead chooses them.' },
  field: { fr: 'Engagements à publier', en: 'Commitments to publish' },
  hint: {
    fr: 'Leur texte, leur porteur, leur montant, leur état et leurs dates deviennent publics, et la direction du programme les lit chaque nuit. Vos commentaires et vos preuves restent privés. Décochez un engagement pour le retirer.',
    en: 'Their wording, owner, amount, status and dates become public, and the programme office reads them every night. Your comments and evidence stay private. Untick a commitment to withdraw it.',
  },
  publish: { fr: 'Publier leur avancement', en: 'Publish their progress' },
  save: { fr: 'Enregistrer la sélection', en: 'Save the selection' },
  task: { fr: 'Choisir les engagements à publier', en: 'Choose the commitments to publish' },
  finding: { fr: 'Constaté sur ce site', en: 'Recorded on this site' },
  officeFinding: { fr: 'Constaté sur le site du programme', en: 'Recorded on the programme’s site' },
  noFinding: { fr: 'Pas encore de constat', en: 'No finding yet' },
  others: {
    fr: 'Autres engagements publiés par le territoire',
    en: 'Other commitments published by the territory',
  },
} as const;
